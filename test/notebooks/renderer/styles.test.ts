import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { globSync } from 'glob'

/** The classes that a style sheet styles wherever they occur, as in `.pn-rule` or `.pn .pn-rule:empty`. */
function unscopedClasses(file: string) {
  const sheet = readFileSync(file, 'utf8').replace(/@media \(forced-colors: active\) \{.*?\n\}/gs, '')
  const selectors = sheet.matchAll(/(?<=^|[{},`])\s*(?:\.pn )?\.(pn-[\w-]+)(?::[\w-]+)?\s*(?=[{,])/gm)
  return new Set([...selectors].map(([, name]) => name))
}

test('no two style sheets define the same class, since they all apply to one page', () => {
  const files = globSync('notebooks/renderer/**/{style,*Style}.ts')
  const definitions = files.flatMap((file) => [...unscopedClasses(file)].map((name) => ({ name, file })))
  assert.ok(definitions.length > 100)
  const clashes = definitions.filter(({ name, file }) =>
    definitions.some((other) => other.name === name && other.file !== file),
  )
  assert.deepEqual(clashes, [])
})
