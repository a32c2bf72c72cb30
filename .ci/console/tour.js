// Takes the console's tour with a browser: runs each language's code as the page shows it, and sees the steps tick.
const assert = require('assert')
const { execFile } = require('child_process')
const fs = require('fs')
const { chromium } = require('playwright-core')

const { OPEN, SECURE, OUTSIDE, INSIDE, CA, TOUR_USER, TOUR_PASSWORD, WORK, SHOTS, ALL } = process.env
const GREETINGS = { barnabas: 'Hello from the command line' }
const faults = []
const pages = []

/** A browser that has never seen the console. */
const newcomer = (browser, options) => browser.newContext({ viewport: { width: 1280, height: 900 }, ...options })

async function visit(context, url) {
  const page = await context.newPage()
  pages.push(page)
  page.setDefaultTimeout(60000)
  page.on('pageerror', error => faults.push(error.message))
  // The user of the secure node may not see the overview's chart.
  page.on('console', message => message.type() === 'error' && !/status of (403|503)/.test(message.text()) && faults.push(message.text()))
  await page.goto(url)
  return page
}

const shoot = (page, name) => SHOTS && page.screenshot({ path: `${SHOTS}/tour-${name}.png`, fullPage: true })
const stepOf = (page, number) => page.locator('.steps > li').nth(number - 1)
const choose = (page, language) => page.getByRole('button', { name: language, exact: true }).click()
const shows = (page, text) => page.locator('.steps pre', { hasText: text }).first().waitFor()

async function enter(page, label, text) {
  await page.locator('.tour').getByLabel(label).fill(text)
  await page.keyboard.press('Enter')
}

/** Saves the files of a step, and returns its lines for the shell. What the lines of "Install" bring is there already. */
async function take(page, number, directory) {
  const blocks = await stepOf(page, number).locator('figure').evaluateAll(all => all.map(one =>
    ({ file: one.dataset.file, caption: one.querySelector('span').textContent, code: one.querySelector('pre').textContent })))
  assert.equal(blocks.filter(block => block.caption === 'Install').length, number === 1 ? 1 : 0)
  blocks.filter(block => block.file).forEach(block => fs.writeFileSync(`${directory}/${block.file}`, block.code))
  return blocks.filter(block => !block.file && block.caption !== 'Install').map(block => block.code).join('\n')
}

const bash = (script, cwd) => new Promise((resolve, reject) => {
  const child = execFile('bash', ['-ec', script], { cwd, timeout: 120000, killSignal: 'SIGKILL' },
    (error, out, complaints) => error ? reject(new Error(`${script}\n${out}${complaints}${error.signal || ''}`)) : resolve(out))
  child.stdin.on('error', () => {}).end(`${TOUR_PASSWORD}\n`)
})

/** The links of the steps lead to the record and to the group, and the tour is still there on the way back. */
async function links(page, topic, group, greeting) {
  await stepOf(page, 3).getByRole('link', { name: topic }).click()
  await page.locator('.record', { hasText: greeting }).waitFor()
  await page.goBack()
  await stepOf(page, 4).getByRole('link', { name: group }).click()
  await page.getByRole('heading', { name: group }).waitFor()
  await page.getByRole('link', { name: topic }).waitFor()
}

/** Follows all steps in one language, under names that need quoting. */
async function follow(page, language, name) {
  const begun = Date.now()
  const topic = `-${name}.${language}`
  const group = `-${language} <b>"it's"</b> $HOME \\u0041 \`é\``
  const greeting = GREETINGS[language] || `Hello from ${language}`
  const directory = fs.mkdtempSync(`${WORK}/${language}-`)
  fs.symlinkSync(`${WORK}/lib`, `${directory}/lib`)
  fs.copyFileSync(CA, `${directory}/ca.pem`)
  await choose(page, language)
  await enter(page, 'Group', group)
  await enter(page, 'Topic', topic)
  await shows(page, topic)
  assert(!(await page.locator('body').textContent()).includes(TOUR_PASSWORD), 'the page shows the password')
  const prepare = await take(page, 1, directory)
  let printed
  for (const number of [2, 3, 4]) {
    assert.equal(await page.locator(`.steps > li:nth-child(n+${number}).done`).count(), 0, `${language}: step ${number} is ticked too soon`)
    printed = await bash(`${prepare}\n${await take(page, number, directory)}`, directory)
    await stepOf(page, number).getByRole('img', { name: 'Done' }).waitFor()
  }
  assert(printed.includes(greeting), `${language} has read: ${printed}`)
  await shoot(page, `${name}-${language}`)
  if (language === 'Python') await links(page, topic, group, greeting)
  await page.close()
  console.log(`tour: ${language}, ${name}, in ${Date.now() - begun} ms`)
}

/** The listener goes by the host in the browser's address. Pages of http under a name have no navigator.clipboard. */
async function addresses(browser) {
  const page = await visit(await newcomer(browser), OPEN.replace('127.0.0.1', INSIDE.split(':')[0]))
  await shows(page, INSIDE)
  assert.equal(await page.locator('.tour .warn').count(), 0)
  await page.getByLabel('Listener').selectOption('OUTSIDE')
  await shows(page, OUTSIDE)
  await page.getByText('works only on the node\'s own machine').waitFor()
  await stepOf(page, 2).getByRole('button', { name: 'Copy' }).click()
  await page.getByRole('button', { name: 'Copied' }).waitFor()
  await page.getByLabel('Topic', { exact: true }).fill('')
  await page.keyboard.press('Control+V')
  assert.equal(await page.getByLabel('Topic', { exact: true }).inputValue(), await stepOf(page, 2).locator('pre').textContent())
  await page.keyboard.press('Enter')
  await page.getByRole('alert').getByText('1 to 249 characters').waitFor()
  await page.context().close()
}

/** On a phone, in the dark, by the keyboard: choose, copy, close, and find it again. */
async function handling(browser) {
  const phone = { viewport: { width: 390, height: 844 }, colorScheme: 'dark', permissions: ['clipboard-read', 'clipboard-write'] }
  const page = await visit(await newcomer(browser, phone), OPEN)
  const press = async (...keys) => { for (const key of keys) await page.keyboard.press(key) }
  await shows(page, OUTSIDE)
  await page.getByRole('button', { name: 'Close the tour' }).focus()
  await press('Tab', 'Tab', 'Enter')
  await shows(page, 'kafka-clients')
  await press(...Array(8).fill('Tab'), 'Enter')
  await page.getByRole('button', { name: 'Copied' }).waitFor()
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), await page.locator('.steps pre').first().textContent())
  assert(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'the tour slides sideways')
  await shoot(page, 'phone')
  await page.getByRole('button', { name: 'Close the tour' }).press('Enter')
  await page.locator('.tour').waitFor({ state: 'detached' })
  await press('Enter')
  await shows(page, 'kafka-clients')
  await page.goto('about:blank')
  await page.goto(OPEN)
  await page.getByText('All is well').waitFor()
  assert.equal(await page.locator('.tour').count(), 0, 'a closed tour has come back')
  await page.context().close()
}

async function main() {
  const browser = await chromium.launch({
    executablePath: '/usr/bin/chromium', args: ['--no-sandbox', '--no-proxy-server', `--host-resolver-rules=MAP ${INSIDE.split(':')[0]} 127.0.0.1`]
  })
  // One after the other: they share the clipboard.
  await addresses(browser)
  await handling(browser)
  const signedIn = await newcomer(browser, { ignoreHTTPSErrors: true })
  assert((await signedIn.request.post(new URL('session', SECURE).href, { data: { user: TOUR_USER, password: TOUR_PASSWORD } })).ok())
  const languages = ['barnabas', 'Java', 'Python', 'JavaScript', 'kcat', ...ALL ? ['Go'] : []]
  // All tabs are opened while the clusters are empty, so each has to keep its tour when topics appear.
  const clusters = [['open', OPEN, await newcomer(browser)], ['secure', SECURE, signedIn]]
  const tours = await Promise.all(clusters.flatMap(([name, url, context]) => languages.map(async language => {
    const page = await visit(context, url)
    await page.locator('.steps').waitFor()
    return () => follow(page, language, name).catch(cause => { throw new Error(`${language}, ${name}: ${cause.message}`, { cause }) })
  })))
  // One after the other: beside nine clients that are starting, kcat can miss its timeout of 5 s.
  for (const tour of tours) await tour()

  // Whoever comes to a cluster with topics gets no tour, but has the link.
  const page = await visit(await newcomer(browser), OPEN)
  await page.getByText('All is well').waitFor()
  assert.equal(await page.locator('.tour').count(), 0, 'a cluster with topics shows the tour')
  await page.getByRole('link', { name: 'Tour' }).click()
  await shows(page, OUTSIDE)
  await shoot(page, 'page')
  await browser.close()
  assert.deepEqual(faults, [])
}

main().catch(async error => {
  console.error(error, faults)
  for (const page of pages.filter(one => !one.isClosed())) {
    console.error(page.url(), await page.locator('[role=alert], [role=status], [aria-pressed=true]').allTextContents().catch(() => []))
  }
  process.exit(1)
})
