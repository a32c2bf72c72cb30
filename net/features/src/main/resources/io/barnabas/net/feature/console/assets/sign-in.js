// The sign-in page, and the user's name in the header.
import { html, useEffect, useState } from './vendor/preact-htm.js'
import { ask, get, post } from './api.js'
import { Failure, Field, time } from './parts.js'

/** The console's own address, also under the path of a proxy. The provider sends the user back to it. */
const redirectUri = new URL('.', location.href).href

const RECHECK_MS = 3000

/** Ends a single sign-on if the provider has just sent the user here. Resolves to its failure, if it has one. */
async function finishSignOn() {
  const { code, state, error, error_description: description } = Object.fromEntries(new URLSearchParams(location.search))
  if (!state) return undefined
  history.replaceState(null, '', redirectUri + (sessionStorage.getItem('signOn.page') || ''))
  dispatchEvent(new HashChangeEvent('hashchange'))
  if (!code) return new Error(`The sign-in provider refused: ${description || error}`)
  return post('session-oidc', { redirectUri, code, state }).then(() => undefined, failure => failure)
}

/** The visitor's `session`, which is asked for again when a request was not authenticated, and while the sign-in page is shown. */
export function useSession() {
  const [state, setState] = useState({})
  const check = () => get('session').then(
    session => setState(before => ({ session, refusal: session.user ? undefined : before.refusal, hasEnded: before.hasEnded || Boolean(before.session?.user) })),
    // A browser may keep sending a password that is wrong by now.
    error => setState(before => error.status === 401 ? { ...before, session: { required: true } } : { ...before, error }))
  useEffect(() => {
    finishSignOn().then(refusal => setState({ refusal })).then(check)
    addEventListener('unauthenticated', check)
    return () => removeEventListener('unauthenticated', check)
  }, [])
  const isAllowed = Boolean(state.session) && (!state.session.required || Boolean(state.session.user))
  useEffect(() => {
    const timer = !isAllowed && setInterval(check, RECHECK_MS)
    return () => clearInterval(timer)
  }, [isAllowed])
  return { ...state, isAllowed, check }
}

export function SignIn({ session, refusal, hasEnded, check }) {
  const [draft, setDraft] = useState({ user: '', password: '' })
  const [{ isRunning, error }, setProgress] = useState({ error: refusal })
  const type = name => value => setDraft(before => ({ ...before, [name]: value }))
  const attempt = action => event => {
    event.preventDefault()
    if (isRunning) return
    setProgress({ isRunning: true })
    action().then(() => setProgress({}), error => setProgress({ error }))
  }
  const withPassword = async () => {
    await post('session', draft)
    if (!(await get('session')).user) throw new Error('The password is right, but the browser has not kept the cookie. Allow cookies for this site.')
    await check()
  }
  const withProvider = async () => {
    const { url } = await post('session-oidc', { redirectUri })
    sessionStorage.setItem('signOn.page', location.hash)
    location.assign(url)
  }
  return html`<main class="sign-in"><form class="card" onSubmit=${attempt(withPassword)}>
    <h1><img src="icon.svg" alt="" />Sign in to Barnabas</h1>
    ${hasEnded && !error && html`<p class="soft" role="status">Your session has ended.</p>`}
    <${Failure} error=${error} />
    ${session.singleSignOn && html`<button type="button" class="main" onClick=${attempt(withProvider)}>Continue with single sign-on</button>
      <p class="soft">Or use a password of the cluster:</p>`}
    <${Field} label="User" required autofocus autocomplete="username" autocapitalize="off" onType=${type('user')} />
    <${Field} label="Password" type="password" required autocomplete="current-password" onType=${type('password')} />
    <button class=${session.singleSignOn ? '' : 'main'} aria-disabled=${String(Boolean(isRunning))}>Sign in</button>
  </form></main>`
}

/** Loading the page again ends its streams, and removes what the user has seen. */
export function Account({ session: { user, groups, expiresMs } }) {
  const [failure, setFailure] = useState()
  const signOut = () => ask('session', { method: 'DELETE' }).then(() => location.reload(), setFailure)
  const details = [groups.length > 0 && `Groups: ${groups.join(', ')}.`, expiresMs && `Signed in until ${time(expiresMs).slice(0, 16)} UTC.`]
  return html`<span class="account"><b class="name" title=${details.filter(Boolean).join(' ')}>${user}</b>
    ${expiresMs && html`<button onClick=${signOut}>Sign out</button>`}
    ${failure && html`<span class="bad-text" role="alert">You are still signed in. ${failure.message}</span>`}</span>`
}
