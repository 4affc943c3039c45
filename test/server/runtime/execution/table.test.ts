import assert from 'node:assert/strict'
import { test } from 'node:test'
import { cellText } from '../../../../server/common/wording/notation.js'
import { valueOutputOf } from '../../../../server/runtime/execution/kernel/display.js'

function columnOf(...values: unknown[]): string {
  const records = values.map((value) => ({ value }))
  const { display } = valueOutputOf(records, () => [])
  assert.ok(display?.form === 'table')
  return display.rows.map(([cell]) => cellText(cell!)).join(' | ')
}

test('a table quotes a string that could be taken for another value of its column', () => {
  assert.equal(columnOf(1, '1', '-2.5', 'never'), "1 | '1' | '-2.5' | never")
  assert.equal(columnOf(null, 'null', undefined, 'undefined'), "null | 'null' | undefined | 'undefined'")
  assert.equal(columnOf(true, 'false'), "true | 'false'")
  assert.equal(columnOf([1, 2], ['1', 'a']), "1, 2 | '1', a")
  assert.equal(columnOf('1.50', '2.25', null), '1.50 | 2.25 | null')
})
