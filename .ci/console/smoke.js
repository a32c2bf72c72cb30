// Opens each page of the console and one of the manual. Fails on a script error, a blank page, or a script that no page loads.
const assert = require('assert')
const fs = require('fs')
const path = require('path')
const { eventually, inBrowser } = require('./browser')

const { ADMIN_PASSWORD, CONSOLE, CONSOLE_SOURCES } = process.env

/** The pages that the menu does not link to, each with a text that it shows when it is complete. */
const DETAILS = {
  'topics/orders': '1 shown', 'groups/billing': 'Behind by', 'groups/packing': 'alice', 'schemas/orders-value': '"long"', 'nodes/1': 'Node 1', tour: 'Install'
}

async function show({ page, see }, at, text = /\S/) {
  console.log(`opening #/${at}`)
  await page.goto(`${CONSOLE}/#/${at}`)
  await page.evaluate(() => new Promise(resolve => requestAnimationFrame(() => requestAnimationFrame(resolve))))
  await see(text, page.locator('main'))
  await page.waitForFunction(() => !document.querySelector('.waits'))
  // Lets the requests end whose results have no placeholder. A page shows an exception in them as an alert. It also shows the
  // timeout of a slow node, but only until a retry succeeds.
  await page.waitForTimeout(300)
  await eventually(async () => assert.deepEqual(await page.locator('.error[role=alert]').allInnerTexts(), [], `#/${at} shows an error`))
  const content = await page.locator('main').evaluate(main => main.innerText.replace(main.querySelector('h1')?.innerText, ''))
  assert.match(content, /\S/, `#/${at} is blank`)
}

const linksIn = (page, selector) => page.locator(`${selector} a`).evaluateAll(links => links.map(link => link.hash.slice(2)))

inBrowser('smoke', async open => {
  const tab = await open()
  const { page } = tab
  const unloaded = new Set(fs.readdirSync(CONSOLE_SOURCES, { recursive: true }).filter(file => file.endsWith('.js')).map(file => path.basename(file)))
  page.on('response', response => response.ok() && unloaded.delete(path.basename(response.url())))

  await tab.visit('')
  await tab.signIn({ username: 'admin', password: ADMIN_PASSWORD })
  const menu = await linksIn(page, 'header nav')
  assert(menu.length > 0, 'the menu is empty')
  for (const at of menu) await show(tab, at)
  for (const [at, text] of Object.entries(DETAILS)) {
    await show(tab, at, text)
    for (const view of await linksIn(page, '.tabs.of-topic')) await show(tab, view)
  }
  await show(tab, 'topics/orders/table', 'This topic has no Iceberg table')

  await page.goto(`${CONSOLE}/manual/index.html`)
  await page.getByLabel('Search the manual').fill('heap')
  await page.locator('#found a').first().waitFor()
  assert.deepEqual([...unloaded], [], 'no page has loaded these scripts')
})
