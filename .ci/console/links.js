// Watches a link in the console of its standby, pauses and resumes it, and fails over after the source is killed.
const assert = require('assert')
const { barnabas, bash, eventually, inBrowser, json } = require('./browser')

const { CONSOLE, SOURCE, SOURCE_CONSOLE, SOURCE_PID } = process.env
const MARKUP = '<img src=x onerror=alert(1)>'

const order = body => fetch(`${CONSOLE}/api/v1/links`, { method: 'POST', body })

async function setUp({ visit, see }) {
  for (const url of [SOURCE_CONSOLE, CONSOLE]) await eventually(async () => assert((await fetch(`${url}/health/ready`)).ok))
  await barnabas(['produce', 'orders', '--bootstrap-server', SOURCE], 'a\nb\nc\n')
  await visit('links')
  await see('This cluster has no links')
  await barnabas(['link', 'create', 'paris', '--from', SOURCE])
  await see('paris: current')
}

/** Problems quote the source, so their text is not trusted. */
async function textStaysText({ page, see }) {
  await page.route('**/api/v1/links', async route => {
    const { links: [link] } = await (await route.fetch()).json()
    const problems = [{ kind: 'other', text: MARKUP, advice: MARKUP, partitions: [] }]
    await route.fulfill({ json: { links: [{ ...link, lagMs: null, problems }] } })
  })
  await see(MARKUP)
  assert.equal(await page.locator('main img').count(), 0)
  assert.equal(await page.locator('.tile b').first().textContent(), 'unknown')
  await page.unrouteAll({ behavior: 'wait' })
}

async function pauseAndResume({ page, see, go, button, command }) {
  await button('Pause').click()
  await see('paris: paused')
  await go('Overview')
  await see('Link paris is paused')
  await go('Links')
  await button('Resume').click()
  await see('paris: current')
  await bash(await command(page))
  await button('Resume').click()
  await see('paris: current')
}

async function failOver({ dialog, see, button, command, cancel, confirm, audit }) {
  process.kill(Number(SOURCE_PID), 'SIGKILL')
  await see('paris: has problems')
  await audit('source-down')
  assert.equal(await (await fetch(`${CONSOLE}/health`)).text().then(text => text.trim()), 'warning')
  assert.match(await (await fetch(`${CONSOLE}/metrics`)).text(), /barnabas_link_condition\{condition="troubled",link="paris"\} 1/)

  await button('Fail over …').click()
  await cancel()
  await button('Fail over …').click()
  await see('The link stops permanently', dialog)
  assert.equal(await command(), 'barnabas link failover paris')
  await audit('question')
  await confirm('paris')
  await see('paris: failed over')
  await audit('failed-over')
  assert.equal((await json(['link', 'status', 'paris'])).topics[0].partitions.reduce((sum, one) => sum + one.forkOffset, 0), 3)
}

inBrowser('links', async open => {
  const tab = await open()
  await setUp(tab)
  await tab.audit('current')
  await tab.go('orders')
  await tab.see('Mirror topic of link paris')
  await tab.shoot('topic')
  await tab.go('link paris')
  await textStaysText(tab)
  await pauseAndResume(tab)
  for (const [body, status] of [['{', 400], ['null', 400], ['{"action":"delete","name":"paris"}', 400], ['{"action":"pause","name":"rome"}', 409],
    ['{"action":"pause","name":"paris","dryRun":true}', 400], ['{"action":"failover","name":"paris"}', 409]]) {
    assert.equal((await order(body)).status, status, body)
  }
  await failOver(tab)
})
