// The clients' quotas: their list, and setting and deleting them.
import { html, useState } from './vendor/preact-htm.js'
import { kafka, requireDone, typedValue } from './api.js'
import { userWord } from './acls.js'
import { Answer, confirmAction, Field, Form, NoCommand, number, operands, Paged } from './parts.js'

/** Kafka's types of entities, each with its name in commands and its label. */
const TYPES = { user: ['user', 'User'], 'client-id': ['client', 'Client id'], ip: ['address', 'Address'] }

/** Kafka's limits, each with its name in commands and its unit. */
const LIMITS = {
  producer_byte_rate: ['produce', 'bytes/s'],
  consumer_byte_rate: ['consume', 'bytes/s'],
  request_percentage: ['request', '% of a thread'],
  controller_mutation_rate: ['mutations', 'partitions/s'],
  connection_creation_rate: ['connections', 'per second'],
  max_connections: ['max-connections', 'open at a time']
}

export const quotas = () => kafka('DESCRIBE_CLIENT_QUOTAS', { components: [], strict: false }).then(requireDone)
  .then(({ entries }) => (entries || []).sort((a, b) => payerOf(a.entity).localeCompare(payerOf(b.entity))))

const payerOf = entity => entity
  .map(({ entityType: type, entityName: name, isTyped }) => `${TYPES[type][0]}:${name === null ? '*' : type === 'user' && !isTyped ? userWord(name) : name}`)
  .sort().reverse().join(',')

const isNameable = entity => entity.every(({ entityName: name }) => name === null || !/^\*?$|,/.test(name))

const limitsOf = quota => quota.values.map(({ key, value }) => `${LIMITS[key][0]} ${number(value)} ${LIMITS[key][1]}`).join(', ')

/** @param changes pairs of a limit and its typed value, which is empty to remove the limit */
function commandsOf(entity, changes) {
  const command = (verb, limits) => limits.length > 0 ? [['quota', verb, ...operands(payerOf(entity), ...limits)]] : []
  return isNameable(entity) && entity.length > 0 && changes.length > 0 && [
    ...command('set', changes.filter(([, text]) => text).map(([key, text]) => `${LIMITS[key][0]}=${text}`)),
    ...command('unset', changes.filter(([, text]) => !text).map(([key]) => LIMITS[key][0]))]
}

async function storedPart({ entityType, entityName, isTyped }) {
  if (!isTyped || entityType !== 'user' || entityName === null) return { entityType, entityName }
  const login = await typedValue({ user: entityName })
  return { entityType, entityName: login === '*' ? null : login }
}

async function alter(parts, changes) {
  const entity = await Promise.all(parts.map(storedPart))
  const ops = await Promise.all(changes.map(async ([key, text]) =>
    ({ key, value: text ? Number(await typedValue({ quota: key, text })) : 0, remove: !text })))
  await kafka('ALTER_CLIENT_QUOTAS', { entries: [{ entity, ops }] }).then(requireDone)
}

function QuotaForm({ old, close }) {
  const before = Object.fromEntries(old ? old.values.map(({ key, value }) => [key, String(value)]) : [])
  const [draft, setDraft] = useState(before)
  const field = name => ({ value: draft[name], onType: value => setDraft(now => ({ ...now, [name]: value })) })
  const entity = old ? old.entity
    : Object.keys(TYPES).filter(type => draft[type]).map(type => ({ entityType: type, entityName: draft[type] === '*' ? null : draft[type], isTyped: true }))
  const changes = Object.keys(LIMITS).map(key => [key, (draft[key] || '').trim()]).filter(([key, text]) => text !== (before[key] || ''))
  const submit = () => {
    if (!old && (entity.length === 0 || changes.length === 0)) throw new Error('Enter a user, a client id or an address, and at least one limit.')
    return changes.length === 0 || alter(entity, changes)
  }
  return html`<${Form} label="Save the quota" close=${close} submit=${submit} words=${commandsOf(entity, changes)}
    help=${`${old ? `For ${payerOf(entity)}. An empty field means no limit.` : 'The name * sets the default for those without a quota of their own.'} Rates may be written as 1MB.`}>
    ${!old && Object.entries(TYPES).map(([type, [, label]]) => html`<${Field} label=${label} ...${field(type)} />`)}
    ${Object.entries(LIMITS).map(([key, [name, unit]]) => html`<${Field} label=${`${name} (${unit})`} size="12" ...${field(key)} />`)}</>`
}

function remove(quota) {
  const changes = quota.values.map(({ key }) => [key, ''])
  return confirmAction({
    title: `Delete the quota of ${payerOf(quota.entity)}?`,
    loses: `These limits are removed: ${limitsOf(quota)}. A more general quota then applies, if there is one.`,
    details: !isNameable(quota.entity) && html`<${NoCommand} />`,
    words: commandsOf(quota.entity, changes),
    label: 'Delete the quota',
    run: () => alter(quota.entity, changes)
  })
}

export function Quotas({ state, refresh }) {
  const [form, setForm] = useState()
  const close = () => { setForm(undefined); refresh() }
  const payer = quota => payerOf(quota.entity)
  return html`<section class="card" aria-label="Quotas"><h2>Quotas</h2><${Answer} state=${state} what="the quotas">${all => html`
    ${form ? html`<${QuotaForm} key=${JSON.stringify(form)} old=${form.old} close=${close} />`
      : html`<div class="row beside-heading"><button onClick=${() => setForm({})}>Add a quota</button></div>`}
    <${Paged} what="quotas" empty="There are no quotas." rows=${all} text=${payer} id=${quota => JSON.stringify(quota.entity)} columns=${[
      { name: 'Applies to', show: quota => html`<span class="name long">${payer(quota)}</span>` },
      { name: 'Limits on each node', show: limitsOf },
      { name: '', right: true, show: quota => html`<div class="actions">
        <button aria-label=${`Change the quota of ${payer(quota)}`} onClick=${() => setForm({ old: quota })}>Change</button>
        <button class="danger" aria-label=${`Delete the quota of ${payer(quota)}`} onClick=${() => remove(quota).then(refresh)}>Delete</button></div>` }
    ]} />`}</></section>`
}
