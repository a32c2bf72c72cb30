// Keeps the keyboard's place when the element with the focus disappears, such as the button of a deleted row.

const CONTROLS = 'input, select, textarea, button:not(:disabled)'

/** Moves the focus to the first control that has replaced the element, or else to the card that it was in. */
export function keepFocusIn(root) {
  let path = []
  root.addEventListener('focusin', event => { path = event.composedPath() })
  new MutationObserver(changes => {
    if (path.length === 0 || path[0].isConnected || document.activeElement !== document.body) return
    const parent = path.find(one => one.isConnected)
    const successor = changes.filter(change => change.target === parent).flatMap(change => [...change.addedNodes])
      .filter(node => node instanceof Element && node.isConnected)
      .map(node => node.matches(CONTROLS) ? node : node.querySelector(CONTROLS)).find(Boolean)
    const next = successor || parent.closest('.card, main') || root.querySelector('main')
    if (!successor) next.tabIndex = -1
    next.focus({ preventScroll: !successor })
  }).observe(document.body, { childList: true, subtree: true })
}
