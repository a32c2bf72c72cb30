// Changes of a group: resetting and deleting its offsets, and deleting the group.
import { html, useState } from './vendor/preact-htm.js'
import { group as groupNamed, isQueue, kafka, offsets, positionOf, requireDone, topicsNamed, typedValue } from './api.js'
import { Command, confirmAction, count, Failure, Field, number, operands, option, Table } from './parts.js'

const MOST_SHOWN = 50

export const placeOf = one => `${one.topic}-${one.partition}`

/** Each target's label, the option of `group reset-offsets`, and the label of its value if it needs one. */
const TARGETS = {
  earliest: ['the beginning', '--to-earliest'],
  latest: ['the end', '--to-latest'],
  time: ['a time', '--to-datetime', 'Time (UTC)'],
  offset: ['an offset', '--to-offset', 'Offset'],
  shift: ['the current offset plus or minus', '--shift-by', 'Records']
}

/** Groups partitions as Kafka's requests do. */
const byTopic = (partitions, fields = () => ({})) => [...Map.groupBy(partitions, one => one.topic)]
  .map(([name, all]) => ({ name, partitions: all.map(one => ({ partitionIndex: one.partition, ...fields(one) })) }))

function membersRefusal({ members }) {
  const names = [...new Set(members.map(one => `${one.clientId} at ${one.clientHost}`))]
  return members.length > 0 && `The group has ${count(members.length, 'active member')}: ${names.slice(0, 5).join(', ')}${names.length > 5 ? ', …' : ''}. ` +
    'Stop them first. Otherwise they would continue from their current offsets.'
}

/** Returns the partitions that the command would choose: those with a position, or all of a topic, or one. */
async function chosen(name, { topic, partition }) {
  // The page may be seconds old, and a shift counts from the present position.
  const group = await groupNamed(name)
  if (group.failure) throw group.failure
  const positions = new Map(group.partitions.map(one => [placeOf(one), positionOf(one)]))
  const all = topic === '' ? group.partitions.filter(one => positionOf(one) !== undefined)
    : (await topicsNamed([topic])).flatMap(one => one.partitions).map(one => ({ topic, partition: one.partitionIndex }))
      .filter(one => partition === '' || one.partition === Number(partition)).sort((a, b) => a.partition - b.partition)
  if (all.length === 0) throw new Error(partition === '' ? 'The group has no offsets on the selected partitions.' : `Topic ${topic} has no partition ${partition}.`)
  return all.map(one => ({ topic: one.topic, partition: one.partition, from: positions.get(placeOf(one)) }))
}

/** Adds the new position to each partition. As with the command, it is never outside of the partition. */
async function planned(partitions, to, value) {
  const described = await topicsNamed(partitions.map(one => one.topic))
  const ask = timestamp => offsets(described, byTopic(partitions), timestamp)
  const [starts, ends, atTime] = await Promise.all([ask(-2), ask(-1), to === 'time' ? ask(value) : undefined])
  return partitions.map(one => {
    const id = placeOf(one)
    if ([starts, ends, atTime].some(found => found && !found.has(id))) throw new Error(`The leader of ${id} did not return its offsets. Nothing was changed.`)
    if (to === 'shift' && one.from === undefined) throw new Error(`The group has no offset on ${id} to shift.`)
    const [start, end] = [starts.get(id), ends.get(id)]
    const wanted = { earliest: start, latest: end, offset: value, shift: one.from + value, time: atTime && atTime.get(id) >= 0 ? atTime.get(id) : end }[to]
    const within = offset => Math.min(Math.max(offset, start), end)
    return { ...one, next: within(wanted), change: within(wanted) - within(one.from ?? start) }
  })
}

async function parsed(to, text) {
  if (to === 'time') return Number(await typedValue({ time: text }))
  if (TARGETS[to][2] && !/^[+-]?\d{1,15}$/.test(text)) throw new Error(`“${text}” is not a whole number.`)
  return Number(text)
}

const commit = (group, plan) => (isQueue(group)
  ? kafka('ALTER_SHARE_GROUP_OFFSETS', {
    groupId: group.groupId,
    topics: byTopic(plan, one => ({ startOffset: one.next })).map(({ name, partitions }) => ({ topicName: name, partitions }))
  }, { node: group.coordinator })
  : kafka('OFFSET_COMMIT', {
    groupId: group.groupId,
    generationIdOrMemberEpoch: -1,
    topics: byTopic(plan, one => ({ committedOffset: one.next, committedLeaderEpoch: -1, committedMetadata: '' }))
  }, { node: group.coordinator, version: 8 })).then(requireDone)

const Preview = ({ rows, hasNext }) => html`<${Table} rows=${rows.slice(0, MOST_SHOWN)} id=${placeOf} columns=${[
    { name: 'Partition', show: placeOf },
    { name: hasNext ? 'From' : 'Committed', right: true, show: one => number(one.from) },
    ...hasNext ? [{ name: 'To', right: true, show: one => number(one.next) }] : []
  ]} />${rows.length > MOST_SHOWN && html`<p class="soft">And ${count(rows.length - MOST_SHOWN, 'more partition')}.</p>`}`

/** The form that resets or deletes the offsets of all topics, of one, or of one partition. */
export function ChangePositions({ group, refresh }) {
  const [draft, setDraft] = useState({ topic: '', partition: '', to: 'earliest', text: '' })
  const [failure, setFailure] = useState()
  const topics = [...new Set(group.partitions.map(one => one.topic))]
  if (topics.length === 0) return null
  const topic = topics.includes(draft.topic) ? draft.topic : ''
  const scope = { topic, partition: topic && draft.partition }
  const { to } = draft
  const text = draft.text.trim()
  const set = name => value => setDraft(before => ({ ...before, [name]: value }))
  const [, flag, valueLabel] = TARGETS[to]
  const topicOption = topic ? option('--topic', scope.partition === '' ? topic : `${topic}:${Number(scope.partition)}`) : []
  const resetWords = value => ['group', 'reset-offsets', ...operands(group.groupId), ...topicOption, ...valueLabel ? option(flag, value) : [flag]]
  const act = action => event => {
    event.preventDefault()
    setFailure(undefined)
    action().then(refresh, setFailure)
  }
  const reset = async () => {
    const value = await parsed(to, text)
    const plan = await planned(await chosen(group.groupId, scope), to, value)
    const sum = sign => plan.reduce((all, one) => all + Math.max(0, sign * one.change), 0)
    return confirmAction({
      title: `Reset the offsets of group ${group.groupId}?`,
      loses: [
        `The offsets on ${count(plan.length, 'partition')} will be replaced.`,
        sum(1) > 0 && `The group skips up to ${count(sum(1), 'record')}.`,
        sum(-1) > 0 && `The group reads up to ${count(sum(-1), 'record')} again.`,
        isQueue(group) && 'Delivery counts and acknowledgements on those partitions are lost.'
      ].filter(Boolean).join(' '),
      details: html`<${Preview} rows=${plan} hasNext />`,
      words: resetWords(to === 'time' ? new Date(value).toISOString() : value),
      label: 'Reset the offsets',
      refusal: membersRefusal(group),
      run: () => commit(group, plan)
    })
  }
  const remove = async () => {
    if (!topic) throw new Error('Choose the topic whose offsets you want to delete. To delete the offsets of all topics, delete the group.')
    const partitions = (await chosen(group.groupId, scope)).filter(one => one.from !== undefined)
    if (partitions.length === 0) throw new Error('The group has no committed offsets on the selected partitions.')
    return confirmAction({
      title: `Delete offsets of group ${group.groupId}?`,
      loses: `The group loses its offsets on ${count(partitions.length, 'partition')} of ${topic}. ` +
        'Its consumers then start according to their auto.offset.reset, by default at the end.',
      details: html`<${Preview} rows=${partitions} />`,
      words: ['group', 'delete', ...operands(group.groupId), ...topicOption],
      label: 'Delete the offsets',
      typed: group.groupId,
      run: () => kafka('OFFSET_DELETE', { groupId: group.groupId, topics: byTopic(partitions) }, { node: group.coordinator }).then(requireDone)
    })
  }
  return html`<form class="card" onSubmit=${act(reset)}><h2>Change offsets</h2><div class="fields">
      <${Field} of="select" label="Topic" value=${topic} onType=${set('topic')}>
        <option value="">all topics</option>${topics.map(name => html`<option key=${name} value=${name}>${name}</option>`)}</>
      ${topic && html`<${Field} key="partition" label="Partition" type="number" min="0" placeholder="all" value=${draft.partition} onType=${set('partition')} />`}
      <${Field} key="to" of="select" label="Reset to" value=${to} onType=${set('to')}>
        ${Object.entries(TARGETS).map(([id, [label]]) => html`<option value=${id}>${label}</option>`)}</>
      ${valueLabel && html`<${Field} key="value" label=${valueLabel} required placeholder=${{ time: '2026-12-24 18:00', shift: '-100' }[to]}
        value=${draft.text} onType=${set('text')} />`}
      <button class="main">Preview the reset</button>
      ${!isQueue(group) && html`<button type="button" class="danger" onClick=${act(remove)}>Delete offsets</button>`}
    </div><${Failure} error=${failure} />
    ${(text || !valueLabel) && html`<${Command} words=${[...resetWords(text), '--dry-run']} />`}</form>`
}

export const deleteGroup = group => confirmAction({
  title: `Delete group ${group.groupId}?`,
  loses: (group.failure ? 'The group loses all its offsets, which cannot be read now. '
    : `The group loses its offsets on ${count(group.partitions.filter(one => positionOf(one) !== undefined).length, 'partition')}. `) +
    'Consumers that use its name again start as a new group, by default at the end. No records are deleted.',
  words: ['group', 'delete', ...operands(group.groupId)],
  label: 'Delete the group',
  typed: group.groupId,
  refusal: membersRefusal(group),
  run: () => kafka('DELETE_GROUPS', { groupsNames: [group.groupId] }, { node: group.coordinator }).then(requireDone)
}).then(isDone => { if (isDone) location.hash = '#/groups' })
