import { html, useState } from './vendor/preact-htm.js'
import { get, kafka, post, requireDone } from './api.js'
import { Answer, Command, Failure, Field, operands, option, Paged, pretty, Table, time, useAnswer } from './parts.js'

const REGISTRY = 'schema-registry'
const ANY_CONTEXT = ':*:'
const SECURITY_DISABLED = 54

const pathOf = subject => `subjects/${encodeURIComponent(subject)}`

/** A subject's context with its colons, or nothing, and its name. */
const split = subject => /^(:\.[^:]*:)?(.*)$/s.exec(subject).slice(1).map(part => part || '')

/** The topic whose ACLs hold for a subject. */
const topicOf = subject => split(subject)[1].replace(/(?<=.)-(key|value|[^-]*\.[^-]*)$/s, '')

const addressOf = (subject, query = {}) => `#/schemas/${encodeURIComponent(subject)}${Object.keys(query).length ? `?${new URLSearchParams(query)}` : ''}`

export const SchemaLink = ({ subject, version }) =>
  html`<a href=${addressOf(subject, version ? { version } : {})}>${subject}${version && `, version ${version}`}</a>`

export const subjectsOfTopic = async topic => topic
  ? (await get(`${REGISTRY}/subjects?${new URLSearchParams({ subjectPrefix: ANY_CONTEXT + topic })}`)).filter(subject => topicOf(subject) === topic) : []

export const latestOf = subject => get(`${REGISTRY}/${pathOf(subject)}/versions/latest`)

/** The subjects of a topic; none until the registry has answered. */
export const useSubjects = topic => useAnswer(() => subjectsOfTopic(topic), [topic]).answer || []

/** The subjects of a topic, on its page. */
export function TopicSubjects({ topic }) {
  const subjects = useSubjects(topic)
  return subjects.length > 0 && html`<p class="row subjects"><span class="soft">Schemas</span>
    ${subjects.map(subject => html`<${SchemaLink} subject=${subject} />`)}</p>`
}

export function Schemas() {
  const state = useAnswer(() => get(`${REGISTRY}/schemas?${new URLSearchParams({ subjectPrefix: ANY_CONTEXT, latestOnly: true })}`))
  return html`<h1>Schemas</h1>
    <div class="main-action"><${Register} label="Register a schema" /></div>
    <div class="card"><${Answer} state=${state} what="the subjects">${all => html`<${Paged}
      what="a subject" rows=${all} text=${one => one.subject} id=${one => one.subject} empty="There are no schemas yet." columns=${[
        { name: 'Subject', show: one => html`<${SchemaLink} subject=${one.subject} />` },
        { name: 'Type', show: one => one.schemaType },
        { name: 'Latest version', right: true, show: one => one.version },
        { name: 'Id', right: true, show: one => one.id },
        { name: 'Changed (UTC)', show: one => time(one.ts) }
      ]} />`}</></div>
    <${Command} words=${['schema', 'list']} />`
}

/** A subject with its versions, soft-deleted ones too, and the settings in force. */
async function describe(subject) {
  const [all, config, mode] = await Promise.all([
    get(`${REGISTRY}/schemas?${new URLSearchParams({ subjectPrefix: subject, deleted: true })}`),
    ...['config', 'mode'].map(kind => get(`${REGISTRY}/${kind}/${encodeURIComponent(subject)}?defaultToGlobal=true`))])
  return { versions: all.filter(one => one.subject === subject), compatibility: config.compatibilityLevel, mode: mode.mode }
}

export function Subject({ name, query }) {
  const state = useAnswer(() => describe(name), [name, query.version])
  return html`<h1>${name}</h1><${Answer} state=${state} what="the subject">${({ versions, compatibility, mode }) => {
    if (versions.length === 0) return html`<p>There is no subject ${name}. <a href="#/schemas">Go to the schemas</a></p>`
    const numbered = number => versions.find(one => String(one.version) === number)
    const shown = numbered(query.version) || versions.findLast(one => !one.deleted) || versions.at(-1)
    const other = numbered(query.from) || versions[versions.indexOf(shown) - 1]
    return html`
      <p class="soft">Compatibility <b>${compatibility}</b> · mode <b>${mode}</b></p>
      <div class="card"><h2>Versions</h2><${Table} rows=${[...versions].reverse()} id=${one => one.version} columns=${[
        { name: 'Version', show: one => one === shown ? html`<b>${one.version}</b>` : html`<a href=${addressOf(name, { version: one.version })}>${one.version}</a>` },
        { name: 'Id', show: one => one.id },
        { name: 'Type', show: one => one.schemaType },
        { name: 'Changed (UTC)', show: one => time(one.ts) },
        { name: '', unseen: 'State', show: one => one.deleted && html`<span class="warn-text">soft-deleted</span>` }
      ]} /><${Command} words=${['schema', 'describe', ...operands(name)]} /></div>
      <${Version} schema=${shown} />
      ${other && html`<${Changes} key=${`${other.version}-${shown.version}`} from=${other} to=${shown} versions=${versions} />`}
      <${Access} topic=${topicOf(name)} />
      <${Register} key=${shown.version} label="Check or register a new version" base=${shown} />`
  }}</>`
}

function Version({ schema }) {
  const qualified = subject => subject.startsWith(':.') ? subject.replace(/^:\.:/, '') : split(schema.subject)[0] + subject
  return html`<div class="card"><h2>Version ${schema.version}</h2><pre tabindex="0">${pretty(schema.schema)}</pre>
    ${(schema.references || []).map(one => html`<p>Refers to <code>${one.name}</code> in <${SchemaLink} subject=${qualified(one.subject)} version=${one.version} /></p>`)}
    <${Command} words=${['schema', 'get', ...operands(schema.subject), '--version', String(schema.version)]} /></div>`
}

const Reasons = ({ reasons }) => reasons.length > 0 && html`<ul class="reasons">${reasons.map(reason => html`<li>${reason}</li>`)}</ul>`

const LINES = { '+': 'added', '-': 'removed', '@': 'soft' }

function Changes({ from, to, versions }) {
  const { subject } = to
  const state = useAnswer(() => get(`api/v1/schema-changes?${new URLSearchParams({ subject, from: from.id, to: to.id })}`))
  const verdict = (reader, writer, reasons, warnings = []) => html`<p class=${reasons.length || warnings.length ? 'warn-text' : 'good-text'}>
    Version ${reader.version} ${reasons.length ? 'cannot' : 'can'} read records of version ${writer.version}${!reasons.length && warnings.length ? ', but some values change' : ''}.</p>
    <${Reasons} reasons=${[...reasons, ...warnings]} />`
  return html`<div class="card"><h2>Changes</h2>
    <div class="fields"><${Field} of="select" label="Compared with" value=${from.version}
      onSet=${number => { location.hash = addressOf(subject, { version: to.version, from: number }) }}>
      ${versions.filter(one => one !== to).map(one => html`<option value=${one.version}>version ${one.version}</option>`)}</></div>
    <${Answer} state=${state} what="the changes">${({ diff, backward, forward, backwardWarnings, forwardWarnings }) => html`
      ${diff.length ? html`<pre class="diff" tabindex="0">${diff.map(line => html`<div class=${LINES[line[0]]}>${line}</div>`)}</pre>` : html`<p>The schemas are identical.</p>`}
      ${verdict(to, from, backward, backwardWarnings)}${verdict(from, to, forward, forwardWarnings)}`}</>
    <${Command} words=${['schema', 'diff', ...operands(subject, from.version, to.version)]} /></div>`
}

/** What an ACL of a topic allows and denies for its subjects, by the number of its operation. Whoever may use a topic may describe it. */
const ALLOWS = { 2: 'do everything', 3: 'read', 4: 'read and register', 6: 'read and delete', 7: 'read', 8: 'read', 11: 'configure' }
const DENIES = { 2: 'do anything', 4: 'register', 6: 'delete', 8: 'read', 11: 'configure' }

async function rulesOf(topic) {
  const answer = await kafka('DESCRIBE_ACLS', {
    resourceTypeFilter: 2, resourceNameFilter: topic, patternTypeFilter: 2, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1
  })
  if (answer.errorCode === SECURITY_DISABLED) return { isOpen: true }
  const rules = requireDone(answer).resources.flatMap(resource => resource.acls.map(rule => ({ ...resource, ...rule, allows: rule.permissionType === 3 })))
  return { rules: rules.map(rule => ({ ...rule, what: (rule.allows ? ALLOWS : DENIES)[rule.operation] })).filter(rule => rule.what) }
}

function Access({ topic }) {
  // A user who may not list ACLs is told so once.
  const state = useAnswer(() => rulesOf(topic).catch(error => ({ refusal: error.message })), [topic])
  return html`<div class="card"><h2>Permissions</h2><${Answer} state=${state} what="the ACLs">${({ isOpen, refusal, rules }) => isOpen
    ? html`<p>Every client has full access, because the cluster does not enforce ACLs.</p>`
    : html`<p class="soft">The ACLs of topic <a href=${`#/topics/${encodeURIComponent(topic)}`}>${topic}</a> apply to this subject. Super users need no ACLs. ${refusal}</p>
      ${rules && html`<${Table} empty="The topic has no ACLs." rows=${rules} id=${JSON.stringify} columns=${[
        { name: 'User', show: rule => rule.principal.replace('User:', '') },
        { name: '', unseen: 'Permission', show: rule => rule.allows ? `may ${rule.what}` : html`<span class="bad-text">may not ${rule.what}</span>` },
        { name: 'ACL resource', show: rule => `topic ${rule.resourceName}${rule.patternType === 4 ? '*' : ''}` },
        { name: 'From', show: rule => rule.host === '*' ? 'anywhere' : rule.host }
      ]} />`}`}</></div>`
}

/** A form for a pasted schema; a new version begins as `base`, and keeps its references. */
function Register({ label, base }) {
  const [draft, setDraft] = useState()
  const [told, setTold] = useState({})
  if (!draft) {
    const begin = () => setDraft({ subject: '', schemaType: 'AVRO', ...base, schema: base ? pretty(base.schema) : '' })
    return html`<div class="row"><button onClick=${begin}>${label}</button></div>`
  }
  const { subject, schemaType, schema, references } = draft
  const { reasons, warnings = [] } = told
  const set = name => text => {
    setDraft(before => ({ ...before, [name]: text }))
    setTold({})
  }
  const send = (path, then) => post(`${REGISTRY}/${path}`, { schemaType, schema, references }).then(then).catch(error => setTold({ error }))
  const check = () => send(`compatibility/${pathOf(subject)}/versions?verbose=true&warnings=true`,
    answer => setTold({ reasons: answer.messages, warnings: answer.warnings }))
  const register = event => {
    event.preventDefault()
    send(`${pathOf(subject)}/versions`, ({ version }) => {
      setDraft(undefined)
      location.hash = addressOf(subject, { version })
    })
  }
  return html`<form class="card" onSubmit=${register}><div class="fields">
      ${!base && html`<${Field} label="Subject" placeholder="orders-value" value=${subject} onType=${set('subject')} />`}
      <${Field} of="select" label="Type" value=${schemaType} onSet=${set('schemaType')}>
        <option value="AVRO">Avro</option><option value="PROTOBUF">Protobuf</option><option value="JSON">JSON Schema</option></></div>
    <${Field} of="textarea" class="mono" aria-label="Schema" rows="14" value=${schema} onType=${set('schema')} />
    <div class="row"><button type="button" disabled=${!subject || !schema} onClick=${check}>Check</button>
      <button class="main" disabled=${!subject || !schema}>Register</button>
      <button type="button" onClick=${() => setDraft(undefined)}>Close</button>
      ${reasons && html`<span class=${reasons.length ? 'bad-text' : warnings.length ? 'warn-text' : 'good-text'} role="status">
        ${reasons.length ? 'The subject would reject this schema.' : `The subject would accept this schema${warnings.length ? ', but some values change' : ''}.`}</span>`}</div>
    <${Reasons} reasons=${[...(reasons || []), ...warnings]} /><${Failure} error=${told.error} />
    <${Command} words=${['schema', 'register', ...operands(subject || 'SUBJECT', 'FILE'), '--type', schemaType.toLowerCase(),
      ...(references || []).flatMap(one => option('--reference', `${one.name}=${one.subject}:${one.version}`))]} /></form>`
}
