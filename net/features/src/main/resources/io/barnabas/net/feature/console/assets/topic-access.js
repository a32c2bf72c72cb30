// A topic's tab with the ACLs that apply to it, and the form that gives a user access in one step.
import { html, useState } from './vendor/preact-htm.js'
import { kafka, requireDone } from './api.js'
import { accessRules, Acls, ALLOW, appliesToTopic, NotEnforced, principalOf, ruleOf, wordsOf } from './acls.js'
import { Command, Failure, Field, useAnswer } from './parts.js'

const [READ, WRITE] = [3, 4]
const [TOPIC, GROUP] = [2, 3]

const LEVELS = { read: ['Read', READ], write: ['Write', WRITE], both: ['Read and write', READ, WRITE] }

/** A consumer also needs its group. Unless one is named, the user may use the groups that begin with the user's name. */
function rulesFor(topic, principal, level, group) {
  const allow = (operation, resourceType, name) => ({ ...ruleOf({ user: '', name, host: '', operation, resourceType, permissionType: ALLOW }), principal })
  const [, ...operations] = LEVELS[level]
  return [...operations.map(operation => allow(operation, TOPIC, topic)), ...operations.includes(READ) && group ? [allow(READ, GROUP, group)] : []]
}

const usualGroup = user => user && user !== '*' ? `${user.replace(/^(user|group):/i, '')}*` : ''

function Grant({ topic, refresh }) {
  const [draft, setDraft] = useState({ user: '', level: 'read' })
  const [{ done, error }, setOutcome] = useState({})
  const set = name => value => setDraft(before => ({ ...before, [name]: value }))
  const { user, level, group = usualGroup(user) } = draft
  const grant = async () => {
    const rules = rulesFor(topic, await principalOf(user), level, group)
    await kafka('CREATE_ACLS', { creations: rules.map(rule => ({ ...rule, resourcePatternType: rule.patternType })) }).then(requireDone)
    return `${user} may now ${LEVELS[level][0].toLowerCase()} ${topic}, unless another ACL denies it.`
  }
  const submit = event => {
    event.preventDefault()
    grant().then(done => setOutcome({ done }), error => setOutcome({ error })).then(refresh)
  }
  return html`<form class="card" aria-label="Give access" onSubmit=${submit}><h2>Give access</h2><div class="fields">
      <${Field} label="User or Group:NAME" required autocomplete="off" value=${user} onType=${set('user')} />
      <${Field} of="select" label="Access" value=${level} onType=${set('level')}>
        ${Object.entries(LEVELS).map(([id, [label]]) => html`<option value=${id}>${label}</option>`)}</>
      ${level !== 'write' && html`<${Field} label="With consumer groups" placeholder="none" value=${group} onType=${set('group')} />`}
      <button class="main">Give access</button></div>
    <p class="good-text outcome" role="status">${done}</p><${Failure} error=${error} />
    ${user && html`<${Command} words=${rulesFor(topic, '', level, group).map(rule => wordsOf('add', rule, user))} />`}</form>`
}

export function TopicAccess({ topic }) {
  const [turn, setTurn] = useState(0)
  const refresh = () => setTurn(before => before + 1)
  const state = useAnswer(() => accessRules().then(all => ({ ...all, rules: all.rules.filter(rule => appliesToTopic(rule, topic)) })), [turn], 10000)
  if (state.answer?.isOpen) return html`<${NotEnforced} />`
  return html`${state.answer && html`<${Grant} topic=${topic} refresh=${refresh} />`}<${Acls} state=${state} refresh=${refresh} topic=${topic} />`
}
