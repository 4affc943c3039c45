import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { printableJson } from '../../../../server/common/util/printable.js'
import { Terminal } from '../../../../server/frontends/terminal/terminal.js'
import { effort, scaledTest } from '../../../effort.js'

const unit = fc.constantFrom(':', '::', 'error::', '#', '##', 'vso', '[', ' ', '\n', '\r', '\x1b[2J', '\x9b', '\u202e')
const obeyed = /^\s*::error|##(?:vso)?\[|[^\P{Cc}\n]|\u202e/mu

scaledTest("a user's text commands no terminal and no CI service, however it is cut into pieces", async () => {
  await fc.assert(
    fc.property(fc.array(fc.string({ unit, maxLength: 4 })), (pieces) => {
      const printed = { out: '', errors: '' }
      const to = (stream: keyof typeof printed) => ({ write: (text: string) => (printed[stream] += text) })
      const terminal = new Terminal(to('out'), to('errors'), false)
      const whole = pieces.join('')
      for (const text of pieces) terminal.output('a.md:1', { type: 'stream', stream: 'stdout', text })
      terminal.error({ file: whole, name: whole, message: whole }, [whole])
      terminal.running(whole, 1)
      for (const text of [printed.out, printed.errors, printableJson(whole)]) assert.doesNotMatch(text, obeyed)
      assert.equal(JSON.parse(printableJson(whole)), whole)
    }),
    { seed: 1, numRuns: effort(2000, 100_000) },
  )
})
