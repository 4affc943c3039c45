/** An import leads to the same file after a renaming, and keeps its spelling. */
import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { after, test } from 'node:test'
import { movedSpecifier } from '../../../../server/runtime/language/project/movedSpecifier.js'

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'moved-')))
after(() => rmSync(folder, { recursive: true }))

const notebook = 'a.protocol.md'
const files = 'b.protocol.md order.machine.ts lamp.ts lib/index.ts lib.v2/index.ts schema.sql types.d.ts'
for (const file of [notebook, ...files.split(' ')]) {
  mkdirSync(dirname(join(folder, file)), { recursive: true })
  writeFileSync(join(folder, file), '')
}

for (const [specifier, from, to, expected = specifier] of [
  ['./order.machine', notebook, 'c.protocol.md'],
  ['./order.machine', notebook, 'docs/a.protocol.md', '../order.machine'],
  ['./order.machine', 'order.machine.ts', 'lib/order.machine.ts', './lib/order.machine'],
  ['./order.machine', 'order.machine.ts', 'cart.ts', './cart'],
  ['./order.machine.js', 'order.machine.ts', 'cart.ts', './cart.js'],
  ['./lib.v2', notebook, 'c.protocol.md'],
  ['./lib.v2', 'lib.v2', 'lib.v3', './lib.v3'],
  ['./lib', notebook, 'c.protocol.md'],
  ['./lib', notebook, 'docs/a.protocol.md', '../lib'],
  ['./lib', 'lib/index.ts', 'lib/main.ts', './lib/main'],
  ['./lib', 'lamp.ts', 'lib.ts', './lib/index'],
  ['./lamp.js', 'lamp.ts', 'lamp', './lamp'],
  ['./lamp.js', 'lamp.ts', 'lamp.tsx'],
  ['./lamp.js', 'lamp.ts', 'lamp.mts', './lamp.mts'],
  ['./lamp.ts', 'lamp.ts', '.hidden/lamp.ts', './.hidden/lamp.ts'],
  ['./lamp.js', '.', '../elsewhere'],
  ['./types', 'types.d.ts', 'shapes.d.ts', './shapes'],
  ['./schema.sql?raw', 'schema.sql', 'db/tables.sql', './db/tables.sql?raw'],
  ['./b.protocol.md#server', 'b.protocol.md', 'c.md', './c.md#server'],
  ['./missing.js', notebook, 'docs/a.protocol.md'],
])
  test(`${specifier} is ${expected} once ${from} is ${to}`, () => {
    assert.equal(movedSpecifier(specifier, join(folder, notebook), [[join(folder, from), join(folder, to)]]), expected)
  })
