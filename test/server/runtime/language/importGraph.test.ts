import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { findImport } from '../../../../server/runtime/language/project/findImport.js'
import { outerImportsOf } from '../../../../server/runtime/language/project/importGraph.js'

test('imports are followed through aliases, and what decides their meaning is named', (context) => {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'protocol-notebook-')))
  context.after(() => rmSync(folder, { recursive: true }))
  mkdirSync(join(folder, 'src'))
  const texts = {
    'tsconfig.json': '{ "extends": "./base.json" }',
    'base.json': '{ "compilerOptions": { "paths": { "@/*": ["./src/*"] } } }',
    'a.protocol.md': "```ts protocol\nimport { door } from '@/door'\n```\n",
    'src/door.tsx': "import words from '@/words.txt?raw'\nimport 'zod'",
    'src/words.txt': "import './no-code'",
  }
  for (const [name, text] of Object.entries(texts)) writeFileSync(join(folder, name), text)
  const notebook = join(folder, 'a.protocol.md')
  assert.deepEqual(
    outerImportsOf(notebook).map(([specifier, { kind }]) => [specifier, kind]),
    [['zod', 'package']],
  )
  const consulted = new Set<string>()
  findImport('@/door', notebook, consulted)
  for (const name of ['tsconfig.json', 'base.json', 'src/door.ts']) assert.ok(consulted.has(join(folder, name)), name)
})
