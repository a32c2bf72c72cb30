// The page of users, ACLs and quotas, and the changes of users.
import { html, useState } from './vendor/preact-htm.js'
import { get, kafka, requireDone, typedValue } from './api.js'
import { accessRules, Acls, allowsUser, deleteRulesOf, isOfCluster, NotEnforced } from './acls.js'
import { Answer, Command, confirmAction, count, Field, Form, operands, Paged, useAnswer } from './parts.js'
import { Quotas, quotas } from './quotas.js'
import { Spaces } from './teams.js'

/** The hashes of SCRAM and their bits, by Kafka's numbers of the mechanisms. */
const HASHES = { 1: ['SHA-256', 256], 2: ['SHA-512', 512] }
const ITERATIONS = 8192

const users = () => kafka('DESCRIBE_USER_SCRAM_CREDENTIALS', { users: null }).then(requireDone).then(answer => answer.results)

/** The name of the user who is logged in; null on a cluster without logins. */
const self = () => get('api/v1/listeners').then(answer => answer.user)

const base64 = bytes => btoa(String.fromCharCode(...new Uint8Array(bytes)))

/** Sets a password for every mechanism. As Kafka's clients do, it sends the salted password (RFC 5802) and never the password. */
async function setPassword(name, password) {
  if (!crypto.subtle) throw new Error('The browser can hash passwords only over HTTPS or on localhost. Use the CLI command instead.')
  const key = await crypto.subtle.importKey('raw', new TextEncoder().encode(password), 'PBKDF2', false, ['deriveBits'])
  const upsertions = await Promise.all(Object.entries(HASHES).map(async ([mechanism, [hash, bits]]) => {
    const salt = crypto.getRandomValues(new Uint8Array(24))
    const salted = await crypto.subtle.deriveBits({ name: 'PBKDF2', hash, salt, iterations: ITERATIONS }, key, bits)
    return { name, mechanism: Number(mechanism), iterations: ITERATIONS, salt: base64(salt), saltedPassword: base64(salted) }
  }))
  await kafka('ALTER_USER_SCRAM_CREDENTIALS', { upsertions }).then(requireDone)
}

async function add(name, password) {
  if (!/^[!-~]([ -~]*[!-~])?$/.test(name) || name === '*') {
    throw new Error('A user name must consist of printable ASCII characters, must not start or end with a space, and must not be *.')
  }
  if ((await users()).some(one => one.user === name)) throw new Error(`User ${name} already exists.`)
  await setPassword(name, password)
}

const changePassword = async (name, password) => confirmAction({
  title: `Change the password of ${name}?`,
  loses: html`${name === await self() && html`<p><b>This is your own password.</b> You will have to sign in again,
    and files such as client.properties need the new one.</p>`}
    <p>The old password stops working. Kafka connections stay open. Clients need the new password when they next authenticate.</p>`,
  words: ['user', 'passwd', ...operands(name)],
  label: 'Change the password',
  run: () => setPassword(name, password)
})

async function remove({ user: name, credentialInfos }, rules) {
  const isSelf = name === await self()
  const own = rules.filter(rule => allowsUser(rule, name))
  let hasPassword = true
  return confirmAction({
    title: `Delete user ${name}?`,
    loses: isSelf
      ? html`<p><b>You will lock yourself out:</b> you are signed in as this user, and only another administrator can create it again.</p>
        ${own.some(isOfCluster) && html`<p>Your ACLs on the cluster stay until another administrator deletes them.</p>`}`
      : `The user loses the password${own.length > 0 ? ` and ${count(own.length, 'ACL')},` : ''} and can no longer authenticate. Open connections lose their access. Deny ACLs stay.`,
    words: ['user', 'remove', ...operands(name)],
    label: 'Delete the user',
    typed: name,
    run: async () => {
      // A second attempt goes on where the first one failed.
      if (hasPassword) {
        await deleteRulesOf(name, rule => !isOfCluster(rule))
        await kafka('ALTER_USER_SCRAM_CREDENTIALS', { deletions: credentialInfos.map(({ mechanism }) => ({ name, mechanism })) }).then(requireDone)
      }
      hasPassword = false
      if (!isSelf) await deleteRulesOf(name, isOfCluster)
    }
  })
}

/** The form for a new user, or with `user` for a new password. */
function UserForm({ user, close }) {
  const [draft, setDraft] = useState({ name: '', password: '', repeated: '' })
  const type = name => value => setDraft(before => ({ ...before, [name]: value }))
  const submit = () => {
    if (draft.password !== draft.repeated) throw new Error('The two passwords differ.')
    return user ? changePassword(user, draft.password) : typedValue({ user: draft.name }).then(name => add(name, draft.password))
  }
  return html`<${Form} label=${user ? 'Set the password' : 'Add the user'} close=${close} submit=${submit}
    words=${user ? ['user', 'passwd', ...operands(user)] : draft.name && ['user', 'add', ...operands(draft.name)]}
    help=${`${user ? `For ${user}.` : 'A new user has no permissions until you add an ACL.'} The CLI command generates a password and prints it once.`}>
    ${!user && html`<${Field} label="Name" required autocomplete="off" onType=${type('name')} />`}
    <${Field} label="New password" type="password" required autocomplete="new-password" onType=${type('password')} />
    <${Field} label="Repeat the password" type="password" required autocomplete="new-password" onType=${type('repeated')} /></>`
}

function Logins({ state, refresh }) {
  const [form, setForm] = useState()
  const close = () => { setForm(undefined); refresh() }
  const ask = user => () => accessRules().then(({ rules }) => remove(user, rules))
    .catch(error => confirmAction({ title: `Delete user ${user.user}?`, refusal: error.message })).then(refresh)
  return html`<section class="card" aria-label="Users with a password"><h2>Users with a password</h2><${Answer} state=${state} what="the users">${all => html`
    ${form ? html`<${UserForm} key=${JSON.stringify(form)} user=${form.user} close=${close} />`
      : html`<div class="row beside-heading"><button onClick=${() => setForm({})}>Add a user</button></div>`}
    <${Paged} what="users" empty="No user has a password." rows=${all} text=${one => one.user} id=${one => one.user} columns=${[
      { name: 'User', show: one => html`<span class="name long">${one.user}</span>` },
      { name: 'Mechanisms', show: one => one.credentialInfos.map(({ mechanism }) => `SCRAM-${HASHES[mechanism][0]}`).join(', ') },
      { name: '', right: true, show: one => html`<div class="actions">
        <button aria-label=${`Change password of ${one.user}`} onClick=${() => setForm({ user: one.user })}>Change password</button>
        <button class="danger" aria-label=${`Delete user ${one.user}`} onClick=${ask(one)}>Delete</button></div>` }
    ]} />`}</></section>`
}

export function Users() {
  const [turn, setTurn] = useState(0)
  const refresh = () => setTurn(before => before + 1)
  const [logins, access, limits] = [users, accessRules, quotas].map(question => useAnswer(question, [turn], 10000))
  return html`<h1>Users</h1>
    ${access.answer && access.answer.isOpen && html`<${NotEnforced} />`}
    <${Logins} state=${logins} refresh=${refresh} />
    <${Acls} state=${access} refresh=${refresh} />
    <${Quotas} state=${limits} refresh=${refresh} />
    <${Spaces} />
    <${Command} words=${['user', 'list']} />`
}
