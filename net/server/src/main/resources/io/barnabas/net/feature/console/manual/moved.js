// Leads from an address of an earlier release to the section that has its content now. window.moved maps old addresses to new ones.
{
  const from = document.documentElement.dataset.from ?? new URLSearchParams(location.search).get('from')
  const known = [from + location.hash, from].find((address) => Object.hasOwn(window.moved, address))
  if (known) {
    location.replace(new URL(window.moved[known], document.currentScript.src))
  }
}
