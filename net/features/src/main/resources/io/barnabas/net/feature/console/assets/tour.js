// The tour for a newcomer: make a topic, write and read, with steps that tick themselves off.
import { html, useState } from './vendor/preact-htm.js'
import { get, group as groupNamed, isInternal, offsets, requireDone, topicsNamed } from './api.js'
import { Answer, Copy, Failure, Field, useAnswer } from './parts.js'
import { doubt, nearest, serversOf } from './tour-address.js'
import { codeIn, languages } from './tour-code.js'

const unstored = new Map()

/** A value that outlasts the page. Where the browser stores nothing, it lasts until the page is loaded again. */
function useStored(store, key, first) {
  const [, draw] = useState()
  const stored = () => {
    try {
      return window[store].getItem(key)
    } catch {
      return null
    }
  }
  const set = value => {
    unstored.set(key, value)
    try {
      window[store].setItem(key, value)
    } catch {
      // The map has it.
    }
    draw({})
  }
  return [unstored.get(key) ?? stored() ?? first, set]
}

/** The tour on the overview. It begins on a cluster without topics of users, and stays in this tab until it is closed. */
export function TourIfNew({ known, topics }) {
  const [closed, setClosed] = useStored('localStorage', `tour.closed.${known.id}`)
  const [begun, setBegun] = useStored('sessionStorage', `tour.begun.${known.id}`)
  const isEmpty = topics.every(topic => isInternal(topic.name))
  if (closed || !(isEmpty || begun)) return null
  if (!begun) setBegun('yes')
  return html`<${Tour} onClose=${() => setClosed('yes')} />`
}

/** The tour on a page of its own, for any cluster. */
export const TourPage = () => html`<${Tour} />`

function Tour({ onClose }) {
  const state = useAnswer(() => get('api/v1/listeners'), [], 10000)
  const close = () => {
    onClose()
    document.querySelector('header a[href="#/tour"]').focus()
  }
  return html`<section class="card tour" aria-labelledby="tour-title">
    <div class="tour-head"><h2 id="tour-title">Write and read your first record</h2>
      ${onClose && html`<button onClick=${close} title="To open the tour again, use the Tour link at the top">Close the tour</button>`}</div>
    <${Answer} state=${state} what="the cluster's addresses">${answer => html`<${Guide} ...${answer} />`}</>
  </section>`
}

/** Which steps the cluster shows to be done. A refusal ends the search there. */
async function progress(topic, group) {
  const done = { topic, group }
  try {
    const topics = await topicsNamed([topic])
    if (topics[0].errorCode === UNKNOWN_TOPIC) return done
    requireDone({ errorCode: topics[0].errorCode })
    done.isCreated = true
    done.isWritten = [...(await offsets(topics, topics, -1)).values()].some(end => end > 0)
    if (done.isWritten) done.isRead = (await groupNamed(group)).partitions.some(one => one.topic === topic && one.committed > 0)
    return done
  } catch (error) {
    return error.status === 404 ? done : { ...done, error }
  }
}

const UNKNOWN_TOPIC = 3

function Guide({ user, listeners }) {
  const [chosen, setLanguage] = useStored('localStorage', 'tour.language')
  const [listenerName, setListener] = useStored('sessionStorage', 'tour.listener')
  const [topic, setTopic] = useStored('sessionStorage', 'tour.topic', 'hello')
  const [group, setGroup] = useStored('sessionStorage', 'tour.group', 'hello-readers')
  const { answer: seen } = useAnswer(() => progress(topic, group), [topic, group], 1000)
  const done = seen && seen.topic === topic && seen.group === group ? seen : {}
  const language = languages.includes(chosen) ? chosen : languages[0]
  const listener = listeners.find(one => one.name === listenerName) || nearest(listeners, location.hostname)
  const code = codeIn(language, { listener, user, topic, group, servers: serversOf(listener), replicas: serversOf(listener).length })
  const warning = doubt(listener, location.hostname)
  const topicLink = html`<a href=${`#/topics/${encodeURIComponent(topic)}`}>${topic}</a>`
  return html`
    <div class="tabs" role="group" aria-label="Language">${languages.map(one => html`
      <button aria-pressed=${String(one === language)} onClick=${() => setLanguage(one)}>${one}</button>`)}</div>
    <div class="fields">
      <${Field} label="Topic" value=${topic} onSet=${name => setTopic(topicName(name))} spellcheck=${false} autocapitalize="none" />
      <${Field} label="Group" value=${group} onSet=${name => setGroup(groupName(name))} spellcheck=${false} autocapitalize="none" />
      ${listeners.length > 1 && html`<${Field} of="select" label="Listener" value=${listener.name} onType=${setListener}>
        ${listeners.map(one => html`<option value=${one.name}>${one.name} · ${serversOf(one)[0]}</option>`)}</>`}
    </div>
    ${warning && html`<div class="state warn"><span class="help long">${warning}</span></div>`}
    <ol class="steps">
      <${Step} number="1" title="Get ready" note=${code.note} blocks=${code.prepare} isDone=${done.isCreated}>
        <${Security} listener=${listener} mechanism=${code.mechanism} /></>
      <${Step} number="2" title="Create a topic" note=${code.createNote} blocks=${code.create} isDone=${done.isCreated}
        result=${html`The topic ${topicLink} is now in the <a href="#/topics">list of topics</a>.`} />
      <${Step} number="3" title="Write a record" blocks=${code.write} isDone=${done.isWritten}
        result=${html`Your record has arrived: see it in ${topicLink}.`} />
      <${Step} number="4" title="Read it in a group" blocks=${code.read} isDone=${done.isRead}
        note="The cluster stores the group's offset. If you run the code again, it waits for the next record."
        result=${html`The group <a href=${`#/groups/${encodeURIComponent(group)}`}>${group}</a> has read it.
          ${' '}Next, read <a href="manual/start/concepts.html">How Barnabas works</a>.`} />
    </ol>
    <${Failure} error=${done.error} />`
}

function topicName(name) {
  if (!/^(?!\.\.?$)[\w.-]{1,249}$/.test(name.trim())) throw new Error('A topic name has 1 to 249 characters: a-z, A-Z, 0-9, dot, dash and underscore.')
  return name.trim()
}

function groupName(name) {
  if (!name.trim()) throw new Error('A group needs a name.')
  return name.trim()
}

/** What a secure listener needs that the code cannot hold. */
function Security({ listener: { protocol, mechanisms }, mechanism }) {
  const manual = html`<a href="manual/reference/security.html">Security</a>`
  return html`
    ${protocol.endsWith('SSL') && html`<p class="soft">Copy the cluster's CA certificate into your directory as <code>ca.pem</code>.
      ${' '}A cluster created with <code>--secure</code> has it in <code>tls/ca.pem</code>, next to each node's settings file.</p>`}
    ${protocol === 'SSL' && html`<p class="soft">If this listener asks for a client certificate, add yours to the code. See ${manual}.</p>`}
    ${protocol.startsWith('SASL') && !mechanism && html`<p class="warn-text">This listener does not accept your password${
      mechanisms.length ? `, only ${mechanisms.join(' or ')}` : ''}. Add the authentication settings to the code. See ${manual}.</p>`}`
}

/** The code of a step that is done stays, so that nothing moves while somebody reads it. */
const Step = ({ number, title, note, blocks, isDone, result, children }) => html`<li class=${isDone ? 'done' : ''}>
  <h3><span class="mark" role="img" aria-label=${isDone ? 'Done:' : `Step ${number}:`}>${isDone ? '✓' : number}</span>${title}</h3>
  ${note && html`<p class="soft">${note}</p>`}
  ${children}
  ${blocks.map(block => html`<${Block} ...${block} />`)}
  ${result && html`<p class=${isDone ? 'long' : 'soft'} role="status">${isDone ? result : 'This step is marked as done automatically.'}</p>`}</li>`

function Block({ file, code, label, isInstall }) {
  const caption = label || (file ? `Save as ${file}` : isInstall ? 'Install' : 'Run')
  return html`<figure data-file=${file}><figcaption><span class="long">${caption}</span><${Copy} text=${code} /></figcaption><pre tabindex="0">${code}</pre></figure>`
}
