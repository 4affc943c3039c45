import assert from 'node:assert/strict'
import { test } from 'node:test'
import { fileAddress } from '../../../../../server/common/editor/fileAddress.js'
import { cellErrorOf, registerScript } from '../../../../../server/runtime/execution/kernel/stacks.js'

test('frames of a stack are in the files that they name, whatever these are called', () => {
  const paths = ['/project/@acme/C++ (copy 2)/lamp.ts', 'C:\\project\\R&D (new)\\lamp.ts', '\\\\server\\share\\lamp.ts']
  for (const path of paths) {
    registerScript(
      path,
      {
        code: '',
        map: '{"version":3,"sources":[],"names":[],"mappings":""}',
        prefix: 0,
        requires: [],
        nestedRequires: [],
      },
      fileAddress(path),
      path,
    )
    const error = new Error('no')
    error.stack = `Error: no\n    at async Lamp.press (${path}:3:5)\n    at ${path}:9:1\n    at node:internal/timers:5:1`
    const uri = fileAddress(path)
    assert.deepEqual(cellErrorOf(error).frames, [
      { name: 'Lamp.press', position: { uri, line: 2, column: 4 } },
      { name: '', position: { uri, line: 8, column: 0 } },
    ])
  }
})
