// Helpers of the console's browser tests. CONSOLE is the console's URL, SHOTS a directory for pictures; `barnabas` is on the PATH.
const assert = require('assert')
const { execFile } = require('child_process')
const axe = require('axe-core')
const { chromium } = require('playwright-core')

const { CONSOLE, ISSUER, SHOTS } = process.env
const TIMEOUT_MS = 60000
const WIDE = { width: 1280, height: 900 }
const PHONE = { width: 390, height: 844 }

const run = (program, args, input = '') => new Promise((resolve, reject) => {
  const child = execFile(program, args, { timeout: 2 * TIMEOUT_MS, killSignal: 'SIGKILL' },
    (error, out, complaints) => error ? reject(new Error(`${program} ${args.join(' ')}\n${out}${complaints}${error.signal || ''}`)) : resolve(out))
  child.stdin.on('error', () => {}).end(input)
})

/** Runs a command, and resolves to its output. */
const barnabas = (args, input) => run('barnabas', args, input)

/** Runs a command with `--output json`, and resolves to the document. */
const json = async args => JSON.parse(await barnabas([...args.slice(0, 2), '--output', 'json', ...args.slice(2)]))

/** Runs a line as if it were pasted into a shell. */
const bash = (line, input) => run('bash', ['-ec', line], input)

/** Repeats a check until it no longer throws. */
async function eventually(check) {
  const deadline = Date.now() + TIMEOUT_MS
  for (;;) {
    try {
      return await check()
    } catch (error) {
      if (Date.now() > deadline) throw error
      await new Promise(resolve => setTimeout(resolve, 200))
    }
  }
}

/** Begins a session for all tabs of a browser context, as the sign-in page does. */
async function beginSession(context, url, { username, password }) {
  const response = await context.request.post(`${url}/session`, { data: { user: username, password }, ignoreHTTPSErrors: true })
  assert(response.ok(), await response.text())
}

/** A tab of one user. */
function tabOf(page, script) {
  const dialog = page.getByRole('dialog')
  const shoot = async name => SHOTS && page.evaluate(() => scrollTo(0, 0))
    .then(async () => page.screenshot({ path: `${SHOTS}/${script}-${name}.png`, fullPage: await dialog.count() === 0 }))
  const button = (name, within = page) => within.getByRole('button', { name, exact: true })
  const submit = async typed => {
    if (typed !== undefined) await dialog.getByLabel('to confirm').fill(typed)
    await dialog.locator('button.danger').click()
  }
  return {
    page,
    dialog,
    shoot,
    button,
    /** Loads a page anew, such as `topics/orders`. */
    visit: at => page.goto('about:blank').then(() => page.goto(`${CONSOLE}/#/${at}`)),
    /** Fills in the sign-in page, and waits for a text. */
    signIn: async ({ username, password }, outcome = 'Sign out') => {
      await page.getByLabel('User', { exact: true }).fill(username)
      await page.getByLabel('Password').fill(password)
      await button('Sign in').click()
      await page.getByText(outcome).waitFor()
    },
    go: name => page.getByRole('link', { name, exact: true }).first().click(),
    see: (text, within = page) => within.getByText(text).first().waitFor(),
    /** The command that the open dialog shows, or the last one within another element. */
    command: (within = dialog) => within.locator('.command code').last().textContent(),
    /** Confirms the open dialog, and waits until it has closed. */
    confirm: typed => submit(typed).then(() => dialog.waitFor({ state: 'detached' })),
    /** Confirms the open dialog, and expects the refusal in it. */
    refused: (reason, typed) => submit(typed).then(() => dialog.getByRole('alert').getByText(reason).waitFor()),
    /** Presses Enter in a dialog that has just opened, which has to cancel it. */
    cancel: async () => {
      await dialog.waitFor()
      assert.equal(await page.evaluate(() => document.activeElement.textContent), 'Cancel')
      await page.keyboard.press('Enter')
      await dialog.waitFor({ state: 'detached' })
    },
    /** Checks what is shown with axe-core, wide and light, then on a phone and dark. Takes pictures of all four combinations. */
    audit: async name => {
      await page.waitForFunction(() => document.querySelector('main') && !document.querySelector('.waits'))
      if (!await page.evaluate(() => Boolean(window.axe))) await page.evaluate(axe.source)
      for (const [size, colorScheme] of [[PHONE, 'dark'], ...SHOTS ? [[PHONE, 'light'], [WIDE, 'dark']] : [], [WIDE, 'light']]) {
        const view = `${name}-${size === PHONE ? 'phone' : 'wide'}-${colorScheme}`
        await page.setViewportSize(size)
        await page.emulateMedia({ colorScheme })
        await page.waitForFunction(scheme => getComputedStyle(document.documentElement).colorScheme.includes(scheme), colorScheme)
        await page.evaluate(() => new Promise(resolve => requestAnimationFrame(() => requestAnimationFrame(resolve))))
        await shoot(view)
        if ((size === PHONE) !== (colorScheme === 'dark')) continue
        const violations = await page.evaluate(() => window.axe.run({ resultTypes: ['violations'], preload: false })
          .then(result => result.violations.map(one => `${one.id}: ${one.nodes.slice(0, 3).map(node => `${node.html} ${node.failureSummary}`).join('\n')}`)))
        assert(violations.length === 0, `${view}: ${violations.join('\n')}`)
        const slides = await page.evaluate(() => [document.documentElement, ...document.querySelectorAll('.scroll, dialog')]
          .some(one => one.scrollWidth > one.clientWidth + 1))
        assert(!slides, `${view} slides sideways`)
      }
    }
  }
}

/**
 * Runs a script's steps with a browser, and fails if a page had a script error, broke its security policy or asked another
 * server. `steps` gets a function that opens a tab, for a secure cluster with `{ username, password }`.
 */
async function inBrowser(script, steps) {
  const begun = Date.now()
  const browser = await chromium.launch({ executablePath: '/usr/bin/chromium', args: ['--no-sandbox', '--no-proxy-server'] })
  const faults = []
  const tabs = []
  const open = async login => {
    const page = await browser.newPage({ ignoreHTTPSErrors: true, viewport: WIDE })
    if (login) await beginSession(page.context(), CONSOLE, login)
    page.setDefaultTimeout(TIMEOUT_MS)
    page.on('pageerror', error => faults.push(error.message))
    // Refused requests are part of the tests, which check what the page says of them.
    page.on('console', message => message.type() === 'error' && !/status of (4\d\d|50[23])/.test(message.text()) && faults.push(message.text()))
    page.on('request', request => [CONSOLE, ISSUER].some(url => url && request.url().startsWith(url)) || faults.push(`asks ${request.url()}`))
    tabs.push(tabOf(page, script))
    return tabs.at(-1)
  }
  try {
    await steps(open)
    assert.deepEqual(faults, [])
    console.log(`${script}: passed in ${Math.round((Date.now() - begun) / 1000)} s`)
  } catch (error) {
    process.exitCode = 1
    console.error(error, faults)
    for (const [i, { page, shoot }] of tabs.filter(tab => !tab.page.isClosed()).entries()) {
      console.error(page.url(), (await page.locator('body').innerText()).slice(0, 3000))
      await shoot(`stopped-${i}`)
    }
  } finally {
    await browser.close()
  }
}

module.exports = { barnabas, bash, beginSession, eventually, inBrowser, json }
