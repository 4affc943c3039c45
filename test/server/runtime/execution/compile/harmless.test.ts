/** Cells that the editor may run while their author types. */
import assert from 'node:assert/strict'
import { tmpdir } from 'node:os'
import { test } from 'node:test'
import { analyseCells } from '../../../../../server/runtime/language/cells.js'
import { harmlessCells } from '../../../../../server/runtime/language/sideEffects/harmless.js'

const cells: readonly (readonly [text: string, isHarmless: boolean])[] = [
  ['const limit = Math.max(1, 2)', true],
  ["import { protocol } from 'protocol-notebook'\nconst made = protocol", true],
  ['declare module "a" { interface Shape { kind: string } }\nconst a = 1', false],
  ['interface Shape { kind: string }\ntype Other = Shape\nconst a = 1', true],
  ['const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms))', true],
  ['class Shape { declare kind: string }', true],
  ["import { rmSync } from 'node:fs'\nrmSync('x')", false],
  ["import fs = require('node:fs')\nfs.rmSync('x')", false],
  ["import type fs = require('node:fs')\nconst a = 1", true],
  ['declare const process: { exit(): void }\nprocess.exit()', false],
  ['declare function fetch(address: string): void\nfetch("x")', false],
  ['declare namespace globalThis { const process: { exit(): void } }\nglobalThis.process.exit()', false],
  ['{ declare const process: { exit(): void }\nprocess.exit() }', false],
]

for (const [text, isHarmless] of cells) {
  test(`${isHarmless ? 'only computes' : 'may do more'}: ${text.replaceAll('\n', '; ')}`, () => {
    const found = harmlessCells(analyseCells([{ id: 'cell', text }]), tmpdir())
    assert.equal(found.has('cell'), isHarmless)
  })
}
