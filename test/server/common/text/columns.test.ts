/** Some characters take two columns in a terminal. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { cellsOf, columnsOf, cut, tableLines, toLeft, toRight } from '../../../../server/common/text/columns.js'

test('columns of a text', () => {
  assert.equal(columnsOf('client'), 6)
  assert.equal(columnsOf('고객1'), 5)
  assert.equal(columnsOf('e\u0301'), 1)
  assert.equal(columnsOf('a\nb\u202e'), 'a␊b<U+202E>'.length)
  assert.deepEqual(cellsOf('a고'), ['a', '고', ''])
  for (const text of ['plain', '요청 abc', '👩‍🚀 x', 'ｘ│●▶']) assert.equal(cellsOf(text).length, columnsOf(text), text)
})

test('a cut text has room, and no half of a character', () => {
  assert.equal(cut('요청과 재시도', 20), '요청과 재시도')
  for (let width = 1; width < 13; width++) {
    const columns = columnsOf(cut('요청과 재시도', width))
    assert.ok(columns === width || columns === width - 1, String(width))
  }
})

test('columns of a table are aligned', () => {
  assert.equal(toLeft('답', 4), '답  ')
  assert.equal(toRight('답', 4), '  답')
  const lines = tableLines([
    ['', '왕복'],
    ['서버', '1'],
    ['web', '22'],
  ])
  assert.deepEqual(lines, ['        왕복', '  서버     1', '  web     22'])
})
