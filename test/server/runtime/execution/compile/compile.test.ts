import assert from 'node:assert/strict'
import { test } from 'node:test'
import { compileCell } from '../../../../../server/runtime/execution/compile/compile.js'
import { analyseCells } from '../../../../../server/runtime/language/cells.js'

test('a comment above an imported name does not hide it from other cells', async () => {
  const text = "import {\n  // the first\n  first,\n  /* the second */ second,\n} from 'some-package'"
  const [cell] = analyseCells([{ id: 'cell', text }])
  const exports: Record<string, unknown> = {}
  const body = `return (async () => {${compileCell(cell).code}\n})()`
  await new Function('exports', '__load', '__require', body)(exports, String, () => ({ first: 1, second: 2 }))
  assert.deepEqual([exports.first, exports.second], [1, 2])
})
