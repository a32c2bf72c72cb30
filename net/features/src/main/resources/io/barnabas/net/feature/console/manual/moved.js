// Leads from an address of an earlier release to the section that has its content now. window.moved maps old addresses to new ones.
{
  // Without a former page, this page has kept its address, but may have lost the section.
  const own = decodeURI(location.pathname.slice(new URL('.', document.currentScript.src).pathname.length))
  const from = document.documentElement.dataset.from ?? new URLSearchParams(location.search).get('from') ?? own
  const known = [from + location.hash, from].find((address) => Object.hasOwn(window.moved, address))
  if (known) {
    location.replace(new URL(window.moved[known], document.currentScript.src))
  }
}
