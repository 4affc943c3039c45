import assert from 'node:assert/strict'
import { test } from 'node:test'
import { unattendedCells } from '../../../../../server/runtime/execution/compile/unattended.js'
import { analyseCells } from '../../../../../server/runtime/language/cells.js'

const unattended = (...texts: string[]) =>
  [...unattendedCells(analyseCells(texts.map((text, index) => ({ id: String(index), text }))))].map(Number)

test('a syntax error holds back its cell, and the cells that need it', () => {
  assert.deepEqual(unattended('const a = (1', 'a + 1', '2'), [2])
})

test('cells that start programs or use files wait for the author', () => {
  const imports = "import { check, drive } from 'protocol-notebook'"
  assert.deepEqual(unattended(imports, 'await check(p)', 'const report = await drive(p)', 'report'), [0, 1])
  assert.deepEqual(unattended("import { drive as go } from 'protocol-notebook'", 'await go(p)'), [])
  assert.deepEqual(unattended("import { rm } from 'node:fs/promises'", "await rm('a')", "import 'node:assert'"), [2])
})
