// The spaces of teams, and the clients of a topic.
import { html } from './vendor/preact-htm.js'
import { get, post } from './api.js'
import { Answer, bytes, Command, number, option, Paged, useAnswer } from './parts.js'

const TOTALS = { partitions: 'Partitions', bytes: 'Size of all replicas', groups: 'Groups', 'transactional-ids': 'Transactional ids' }

function Use({ of: { space, used }, total }) {
  const shown = total === 'bytes' ? bytes : number
  const limit = space.totals[total]
  return limit === undefined ? shown(used[total])
    : html`<span class=${used[total] > 0 && used[total] >= 0.9 * limit ? 'warn-text' : undefined}>${shown(used[total])} of ${shown(limit)}</span>`
}

export function Spaces() {
  const state = useAnswer(() => get('api/v1/spaces'), [], 10000)
  return html`<section class="card" aria-label="Spaces"><h2>Spaces</h2><${Answer} state=${state} what="the spaces">${({ spaces }) => html`
    <${Paged} what="spaces" empty="There are no spaces." rows=${spaces} id=${one => one.space.prefix} text=${one => one.space.prefix} columns=${[
      { name: 'Prefix', show: one => html`<span class="name long">${one.space.prefix}</span>` },
      { name: 'Owners', show: one => html`<span class="long">${one.space.owners.join(', ') || '–'}</span>` },
      ...Object.entries(TOTALS).map(([total, name]) => ({ name, right: true, show: one => html`<${Use} of=${one} total=${total} />` }))
    ]} />`}</></section>`
}

export function TopicClients({ topic }) {
  const state = useAnswer(() => post('api/v1/client-activity', { topic }), [topic], 5000)
  const label = ({ name }) => `${name.user} ${name.clientId} ${name.address}`
  return html`<div class="card"><${Answer} state=${state} what="the clients">${({ clients, warnings }) => html`
    ${warnings.map(warning => html`<div class="state warn" role="status"><div class="long">${warning}</div></div>`)}
    <${Paged} what="clients" empty="No client has used this topic in the last hour." rows=${clients} id=${one => JSON.stringify(one.name)} text=${label} columns=${[
      { name: 'User', show: one => html`<span class="name long">${one.name.user}</span>` },
      { name: 'Client id', show: one => html`<span class="name long">${one.name.clientId}</span>` },
      { name: 'Address', show: one => one.name.address },
      { name: 'Written', right: true, show: one => bytes(one.use.bytesIn) },
      { name: 'Writes', right: true, show: one => `${bytes(one.use.bytesInPerSecond)}/s` },
      { name: 'Reads', right: true, show: one => `${bytes(one.use.bytesOutPerSecond)}/s` },
      { name: 'Busiest partitions', show: one => html`<span class="long">${Object.keys(one.partitions).join(' ')}</span>` },
      { name: 'Errors', show: ({ use }) => html`<span class="long">${use.errors === 0 ? '–' : `${number(use.errors)}: ${use.lastError}`}</span>` }
    ]} />`}</></div><${Command} words=${['client', 'list', ...option('--topic', topic)]} />`
}
