// Which listener a client on the browser's machine is likely to reach.

const plain = host => host.toLowerCase().replace(/^\[|]$|\.$/g, '')

const isLoopback = host => /^(localhost|.*\.localhost|127(\.\d+){3}|::1)$/.test(plain(host))

const domain = host => plain(host).replace(/^[^.]*\.?/, '')

/** How likely whoever reaches one host reaches the other; 3 and more is as good as certain. */
function nearness(host, browser) {
  if (plain(host) === plain(browser)) return 4
  if (isLoopback(host)) return isLoopback(browser) ? 3 : -1
  if (domain(host) && domain(host) === domain(browser)) return 2
  // Names without a dot, and those of Kubernetes, hold only within a network of containers.
  return /[.:]/.test(host) && !/\.svc(\.|$)/.test(host) ? 1 : 0
}

const nearnessOf = (listener, browser) => Math.max(...listener.addresses.map(({ host }) => nearness(host, browser)))

/** @param browser the host in the browser's address */
export const nearest = (listeners, browser) => listeners.reduce((best, one) => nearnessOf(one, browser) > nearnessOf(best, browser) ? one : best)

/** A few addresses to bootstrap from. */
export const serversOf = listener => listener.addresses.slice(0, 3).map(({ host, port }) => `${/^[^[].*:/.test(host) ? `[${host}]` : host}:${port}`)

/** Why a client on the browser's machine may not reach a listener; undefined when it will. */
export function doubt(listener, browser) {
  const near = nearnessOf(listener, browser)
  const [{ host }] = listener.addresses
  if (near < 0) return `This listener advertises ${host}, so it works only on the node's own machine. For clients on other machines, set advertised.listeners.`
  if (near < 2) return `You reach this page at ${browser}, but this listener advertises ${host}. Run the code on a machine that can reach that host.`
}
