// Applies the stored theme, or else the system's. A classic script in the head, so that no page is drawn in the wrong one first.
{
  const root = document.documentElement
  const system = matchMedia('(prefers-color-scheme: dark)')
  const apply = () => {
    root.dataset.theme = ['light', 'dark'].includes(root.dataset.chosenTheme) ? root.dataset.chosenTheme : system.matches ? 'dark' : 'light'
    dispatchEvent(new Event('themechange'))
  }
  // A browser may forbid storage; the choice then lasts until the page is loaded again.
  const withStorage = use => {
    try {
      return use(localStorage)
    } catch {
      return undefined
    }
  }
  root.dataset.chosenTheme = withStorage(storage => storage.getItem('theme')) || 'system'
  system.addEventListener('change', apply)
  addEventListener('choosetheme', ({ detail }) => {
    root.dataset.chosenTheme = detail
    withStorage(storage => storage.setItem('theme', detail))
    apply()
  })
  apply()
}
