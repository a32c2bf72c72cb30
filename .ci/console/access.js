// Changes users, ACLs and quotas of a secure cluster in the console, and checks each effect with the command line.
const assert = require('assert')
const fs = require('fs')
const { barnabas, bash, eventually, inBrowser, json } = require('./browser')

const { ADMIN_PASSWORD, CLIENT_CONFIG, PASSWORD } = process.env
const USER = '-o\'neil <b>$x'
const SECRET = 'sécret of $USER'

const rules = async user => (await json(['acl', 'list', `--user=${user}`])).map(row => `${row.rule} ${row.operation} ${row.target} ${row.from}`)
const quotas = async () => (await json(['quota', 'list'])).map(row => `${row.for} ${row.limit}=${row.value}`)
const userNames = async () => (await json(['user', 'list'])).map(row => row.user)

/** Runs a command as the user, with the mechanism of the administrator's file. */
function logIn(password) {
  fs.writeFileSync('user.properties', fs.readFileSync(CLIENT_CONFIG, 'utf8').replace(/username="[^"]*"/, () => `username="${USER}"`)
    .replace(/password="[^"]*"/, () => `password="${password.replace('é', '\\u00e9')}"`))
  return barnabas(['topic', 'list', '--client-config', 'user.properties'])
}

/** Opens a form with a button, and fills in the fields by their labels. */
async function fill({ page, button }, opener, values) {
  if (opener) await button(opener).click()
  for (const [name, value] of Object.entries(values)) {
    const field = page.locator('form.inset label').filter({ has: page.getByText(name, { exact: true }) }).locator('input, select')
    await (await field.evaluate(one => one.tagName) === 'SELECT' ? field.selectOption({ label: value }) : field.fill(value))
  }
}

const save = ({ page }) => page.locator('form.inset button.main').click()
const closed = ({ page }) => page.locator('form.inset').waitFor({ state: 'detached' })
const submit = (tab, opener, values) => fill(tab, opener, values).then(() => save(tab))
const passwords = password => ({ 'New password': password, 'Repeat the password': password })

async function users(tab) {
  const { page, see } = tab
  const sent = []
  page.on('request', request => sent.push(request.url(), request.postData()))
  await submit(tab, 'Add a user', { Name: 'viewer', ...passwords('first') })
  await see('User viewer already exists')
  await submit(tab, undefined, { Name: USER, 'Repeat the password': 'other' })
  await see('The two passwords differ')
  await submit(tab, undefined, passwords('first'))
  await closed(tab)
  await logIn('first')
  await submit(tab, `Change password of ${USER}`, passwords(SECRET))
  await tab.dialog.waitFor()
  assert(!(await page.content()).includes(SECRET), 'the page shows the password')
  await tab.confirm()
  await closed(tab)
  await logIn(SECRET)
  assert(!sent.join().includes(SECRET), 'the password was sent')
}

async function acls(tab) {
  const { page, button, confirm, command, cancel } = tab
  await submit(tab, 'Add an ACL', { User: `User:${USER}`, Operation: 'write', 'Resource name': 'orders-*' })
  await closed(tab)
  await fill(tab, 'Add an ACL', { User: USER, Permission: 'may not', Resource: 'group', 'Resource name': 'a "b"', 'From address': '10.0.0.0/8' })
  await tab.audit('acl')
  await bash(await command(page.locator('form.inset')))
  await button('Close').click()
  await submit(tab, `Change: ${USER} may write topic:orders-*`, { Operation: 'read' })
  await confirm()
  assert.deepEqual(await rules(USER), ['may not read group:a "b" 10.0.0.0/8', 'may read topic:orders-* *'])

  // Saving a rule unchanged does not delete it.
  await submit(tab, `Change: ${USER} may read topic:orders-*`, {})
  await closed(tab)
  const remove = button(`Delete: ${USER} may not read group:a "b" from 10.0.0.0/8`)
  await remove.click()
  await cancel()
  await page.keyboard.press('Enter')
  await confirm()
  await remove.waitFor({ state: 'detached' })
  await page.waitForFunction(() => document.activeElement.closest('[aria-label=ACLs]'))
  assert.deepEqual(await rules(USER), ['may read topic:orders-* *'])
}

async function limits(tab) {
  const { page, button, see } = tab
  const payer = `user:${USER},client:*`
  await submit(tab, 'Add a quota', { User: `User:${USER}`, 'Client id': '*', 'produce (bytes/s)': '1,5GB', 'request (% of a thread)': '12.5' })
  await page.locator('form.inset [role=alert]').waitFor()
  await submit(tab, undefined, { 'produce (bytes/s)': '1MB' })
  await closed(tab)
  assert.deepEqual(await quotas(), [`${payer} produce=1048576`, `${payer} request=12.5`])
  await submit(tab, `Change the quota of ${payer}`, { 'produce (bytes/s)': '', 'consume (bytes/s)': '2000' })
  await see('consume 2,000 bytes/s')
  await fill(tab, `Change the quota of ${payer}`, { 'request (% of a thread)': '', 'mutations (partitions/s)': '5' })
  await bash(await tab.command(page.locator('form.inset')))
  await button('Close').click()
  await see('mutations 5')
  assert.deepEqual(await quotas(), [`${payer} consume=2000`, `${payer} mutations=5`])
  await button(`Delete the quota of ${payer}`).click()
  await tab.confirm()
  assert.deepEqual(await quotas(), [])
}

async function withFewRights(open) {
  const viewer = await open({ username: 'viewer', password: PASSWORD })
  await viewer.visit('users')
  await viewer.button(`Delete user ${USER}`).click()
  await viewer.refused(/ACL|may not|uthoriz/, USER)
  await viewer.shoot('refused')
  await viewer.button('Cancel').click()
  await submit(viewer, 'Add an ACL', { User: 'viewer', Operation: 'all', Resource: 'cluster' })
  await viewer.see('User:viewer may not alter the cluster')
  await viewer.page.close()
  const guest = await open({ username: 'guest', password: PASSWORD })
  await guest.visit('users')
  await guest.page.getByRole('alert').nth(2).waitFor()
  assert.equal(await guest.page.locator('main section button').count(), 0)
  await guest.page.close()
}

/** The user becomes an administrator by an ACL, and gives that up. */
async function lockOut(open, admin) {
  await submit(admin, 'Add an ACL', { User: USER, Operation: 'alter', Resource: 'cluster' })
  await closed(admin)
  const self = await open({ username: USER, password: SECRET })
  await self.visit('users')
  await self.button(`Delete user ${USER}`).click()
  await self.see('You will lock yourself out', self.dialog)
  await self.cancel()
  await self.button(`Delete: ${USER} may alter cluster`).click()
  await self.see('You will lock yourself out', self.dialog)
  await self.audit('lockout')
  await self.confirm(USER)
  await self.page.getByRole('region', { name: 'ACLs' }).getByRole('alert').waitFor()
  await self.page.close()
}

async function inOneStep({ page, visit, button, see }) {
  await visit('topics/reports/access')
  await page.getByLabel('User or Group:NAME').fill('carl')
  await page.getByRole('form', { name: 'Give access' }).locator('select').selectOption('both')
  await button('Give access').click()
  await see('carl may now read and write reports')
  assert.deepEqual(await rules('carl'), ['may read group:carl* *', 'may read topic:reports *', 'may write topic:reports *'])
  await page.getByRole('button', { name: 'Delete: carl may write topic:reports' }).waitFor()
}

inBrowser('access', async open => {
  const admin = await open({ username: 'admin', password: ADMIN_PASSWORD })
  await admin.visit('users')
  await users(admin)
  await acls(admin)
  await limits(admin)
  await withFewRights(open)
  await lockOut(open, admin)
  await admin.button(`Delete user ${USER}`).click()
  await admin.confirm(USER)
  assert.deepEqual(await Promise.all([userNames(), rules(USER)]), [['admin', 'guest', 'viewer'], []])

  await fill(admin, 'Add a user', { Name: USER })
  await bash(await admin.command(admin.page.locator('form.inset')))
  await admin.visit('users')
  await admin.button(`Delete user ${USER}`).click()
  await bash(await admin.command())
  await eventually(async () => assert(!(await userNames()).includes(USER)))

  await barnabas(['topic', 'create', 'reports'])
  await inOneStep(admin)
  await barnabas(['topic', 'delete', 'reports'])
})
