// Puts all partitions on one node, and has the console's page for the balancer spread them.
const { execFileSync } = require('child_process')
const { randomBytes } = require('crypto')
const { chromium } = require('playwright-core')
const { beginSession } = require('./browser')

const { ADMIN_PASSWORD, BARNABAS, CONSOLE, PASSWORD, SHOTS } = process.env
const PARTITIONS = 12

const barnabas = (line, input) => execFileSync(BARNABAS, line.split(' '), { input, timeout: 120000 }).toString()

function expect(what, is, wanted) {
  if (String(is) !== String(wanted)) throw new Error(`${what}: ${is}, not ${wanted}`)
}

/** Opens the page as a user. Errors of its scripts are added to `faults`. */
async function open(browser, faults, username, password) {
  const context = await browser.newContext({ ignoreHTTPSErrors: true, viewport: { width: 1280, height: 900 } })
  await beginSession(context, CONSOLE, { username, password })
  const page = await context.newPage()
  page.setDefaultTimeout(60000)
  page.on('pageerror', error => faults.push(error.message))
  const shoot = name => SHOTS && page.evaluate(() => scrollTo(0, 0))
    .then(() => page.screenshot({ path: `${SHOTS}/balancing-${name}.png`, fullPage: true }))
  await page.goto(`${CONSOLE}/#/balancing`)
  return {
    page,
    shoot,
    see: text => page.getByText(text).first().waitFor().catch(async error => { await shoot('stopped'); throw error }),
    button: name => page.getByRole('button', { name, exact: true }),
    go: name => page.getByRole('link', { name, exact: true }).first().click()
  }
}

async function setMode({ page, button }, mode) {
  await page.getByLabel('balance.mode').selectOption(mode)
  await button('Set the mode').click()
}

async function makeUneven(admin) {
  await setMode(admin, 'off')
  await admin.see('no longer replace the replicas')
  await admin.button('Stop healing').click()
  await admin.see('Mode: off')
  expect('the mode', JSON.parse(barnabas('balance --output json')).mode, 'off')
  // The use of this machine's disk must not matter.
  barnabas('config set nodes balance.disk.max.percent=100')
  // Partitions move one at a time, and so slowly that the page shows it.
  barnabas('config set nodes balance.manual.hold.ms=0 balance.budget.bytes=1 replica.catchup.bytes.per.second=20000')
  const assignments = Array.from({ length: PARTITIONS }, (_, partitionIndex) => ({ partitionIndex, brokerIds: [1] }))
  await admin.page.evaluate(async topic => {
    const { kafka, requireDone } = await import('./api.js')
    requireDone(await kafka('CREATE_TOPICS', { timeoutMs: 30000, topics: [topic] }))
  }, { name: 'orders', numPartitions: -1, replicationFactor: -1, assignments })
  const value = () => randomBytes(5000).toString('hex')
  barnabas('produce orders --key-separator :', Array.from({ length: 200 * PARTITIONS }, (_, i) => `k${i}:${value()}\n`).join(''))
}

async function withFewerRights(browser, faults) {
  const viewer = await open(browser, faults, 'viewer', PASSWORD)
  await viewer.see('8 moves')
  await viewer.button('Apply').click()
  await viewer.see('User:viewer may not alter the cluster')
  await setMode(viewer, 'all')
  await viewer.page.locator('form [role=alert]').waitFor()
  await viewer.see('Mode: off')
  await viewer.shoot('viewer')
  await viewer.page.close()

  const guest = await open(browser, faults, 'guest', PASSWORD)
  await guest.see('User:guest may not describe the cluster')
  expect('buttons for a guest', await guest.button('Apply').count(), 0)
  await guest.go('Overview')
  await guest.see('could give it: orders')
  await guest.page.close()
}

/** No command founds a cluster at an earlier level, so the node's answer is changed on its way. */
async function beforeTheUpgrade({ page, see, button, go }) {
  const versions = '**/kafka/API_VERSIONS*'
  const { newest } = await page.evaluate(() => import('./api.js').then(api => api.featureLevels()))
  await page.route(versions, route => route.fulfill({ json: {
    supportedFeatures: [{ name: 'barnabas.metadata.version', maxVersion: newest }],
    finalizedFeatures: [{ name: 'barnabas.metadata.version', maxVersionLevel: 6 }]
  } }))
  await page.reload()
  await see('which has no balancer')
  await see('8 moves')
  expect('controls at level 6', await button('Apply').count() + await page.getByLabel('balance.mode').count(), 0)
  await go('Nodes')
  await button('Finish the upgrade').click()
  await see('no node can be rolled back')
  await button('Finish it').click()
  await page.getByRole('dialog').waitFor({ state: 'detached' })
  await go('node 2')
  await button('Decommission').click()
  await see('only the CLI command can decommission')
  await button('Cancel').click()
  await go('Balancing')
  await page.unroute(versions)
  await page.reload()
}

/** Stopping asks first if the run repairs partitions. No node is lost here, so the report is changed on its way. */
async function stopWithRepairs({ page, see, button }) {
  const reports = '**/api/v1/balance'
  await page.route(reports, async route => {
    const report = await (await route.fetch()).json()
    await route.fulfill({ json: { ...report, advice: ['Changed on its way'], planned: { ...report.planned, byReason: { heal: 2 } } } })
  })
  await see('Changed on its way')
  await button('Stop').click()
  await see('2 partitions keep a replica on a lost node')
  await page.unrouteAll({ behavior: 'wait' })
  await button('Stop the run').click()
}

async function main() {
  const browser = await chromium.launch({ executablePath: '/usr/bin/chromium', args: ['--no-sandbox'] })
  const faults = []
  const admin = await open(browser, faults, 'admin', ADMIN_PASSWORD)
  const { page, see, button, go, shoot } = admin
  await see('Mode: all')
  await see('No move has finished yet')
  await makeUneven(admin)
  await button('Plan again').click()
  await see('12 → 4')
  await see('barnabas topic alter orders --replication-factor 3')
  await shoot('plan')

  let plans = 0
  page.on('request', request => { plans += request.url().includes('plan=1') })
  for (let i = 0; i < 3; i++) await page.waitForResponse(answer => answer.url().endsWith('/balance'))
  expect('the plan is polled with the status', plans > 1, false)

  await withFewerRights(browser, faults)
  await beforeTheUpgrade(admin)

  const underWay = page.getByRole('heading', { name: 'Moves in progress' })
  await button('Apply').click()
  await underWay.waitFor()
  await see('barnabas balance --stop')
  await shoot('moving')
  await go('Overview')
  await see('Moving partitions')
  await shoot('overview')
  await go('Show the moves')
  await page.setViewportSize({ width: 390, height: 844 })
  await underWay.waitFor()
  await shoot('phone')
  expect('the page slides sideways', await page.evaluate(() => document.documentElement.scrollWidth > innerWidth + 1), false)
  await page.setViewportSize({ width: 1280, height: 900 })
  await stopWithRepairs(admin)
  await see('barnabas balance --apply')

  barnabas('config set nodes replica.catchup.bytes.per.second=100000000')
  await button('Apply').click()
  await page.locator('[data-name=Result]').nth(7).waitFor()
  await page.getByText(/The cluster is balanced|No further moves are possible now/).waitFor()
  await page.getByText('Moving partitions').waitFor({ state: 'hidden' })
  await shoot('done')
  expect('replicas of the nodes', JSON.parse(barnabas('balance --output json')).nodes.map(node => node.replicas), '4,4,4')
  await browser.close()
  if (faults.length) throw new Error(`the console complains: ${faults.join('; ')}`)
}

main().then(() => console.log('balancing: passed'), error => {
  console.error(error)
  process.exit(1)
})
