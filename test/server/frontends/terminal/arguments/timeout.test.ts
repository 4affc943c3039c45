import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseCommandLine } from '../../../../../server/frontends/terminal/arguments/parse.js'

test('only --timeout limits a run, so that no default cuts a check with its own `seconds`', () => {
  const limits = [[], ['--timeout', '5']].map((flags) => {
    const command = parseCommandLine(['run', 'a.protocol.md', ...flags])
    assert.ok(command.type === 'run')
    return command.timeoutSeconds
  })
  assert.deepEqual(limits, [undefined, 5])
})
