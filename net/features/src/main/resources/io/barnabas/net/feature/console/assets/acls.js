// The access rules (ACLs): their list, and adding, changing and deleting them.
import { html, useState } from './vendor/preact-htm.js'
import { kafka, post, requireDone, typedValue } from './api.js'
import { Answer, confirmAction, Field, Form, NoCommand, operands, option, Paged } from './parts.js'

/** By Kafka's numbers, with the names that commands use. */
const OPERATIONS = { 2: 'all', 3: 'read', 4: 'write', 5: 'create', 6: 'delete', 7: 'alter', 8: 'describe', 9: 'cluster-action',
  10: 'describe-configs', 11: 'alter-configs', 12: 'idempotent-write', 13: 'create-tokens', 14: 'describe-tokens', 15: 'two-phase-commit' }
const KINDS = { 2: 'topic', 3: 'group', 4: 'cluster', 5: 'transaction', 6: 'token', 7: 'user' }
const [TOPIC, CLUSTER, USER] = [2, 4, 7]
const [LITERAL, PREFIXED] = [3, 4]
export const [DENY, ALLOW] = [2, 3]
const SECURITY_DISABLED = 54
const NODE_SETTINGS = 4

// A filter that is left out is the empty text, which matches no rule.
const ALL_RULES = {
  resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1
}

export const accessRules = () => kafka('DESCRIBE_ACLS', ALL_RULES).then(answer => answer.errorCode === SECURITY_DISABLED ? { isOpen: true, rules: [] } : {
  rules: requireDone(answer).resources.flatMap(({ acls, ...resource }) => acls.map(rule => ({ ...resource, ...rule })))
    .sort((a, b) => sentence(a).localeCompare(sentence(b)))
})

const createRules = rules => kafka('CREATE_ACLS', { creations: rules.map(rule => ({ ...rule, resourcePatternType: rule.patternType })) }).then(requireDone)

const deleteRules = rules => kafka('DELETE_ACLS', { filters: rules.map(({ resourceType, resourceName, patternType, principal, host, operation, permissionType }) => ({
  resourceTypeFilter: resourceType, resourceNameFilter: resourceName, patternTypeFilter: patternType, principalFilter: principal, hostFilter: host,
  operation, permissionType
})) }).then(requireDone)

/** Whether a resource without ACLs is open to everyone. A user who may not see the setting has to assume so. */
async function isOpenWithoutRules() {
  const node = (await kafka('DESCRIBE_CLUSTER')).brokers[0].brokerId
  const resources = [{ resourceType: NODE_SETTINGS, resourceName: String(node), configurationKeys: ['allow.everyone.if.no.acl.found'] }]
  return !(await kafka('DESCRIBE_CONFIGS', { resources }, { node })).results[0].configs.some(({ value }) => /^false$/i.test(value))
}

export const allowsUser = (rule, user) => rule.principal === `User:${user}` && rule.permissionType === ALLOW
export const isOfCluster = rule => rule.resourceType === CLUSTER

/** Deletes a part of a user's allow ACLs, as `user remove` does: a deny ACL replaces the last ACL of a resource that would be open without it. */
export async function deleteRulesOf(user, part) {
  const { rules } = await accessRules()
  const pattern = rule => `${rule.resourceType} ${rule.patternType} ${rule.resourceName}`
  const guarded = new Set(rules.filter(rule => !allowsUser(rule, user)).map(pattern))
  const deleted = rules.filter(rule => allowsUser(rule, user) && part(rule))
  const last = deleted.filter(rule => !guarded.has(pattern(rule)))
  if (last.length > 0 && await isOpenWithoutRules()) await createRules(last.map(rule => ({ ...rule, permissionType: DENY })))
  if (deleted.length > 0) await deleteRules(deleted)
}

/** A user's name as commands read it, which take `User:` and `Group:` for a type. */
export const userWord = name => /^(user|group):/i.test(name) ? `User:${name}` : name

/** Resolves to the principal of a typed user, or of a group of users. */
export const principalOf = async typed => /^group:./i.test(typed) ? `Group:${typed.slice('Group:'.length)}` : `User:${await typedValue({ user: typed })}`

/** A rule's user or group, as commands and the form read it. */
const userOf = rule => rule.principal.startsWith('User:') ? userWord(rule.principal.slice('User:'.length)) : rule.principal

export const appliesToTopic = (rule, topic) => rule.resourceType === TOPIC &&
  (rule.patternType === PREFIXED ? topic.startsWith(rule.resourceName) : [topic, '*'].includes(rule.resourceName))

const nameOf = rule => rule.resourceName + (rule.patternType === PREFIXED ? '*' : '')
const targetOf = rule => rule.resourceType === CLUSTER ? 'cluster' : `${KINDS[rule.resourceType]}:${nameOf(rule)}`

const sentence = rule => `${userOf(rule)} ${rule.permissionType === ALLOW ? 'may' : 'may not'} ${OPERATIONS[rule.operation]} ${targetOf(rule)}` +
  (rule.host === '*' ? '' : ` from ${rule.host}`)

const draftOf = rule => ({ ...rule, user: userOf(rule), name: rule.resourceType === CLUSTER ? '' : nameOf(rule) })

/** Reads a form as the commands read their arguments: a name that ends with a star is a prefix. */
export function ruleOf({ user, name, host, ...draft }) {
  const resourceType = Number(draft.resourceType)
  const whole = resourceType === CLUSTER ? 'kafka-cluster' : resourceType === USER && name !== '*' && !name.startsWith('User:') ? `User:${name}` : name
  const isPrefix = whole.endsWith('*') && whole !== '*'
  return {
    resourceType,
    resourceName: isPrefix ? whole.slice(0, -1) : whole,
    patternType: isPrefix ? PREFIXED : LITERAL,
    principal: /^(User|Group):/.test(user) ? user : `User:${user}`,
    host: host.trim() || '*',
    operation: Number(draft.operation),
    permissionType: Number(draft.permissionType)
  }
}

const isSame = (rule, other) => Object.keys(rule).every(field => rule[field] === other[field])

/** Kafka's own tools can write rules that neither the form nor the commands can name, such as one for the literal name `a*`. */
const isNameable = rule => /^(User|Group):./.test(rule.principal) && isSame(ruleOf(draftOf(rule)), rule)

export const wordsOf = (verb, rule, user = userOf(rule)) => ['acl', verb, ...operands(user, OPERATIONS[rule.operation], targetOf(rule)),
  ...rule.permissionType === DENY ? ['--deny'] : [], ...rule.host === '*' ? [] : option('--from', rule.host)]

const commandsOf = (added, removed, typedUser) => [added && wordsOf('add', added, typedUser), removed && wordsOf('remove', removed)].filter(Boolean)

const LOCKOUT = html`<p><b>You will lock yourself out:</b> afterwards you cannot change users or ACLs. Another administrator would have to undo it.</p>`

/** Adds a rule, removes one, or both. Asks first if a right can be lost; the node judges whether the user would lose the right to undo it. */
async function change(added, removed) {
  const { user, locksOut } = await post('api/v1/acl-check', { add: added ? [added] : [], remove: removed ? [removed] : [] })
  const run = async () => {
    if (added) await createRules([added])
    if (removed) await deleteRules([removed]).catch(error => {
      throw added ? new Error(`The new ACL was added, but the old one was not deleted: ${error.message}`) : error
    })
  }
  if (!removed && !locksOut && added.permissionType === ALLOW) return run()
  const verb = added && removed ? 'Change' : added ? 'Add' : 'Delete'
  const hasCommand = !removed || isNameable(removed)
  return confirmAction({
    title: `${verb} this ACL?`,
    loses: html`${locksOut && LOCKOUT}
      ${removed && html`<p>This ACL will be removed: <b class="name">${sentence(removed)}</b></p>`}
      ${added && html`<p>This ACL will be added: <b class="name">${sentence(added)}</b></p>`}
      <p>The change takes effect immediately, including for connected clients.</p>`,
    details: !hasCommand && html`<${NoCommand} />`,
    words: hasCommand && commandsOf(added, removed),
    label: `${verb} the ACL`,
    typed: locksOut ? user : undefined,
    run
  })
}

const NEW_RULE = { user: '', permissionType: ALLOW, operation: 3, resourceType: 2, name: '', host: '' }

function RuleForm({ old, topic = '', close }) {
  const [draft, setDraft] = useState(old ? draftOf(old) : { ...NEW_RULE, name: topic })
  const field = name => ({ value: draft[name], onType: value => setDraft(before => ({ ...before, [name]: value })) })
  const choices = names => Object.entries(names).map(([code, name]) => html`<option value=${code}>${name}</option>`)
  const rule = ruleOf(draft)
  const isUnchanged = old && isSame({ ...rule, principal: old.principal }, old) && [old.principal, userOf(old)].includes(draft.user)
  const submit = async () => {
    const added = ruleOf({ ...draft, user: await principalOf(draft.user) })
    return old && isSame(added, old) || change(added, old)
  }
  return html`<${Form} label="Save the ACL" close=${close} words=${draft.user && rule.resourceName && !isUnchanged && commandsOf(rule, old, draft.user)}
    help="The user * matches all users, and Group:NAME the members of a group in their tokens. A resource name that ends with * is a prefix." submit=${submit}>
    <${Field} label="User" required ...${field('user')} />
    <${Field} of="select" label="Permission" ...${field('permissionType')}><option value=${ALLOW}>may</option><option value=${DENY}>may not</option></>
    <${Field} of="select" label="Operation" ...${field('operation')}>${choices(OPERATIONS)}</>
    <${Field} of="select" label="Resource" ...${field('resourceType')}>${choices(KINDS)}</>
    ${rule.resourceType !== CLUSTER && html`<${Field} key="name" label="Resource name" required ...${field('name')} />`}
    <${Field} key="host" label="From address" placeholder="anywhere" ...${field('host')} /></>`
}

export const NotEnforced = () => html`<div class="state warn"><div>ACLs are not enforced, so every client has full access.${' '}
  <span class="help">See <a href="manual/operate/install.html#steps">Install a cluster</a> for a new cluster,
    ${' '}or <a href="manual/operate/security.html#secure-an-existing-cluster">Secure an existing cluster</a> for this one.</span></div></div>`

/** @param topic the resource of a new ACL, unless the user changes it */
export function Acls({ state, refresh, topic }) {
  const [form, setForm] = useState()
  const close = () => { setForm(undefined); refresh() }
  const remove = rule => () => change(undefined, rule).catch(error => confirmAction({ title: 'Delete this ACL?', refusal: error.message })).then(refresh)
  return html`<section class="card" aria-label="ACLs"><h2>ACLs</h2><${Answer} state=${state} what="the ACLs">${({ rules, isOpen }) => html`
    ${form ? html`<${RuleForm} key=${JSON.stringify(form)} old=${form.old} topic=${topic} close=${close} />`
      : !isOpen && html`<div class="row beside-heading"><button onClick=${() => setForm({})}>Add an ACL</button></div>`}
    <${Paged} what="ACLs" empty="There are no ACLs." rows=${rules} text=${sentence} id=${JSON.stringify} columns=${[
      { name: 'User', show: rule => html`<span class="name long">${userOf(rule)}</span>` },
      { name: 'Permission', show: rule => rule.permissionType === ALLOW ? 'may' : html`<span class="bad-text">may not</span>` },
      { name: 'Operation', show: rule => OPERATIONS[rule.operation] },
      { name: 'Resource', show: rule => html`<span class="name long">${targetOf(rule)}</span>` },
      { name: 'From', show: rule => rule.host === '*' ? 'anywhere' : rule.host },
      { name: '', right: true, show: rule => html`<div class="actions">
        ${isNameable(rule) && html`<button aria-label=${`Change: ${sentence(rule)}`} onClick=${() => setForm({ old: rule })}>Change</button>`}
        <button class="danger" aria-label=${`Delete: ${sentence(rule)}`} onClick=${remove(rule)}>Delete</button></div>` }
    ]} />`}</></section>`
}
