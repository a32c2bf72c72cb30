// The timeline: the history of the cluster, as the node that serves the page knows it.
import { html, useState } from './vendor/preact-htm.js'
import { get } from './api.js'
import { Answer, Command, count, Field, number, PAGE_SIZE, Pager, time, Title, useAnswer } from './parts.js'

const KINDS = { election: 'Elections', node: 'Nodes', move: 'Moves', disk: 'Disks', link: 'Links', topic: 'Topics', setting: 'Settings', access: 'Users and ACLs', operation: 'Other operations' }
const PERIODS = { 1: 'Last hour', 24: 'Last 24 hours', 168: 'Last 7 days', 87600: 'All that is kept' }

const events = query => get(`api/v1/events?${new URLSearchParams(query)}`)

function sentence({ text, names, count: all }) {
  if (names.length === 0) return all === 1 ? text : `${text} (${number(all)} times)`
  return `${text}: ${names.join(', ')}${all > names.length ? ` and ${number(all - names.length)} more` : ''}`
}

const details = ({ user, cause }) => [user && `By ${user}`, cause && `Cause: ${cause}`].filter(Boolean).join(' · ')

const dayOf = event => time(event.timeMs).slice(0, 10)

/** @param rows the newest first */
const Timeline = ({ rows }) => html`<ol class="timeline">${rows.map((event, i) => html`<li key=${event.id}>
  ${(i === 0 || dayOf(rows[i - 1]) !== dayOf(event)) && html`<div class="day">${dayOf(event)} (UTC)</div>`}
  <time class="mono soft">${time(event.timeMs).slice(11, 19)}</time><span class=${`kind ${event.kind}`}>${event.kind}</span>
  <div class="long"><span class="name">${sentence(event)}</span><div class="soft">${details(event)}</div></div></li>`)}</ol>`

export function Events() {
  const [{ kind, hours, wanted, from }, setView] = useState({ kind: '', hours: '24', wanted: '', from: 0 })
  const set = name => value => setView(before => ({ ...before, from: 0, [name]: value }))
  const state = useAnswer(() => events({ kind, since: Date.now() - hours * 3600000, limit: 10000 }), [kind, hours], 5000)
  const choices = all => Object.entries(all).map(([id, label]) => html`<option value=${id}>${label}</option>`)
  return html`<${Title} text="Events" />
    <div class="row"><span class="grow"><${Field} type="search" placeholder="Find a topic, user or cause" aria-label="Find events" value=${wanted} onType=${set('wanted')} /></span>
      <${Field} of="select" aria-label="Kind" value=${kind} onSet=${set('kind')}>${choices({ '': 'All kinds', ...KINDS })}</>
      <${Field} of="select" aria-label="Period" value=${hours} onSet=${set('hours')}>${choices(PERIODS)}</></div>
    <${Answer} state=${state} what="the events">${history => {
      const found = history.events.filter(event => `${sentence(event)} ${details(event)}`.toLowerCase().includes(wanted.toLowerCase())).reverse()
      const skip = from < found.length ? from : 0
      return html`${history.warnings.map(text => html`<div class="state warn" role="status">${text}.</div>`)}
        <div class="card">${found.length === 0 ? html`<p class="soft">No event matches.</p>` : html`<${Timeline} rows=${found.slice(skip, skip + PAGE_SIZE)} />`}
          <${Pager} skip=${skip} total=${found.length} onMove=${set('from')} />
          ${history.omitted > 0 && html`<p class="soft">${count(history.omitted, 'older event is', 'older events are')} not shown.</p>`}</div>`
    }}</>
    <${Command} words=${['events', '--since', `${hours}h`, ...kind ? ['--kind', kind] : []]} />`
}

/** The overview's card. A user who may not see events has none. */
export function LatestEvents() {
  const { answer } = useAnswer(() => events({ limit: 5 }).catch(() => undefined), [], 10000)
  return answer && answer.events.length > 0 && html`<div class="card"><h2>Latest events</h2>
    <${Timeline} rows=${answer.events.toReversed()} /><p><a href="#/events">Show the timeline</a></p></div>`
}
