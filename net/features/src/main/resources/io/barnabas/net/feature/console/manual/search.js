// Finds the sections that contain all words. Sections with the words in their heading come first.
const MOST = 12
const AROUND = 70
const ROOT = document.currentScript.src
const input = document.getElementById('search')
const found = document.getElementById('found')

function excerpt(text, word) {
  const at = text.toLowerCase().indexOf(word)
  const from = Math.max(0, at - AROUND)
  return (from > 0 ? '… ' : '') + text.slice(from, Math.max(at, 0) + 2 * AROUND).replace(/\s+/g, ' ') + ' …'
}

function line(kind, text) {
  const element = document.createElement(kind)
  element.textContent = text
  return element
}

function show() {
  const words = input.value.toLowerCase().split(/\s+/).filter(Boolean)
  const holds = (text) => words.filter((word) => text.toLowerCase().includes(word)).length
  const sections = words.length === 0 ? [] : window.sections
    .filter((section) => holds(`${section.title} ${section.heading} ${section.text}`) === words.length)
    .sort((a, b) => holds(b.heading) - holds(a.heading))
    .slice(0, MOST)
  found.replaceChildren(...sections.map((section) => {
    const link = document.createElement('a')
    link.href = new URL(section.page + (section.anchor && `#${section.anchor}`), ROOT)
    link.append(line('b', section.heading), line('small', section.title), line('p', excerpt(section.text, words[0])))
    return link
  }))
  if (words.length > 0 && sections.length === 0) {
    found.append(line('p', 'No section contains all of these words.'))
  }
  found.hidden = words.length === 0
}

input.addEventListener('input', show)
found.addEventListener('click', () => { found.hidden = true })
addEventListener('keydown', (event) => {
  if (event.key === '/' && document.activeElement !== input) {
    event.preventDefault()
    input.focus()
  } else if (event.key === 'Escape') {
    found.hidden = true
  } else if (event.key === 'Enter' && document.activeElement === input) {
    found.querySelector('a')?.click()
  }
})

// On a narrow screen each cell stands on its own, with the name of its column.
for (const table of document.querySelectorAll('main table')) {
  const names = [...table.querySelectorAll('th')].map(one => one.textContent)
  for (const row of table.querySelectorAll('tbody tr')) [...row.cells].forEach((cell, i) => { cell.dataset.name = names[i] })
}
