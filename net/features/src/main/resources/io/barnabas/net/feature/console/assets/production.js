// The nodes' check whether the cluster is set up for production.
import { html, useState } from './vendor/preact-htm.js'
import { get } from './api.js'
import { Advice, Answer, Command, Title, useAnswer } from './parts.js'

const fails = check => check.objections.length > 0

export function Production() {
  const [turn, setTurn] = useState(0)
  const { answer, error } = useAnswer(() => get('api/v1/production'), [turn], 30000)
  // A result that could not be renewed may be wrong by now.
  return html`<${Title} text="Production check"><button onClick=${() => setTurn(turn + 1)}>Check again</button></>
    <${Answer} state=${error ? { error } : { answer }} what="the nodes">${({ ready, checks }) => html`
      <div class=${ready ? 'state' : 'state warn'} role="status">${ready ? 'The cluster is ready for production.'
        : `The cluster is not ready for production: ${checks.filter(fails).length} of ${checks.length} checks failed.`}</div>
      <ul class="card checks">${checks.toSorted((a, b) => fails(b) - fails(a)).map(check => html`<li key=${check.name}>
        <span class=${fails(check) ? 'tag warn' : 'tag good-text'}>${fails(check) ? 'failed' : 'passed'}</span>
        <div><b>${check.title}</b>${check.objections.map(({ text, fix }) => html`<p class="long">${text}<br /><span class="soft">Fix: <${Advice} text=${fix} />.</span></p>`)}</div></li>`)}</ul>`}</>
    <${Command} words=${['status', '--production']} />`
}
