// Creates a table in the console, and looks at it, at an earlier build, and at a table with problems.
const assert = require('assert')
const { barnabas, bash, eventually, inBrowser, json } = require('./browser')

const { CONSOLE } = process.env
const MARKUP = '<img src=x onerror=alert(1)>'

const tile = (page, what) => page.locator('.tile').filter({ has: page.getByText(what, { exact: true }) }).locator('b').textContent()

const converted = build => eventually(async () => {
  const { summary } = await (await fetch(`${CONSOLE}/api/v1/tables?table=orders`)).json()
  assert.deepEqual([summary.build, summary.state, summary.totals.rows], [build, 'converting', 3])
})

async function create({ page, visit, go, see, button, command, audit }) {
  const asked = []
  page.on('request', request => request.url().includes('/api/v1/tables') && asked.push(new URL(request.url()).search))
  await visit('topics')
  await go('orders')
  await see('3 shown')
  assert.deepEqual(asked, [], 'other pages must not read the object store')
  await go('Table')
  await see('This topic has no Iceberg table')
  assert.deepEqual([...new Set(asked)], ['?table=orders'])
  await audit('none')
  const line = await command(page)
  await button('Turn on the table').click()
  await see('Table orders:')
  await converted(1)
  await bash(line)
}

async function describe({ page, visit, see, command, audit }) {
  await visit('topics/orders/table')
  await see('Table orders: converting')
  assert.equal(await tile(page, 'rows'), '3')
  assert.equal(await tile(page, 'offsets behind'), '0')
  const { columns } = await json(['table', 'describe', 'orders'])
  assert.deepEqual(await page.locator('tbody td').allTextContents(), Object.entries(columns).flat())
  const printed = await bash(await command(page))
  const readers = await page.locator('pre').allTextContents()
  assert.equal(readers.length, 2)
  for (const line of readers.join('\n').split('\n')) assert(printed.replace(/http:[^\s"]+/g, `${CONSOLE}/iceberg`).includes(line), line)
  await audit('converting')
}

async function earlierBuild({ visit, go, see }) {
  await barnabas(['table', 'rebuild', 'orders', '--yes'])
  await converted(2)
  await visit('topics/orders/table')
  await go('orders@1')
  await see('Table orders@1: off')
  await see('("topics", "orders@1")')
  await go('orders (present)')
  await see('Table orders: converting')
  await visit('topics/orders/table?build=7')
  await see('There is no table orders@7')
}

/** Problems and column names quote records, so their text is not trusted. */
async function problems({ page, visit, see, audit }) {
  const table = await json(['table', 'describe', 'orders'])
  Object.assign(table.summary, { state: 'stopped', problem: MARKUP })
  Object.assign(table.summary.totals, { badRows: 2, gapOffsets: 10 })
  Object.assign(table.partitions[1], { logEndOffset: null, gaps: [{ fromOffset: 10, toOffset: 20, reason: MARKUP, foundMs: 1000 }] })
  table.columns[MARKUP] = 'string'
  await page.route(url => url.searchParams.has('table'), route => route.fulfill({ json: table }))
  await visit('topics/orders/table')
  await see('Table orders: stopped')
  await see('10 to 19')
  assert.equal(await page.getByText(MARKUP).count(), 3)
  assert.equal(await tile(page, 'rows with a _kafka.error'), '2')
  assert.equal(await tile(page, 'offsets in gaps'), '10')
  assert.equal(await tile(page, 'offsets behind'), 'unknown')
  await audit('stopped')
}

/** The rows outlast a trim and the topic, and both dialogs say so. */
async function deleted({ page, visit, go, see, button, dialog, cancel, confirm, audit }) {
  await visit('topics/orders/manage')
  await page.getByLabel('Records to delete').selectOption('all')
  await button('Trim').click()
  await see('The rows in the tables orders, orders@1 stay readable', dialog)
  await see('The backup keeps the uploaded records for 7 days', dialog)
  await cancel()
  await button('Delete the topic').click()
  await see('The rows in the tables orders, orders@1 stay readable', dialog)
  await confirm('orders')
  await go('Show all tables')
  await see('orders@1')
  await audit('list')
  await go('orders')
  await see('There is no topic orders')
  await see('These rows come from a topic that was deleted')
  assert.equal(await tile(page, 'rows'), '3')
  await barnabas(['topic', 'create', 'orders'])
  await visit('topics/orders/table')
  await see('This topic has no Iceberg table')
  await see('These rows come from a topic that was deleted')
  await audit('deleted')
}

inBrowser('tables', async open => {
  const tab = await open()
  await create(tab)
  await describe(tab)
  await earlierBuild(tab)
  await problems(tab)
  await tab.page.unrouteAll()
  await deleted(tab)
})
