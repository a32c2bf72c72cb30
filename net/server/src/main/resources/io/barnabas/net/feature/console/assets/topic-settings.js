// A topic's tab with its settings. A change is confirmed first if the node finds that it deletes records or lowers durability.
import { html, useState } from './vendor/preact-htm.js'
import { get, kafka, requireDone, typedValue } from './api.js'
import { Answer, bytes, Command, count, Failure, Field, number, operands, Table, useAnswer } from './parts.js'
import { bounds, confirmOnTopic, describeSettings, describeTopic, readersOf, sum, TOPIC_RESOURCE } from './topic-state.js'
import { usage } from './traffic.js'

const OF_TOPIC = 1
const [SET, DELETE] = [0, 1]

/** By the kind of a loss that the node has found: how much the topic would lose now, as `text`, and for a time also the `cuts`. */
const AMOUNTS = {
  async retention_time(topic, keptMs) {
    const cuts = await describeTopic(topic).then(described => bounds(described, Date.now() - keptMs)).catch(() => undefined)
    return { cuts, text: cuts
      ? `That is up to ${number(sum(cuts, one => one.cut - one.start))} of the ${count(sum(cuts, one => one.end - one.start), 'record')} that the topic has now.`
      : 'The number of affected records is unknown, because a leader is not responding.' }
  },
  async retention_size(topic, keptBytes) {
    const { partitions } = await usage({ topic, count: 2 ** 31 - 1 })
    const above = sum(partitions, one => Math.max(0, Math.max(one.bytes, one.remoteBytes) - keptBytes))
    return { text: partitions.some(one => one.bytes === null) ? 'The amount of affected data is unknown, because a partition has no leader.'
      : `The partitions now hold about ${bytes(above)} above ${bytes(keptBytes)}.` }
  },
  async compaction(topic) {
    const { topics: [held] } = await usage({ topic, count: 0 })
    return { text: `${held.records === null ? '' : `The topic has up to ${count(held.records, 'record')} (${bytes(held.bytes)}). `}Records without a key will be rejected.` }
  },
  async remote_records(topic) {
    const { topics: [held] } = await usage({ topic, count: 0 })
    return { text: held.remoteBytes === null ? '' : `Remote storage holds ${bytes(held.remoteBytes)} of this topic.` }
  }
}

const wordsFor = (topic, name, typed) => typed === null
  ? ['config', 'unset', ...operands(`topic:${topic}`, name)] : ['config', 'set', ...operands(`topic:${topic}`, `${name}=${typed}`)]

/** Sets a setting to what was typed, or for null to its default. Resolves to false if the user cancels. */
async function change(topic, name, typed) {
  const value = typed === null ? null : await typedValue({ setting: name, text: typed })
  const alter = validateOnly => kafka('INCREMENTAL_ALTER_CONFIGS', {
    validateOnly, resources: [{ resourceType: TOPIC_RESOURCE, resourceName: topic, configs: [{ name, configOperation: value === null ? DELETE : SET, value }] }]
  }).then(requireDone)
  await alter(true)
  const { before, after, losses } = await get(`api/v1/setting-check?${new URLSearchParams({ topic, setting: name, ...value !== null && { value } })}`)
  if (losses.length === 0) return alter(false).then(() => true)
  const amounts = await Promise.all(losses.map(({ kind, limit }) => AMOUNTS[kind]?.(topic, limit)))
  const deletes = losses.some(loss => loss.kind !== 'durability')
  const readers = deletes && await readersOf(topic, losses.length === 1 && amounts[0]?.cuts || [])
  return confirmOnTopic(topic, {
    title: `Change ${name} of ${topic} from ${before || 'nothing'} to ${after || 'nothing'}?`,
    loses: html`${losses.map((loss, i) => html`<p>${loss.text} ${amounts[i]?.text}</p>`)}${readers}`,
    words: wordsFor(topic, name, typed),
    label: 'Change the setting',
    typed: deletes ? topic : undefined,
    run: () => alter(false)
  })
}

export function Settings({ topic }) {
  const [last, setLast] = useState({})
  const state = useAnswer(() => describeSettings(topic), [topic, last])
  const set = async (name, typed) => {
    const isDone = await change(topic, name, typed)
    if (isDone) setLast({ name, words: wordsFor(topic, name, typed) })
    return isDone
  }
  const own = config => config.configSource === OF_TOPIC
  return html`<p class="soft">Type a value and press Enter. Times and sizes may have units, such as 7d or 1MB.</p>
    <div class="card"><${Answer} state=${state} what="the settings">${configs => html`<${Table}
    rows=${configs} id=${config => config.name} columns=${[
      { name: 'Setting', show: config => html`<b class="mono">${config.name}</b><div class="soft">${config.documentation}</div>
        ${last.name === config.name && html`<${Failure} error=${last.error} />
          ${last.words && html`<div class="good-text" role="status">Changed.</div><${Command} words=${last.words} />`}`}` },
      { name: 'Value', show: config => html`<${Field} aria-label=${config.name} class=${own(config) ? 'mono' : 'mono soft'} value=${config.value}
        onSet=${text => set(config.name, text)} />` },
      { name: '', unseen: 'Source', show: config => own(config)
        ? html`<button aria-label=${`Default of ${config.name}`} onClick=${() => set(config.name, null).catch(error => setLast({ name: config.name, error }))}>Default</button>`
        : html`<span class="soft">default</span>` }
    ]} />`}</></div><${Command} words=${['config', 'describe', ...operands(`topic:${topic}`), '--all']} />`
}
