// Checks sessions, single sign-on, bearer tokens and ACLs for groups. Every request of the browser goes to the next node.
const assert = require('assert')
const crypto = require('crypto')
const http = require('http')
const https = require('https')
const { barnabas, eventually, inBrowser, json } = require('./browser')

const { CONSOLE, ISSUER, OTHER_ISSUER, PROXY_PORT, NODE_PORTS } = process.env
const NODES = NODE_PORTS.split(' ')
const SECRET = 'secret-of-the-test'

const listen = (port, handler) => new Promise(resolve => {
  const server = http.createServer(handler).listen(port, '127.0.0.1', () => resolve(() => new Promise(closed => {
    server.close(closed)
    server.closeAllConnections()
  })))
})

let turn = 0
const proxy = () => listen(PROXY_PORT, (request, response) => {
  if (!request.url.startsWith('/kafka/')) return response.writeHead(404).end()
  const to = { host: '127.0.0.1', port: NODES[turn++ % NODES.length], rejectUnauthorized: false, path: request.url.slice('/kafka'.length), method: request.method, headers: request.headers }
  request.pipe(https.request(to, answer => {
    response.writeHead(answer.statusCode, answer.headers).flushHeaders()
    answer.on('error', () => response.destroy()).pipe(response)
  }).on('error', () => response.destroy()))
})

const newKey = kid => ({ ...crypto.generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' }), kid })

/** Starts a provider whose users are all in the group support, and resolves to the function that stops it. */
async function provider(issuer, key, port = new URL(issuer).port) {
  const { default: Provider } = await import('oidc-provider')
  const oidc = new Provider(issuer, {
    jwks: { keys: [key] },
    cookies: { keys: [SECRET] },
    clients: [{ client_id: 'console', client_secret: SECRET, redirect_uris: [`${CONSOLE}/`], grant_types: ['authorization_code', 'client_credentials'] }],
    pkce: { required: () => true },
    claims: { openid: ['sub'], profile: ['groups'] },
    conformIdTokenClaims: false,
    findAccount: (context, sub) => ({ accountId: sub, claims: () => ({ sub, groups: ['support'] }) }),
    extraTokenClaims: () => ({ groups: ['support'] }),
    ttl: { ClientCredentials: (context, token) => token.resourceServer.accessTokenTTL, AccessToken: 600, IdToken: 600, Interaction: 600, Session: 600, Grant: 600 },
    features: {
      clientCredentials: { enabled: true },
      resourceIndicators: {
        getResourceServerInfo: (context, resource) => ({ scope: '', audience: resource.split(':')[1], accessTokenTTL: Number(resource.split(':')[2]), accessTokenFormat: 'jwt' })
      }
    }
  })
  // Its own pages would load a font from another site.
  oidc.use(async (context, next) => {
    await next()
    if (typeof context.body === 'string') context.body = context.body.replace(/@import url\([^)]*\);/g, '')
  })
  return listen(port, oidc.callback())
}

const token = (issuer, audience = 'barnabas', seconds = 600) => fetch(`${issuer}/token`, {
  method: 'POST',
  headers: { Authorization: `Basic ${btoa(`console:${SECRET}`)}`, Connection: 'close' },
  body: new URLSearchParams({ grant_type: 'client_credentials', resource: `urn:${audience}:${seconds}` })
}).then(response => response.json()).then(answer => answer.access_token)

/** Checks the answer of every node to one request. */
async function everyNode(path, headers, status, text = '') {
  for (const _ of NODES) {
    const response = await fetch(`${CONSOLE}/${path}`, { headers })
    const body = await response.text()
    assert(response.status === status && body.includes(text), `${path}: ${response.status} ${body}`)
  }
}

const bearer = value => ({ Authorization: `Bearer ${value}` })
const RECORDS = 'api/v1/records?topic=orders'
const cookieOf = async ({ page }) => ({ Cookie: (await page.context().cookies()).filter(one => one.name.startsWith('barnabas-session')).map(one => `${one.name}=${one.value}`).join() })

async function passwords(open) {
  await barnabas(['user', 'add', 'anna', '--read', 'orders', '--password-file', '-'], 'first-password')
  const tab = await open()
  await tab.visit('topics')
  await tab.signIn({ username: 'anna', password: 'wrong' }, 'the password is wrong')
  await tab.audit('page')
  await tab.signIn({ username: 'anna', password: 'first-password' })
  await tab.see('orders')
  assert.deepEqual((await tab.page.context().cookies()).map(({ path, httpOnly }) => [path, httpOnly]), [['/kafka', true]])
  const first = await cookieOf(tab)
  await everyNode(RECORDS, first, 200, 'visible')
  await everyNode('session', { Authorization: `Basic ${btoa('proxy:other')}` }, 200, '"user":null')
  const stream = await fetch(`${CONSOLE}/${RECORDS}&follow=1&from=end`, { headers: first })
  await tab.button('Sign out').click()
  await tab.button('Sign in').waitFor()
  await everyNode(RECORDS, first, 401)
  await barnabas(['produce', 'orders'], 'later\n')
  assert(!(await stream.text().catch(() => '')).includes('later'))

  await tab.signIn({ username: 'anna', password: 'first-password' })
  await barnabas(['user', 'passwd', 'anna', '--password-file', '-'], 'second-password')
  await tab.see('Your session has ended')
  await everyNode(RECORDS, { Authorization: `Basic ${btoa('anna:second-password')}` }, 200, 'visible')
  await tab.page.close()
}

async function signOn(open, user) {
  const tab = await open()
  await tab.visit('topics/orders')
  await tab.button('Continue with single sign-on').click()
  await tab.page.locator('[name=login]').fill(user)
  await tab.page.locator('[name=password]').fill('any')
  await tab.page.locator('[type=submit]').click()
  await tab.button('Continue').click()
  await tab.see(user, tab.page.locator('.account'))
  await tab.see('visible')
  assert.equal(tab.page.url(), `${CONSOLE}/#/topics/orders`)
  return tab
}

async function refusedSignOn(open, reason) {
  const tab = await open()
  await tab.visit('')
  await tab.button('Continue with single sign-on').click()
  await tab.see(reason)
  await tab.page.close()
}

async function tokens(key) {
  const valid = await token(ISSUER)
  await eventually(() => everyNode(RECORDS, bearer(valid), 200, 'visible'))
  await everyNode('api/v1/records?topic=salaries', bearer(valid), 403)
  await everyNode('schema-registry/subjects', bearer(valid), 200)
  await everyNode('schema-registry/subjects', bearer(await token(ISSUER, 'other')), 401, 'another audience')
  await everyNode(RECORDS, bearer(`${valid.split('.').slice(0, 2).join('.')}.`), 401)
  const stopOther = await provider(OTHER_ISSUER, key)
  await everyNode(RECORDS, bearer(await token(OTHER_ISSUER)), 401, 'another issuer').finally(stopOther)
  const short = await token(ISSUER, 'barnabas', 1)
  await eventually(() => everyNode(RECORDS, bearer(short), 401, 'expired'))
  return valid
}

proxy().then(stopProxy => inBrowser('sign-in', async open => {
  const key = newKey('first')
  let stop = await provider(ISSUER, key)
  try {
    await barnabas(['produce', 'orders'], 'visible\n')
    await barnabas(['produce', 'salaries'], 'hidden\n')
    await barnabas(['acl', 'add', 'Group:support', 'read', 'orders'])
    await passwords(open)
    const valid = await tokens(key)

    const ben = await signOn(open, 'ben')
    const session = await cookieOf(ben)
    await everyNode('api/v1/records?topic=salaries', session, 403)
    // The groups travel with a request that another node answers.
    await everyNode('api/v1/topics?topic=orders&node=2', session, 200)
    const forged = await open()
    await forged.page.goto(`${CONSOLE}/?code=stolen&state=other`)
    await forged.see('was begun in another browser')

    await stop()
    await everyNode(RECORDS, session, 200)
    await everyNode(RECORDS, bearer(valid), 200)
    await refusedSignOn(open, 'does not respond')
    stop = await provider(OTHER_ISSUER, key, new URL(ISSUER).port)
    await refusedSignOn(open, 'is not valid')

    await stop()
    stop = await provider(ISSUER, newKey('second'))
    await signOn(open, 'clara')
    const renewed = await token(ISSUER)
    await eventually(() => everyNode(RECORDS, bearer(renewed), 200))
    await everyNode(RECORDS, bearer(valid), 401, 'signing key')

    await ben.see('Your session has ended')
    await everyNode(RECORDS, session, 401)
    assert((await json(['events', '--kind=access'])).events.some(event => event.names.some(name => name.startsWith('Group:support')) && event.user === 'User:admin'))
  } finally {
    await stop()
  }
}).finally(stopProxy))
