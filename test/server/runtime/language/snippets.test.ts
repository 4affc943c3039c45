import assert from 'node:assert/strict'
import { test } from 'node:test'
import ts from 'typescript'
import { offsetAt } from '../../../../server/runtime/language/answers/places.js'
import { analyseCells, parseCell } from '../../../../server/runtime/language/cells.js'
import { snippetsAt } from '../../../../server/runtime/language/snippetOffers.js'
import { snippets } from '../../../../server/runtime/language/snippets.js'

/** Text that a snippet inserts, with its default values. */
const inserted = (body: string): string =>
  body
    .replace(/\$\{(\d+)\/[^}]*\}[^}]*\}/g, 'Server')
    .replace(/\$\{\d+\|([^,|]*)[^}]*\}/g, '$1')
    .replace(/\$\{\d+:([^}]*)\}/g, '$1')
    .replace(/\$\d+/g, '')

/** Offers at `‸` in the last cell, each with the cell's text after its other changes. */
function offered(...marked: string[]): Map<string, string> {
  const cell = analyseCells(marked.map((text, at) => ({ id: `${at}`, text: text.replace('‸', '') }))).at(-1)!
  const file = ts.createSourceFile('cell.ts', cell.text, ts.ScriptTarget.ESNext, true)
  return new Map(
    snippetsAt(cell, file, marked.at(-1)!.indexOf('‸')).map(({ label, additionalTextEdits = [] }) => [
      label,
      additionalTextEdits
        .map(({ range, newText }) => ({ at: offsetAt(cell.text, range.start), newText }))
        .sort((a, b) => b.at - a.at)
        .reduce((text, { at, newText }) => text.slice(0, at) + newText + text.slice(at), cell.text),
    ]),
  )
}

test('every snippet is TypeScript without mistakes of syntax', () => {
  assert.equal(new Set(snippets.map(({ prefix }) => prefix)).size, snippets.length)
  for (const { prefix, form, body } of snippets) {
    const text = inserted(body)
    assert.deepEqual(parseCell({ id: prefix, text: form === 'member' ? `({ ${text} })` : text }).syntax, [], text)
  }
})

test('a snippet imports every name that it uses', () => {
  const imports = offered('‸')
  for (const { prefix, body } of snippets.filter(({ form }) => form !== 'member')) {
    const { references } = parseCell({ id: prefix, text: imports.get(prefix) + inserted(body) })
    const free = references.map(({ name }) => name).filter((name) => !['model', 'server', 'db'].includes(name))
    assert.deepEqual(free, [], prefix)
  }
})

test('an import grows, and a name of an earlier cell is not imported again', () => {
  const before = "import { send } from 'protocol-notebook'\n"
  assert.equal(offered(`${before}[rep‸]`).get('reply'), "import { send, reply } from 'protocol-notebook'\n[rep]")
  assert.equal(offered(before, '[se‸]').get('send'), '[se]')
})

test('a property takes its kind from the argument of properties', () => {
  const within = (kinds: string) => `protocol({ properties: (${kinds}) => ({ lea‸ }) })`
  assert.equal(offered(within('{ always }')).get('leadsTo'), within('{ always, leadsTo }').replace('‸', ''))
  assert.equal(offered(within('')).get('leadsTo'), within('{ leadsTo }').replace('‸', ''))
})

test('snippets are offered only where they fit', () => {
  for (const text of ['a.se‸', "'se‸'", '// se‸', 'const se‸ = 1', 'let a: se‸'])
    assert.equal(offered(text).size, 0, text)
  assert.deepEqual([...offered('const a = { actions: ‸ }').keys()], ['send', 'broadcast', 'reply', 'assign'])
})
