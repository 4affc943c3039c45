import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { tracesOfReport } from '../../../../server/common/editor/outputTraces.js'
import { regressionCell } from '../../../../server/common/exchange/regression.js'
import type { CheckReport } from '../../../../server/common/report/report.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { toJson } from '../../../../server/common/util/json.js'
import { literal } from '../../../../server/common/wording/expressions.js'
import { taken } from '../../../../server/tools/replay/claims.js'
import { replay } from '../../../../server/tools/replay/replayRun.js'
import { checked, request } from './traces.js'

/** Runs the text of a cell. */
function run(cell: string): Promise<CheckReport> {
  const body = cell.replace(/^import .*$/m, '').replace('await replay(', 'return replay(')
  return new Function('replay', 'request', body)(replay, request)
}

test('the regression cell of a trace repeats its steps, and fails if they are a counterexample', async () => {
  for (const { trace, property } of tracesOfReport(await checked())) {
    const cell = regressionCell(trace, 'kept\nforever', 'request', true)
    assert.match(cell, /^\/\/ kept forever\n/)
    assert.match(cell, /^import \{ replay \} from 'protocol-notebook'$/m)
    const report = await run(cell)
    const again = report.properties[taken].trace as Trace
    assert.deepEqual(
      again.steps.map(({ text, nodes }) => ({ text, nodes })),
      trace.steps.map(({ text, nodes }) => ({ text, nodes })),
    )
    assert.equal(report.asExpected, trace.purpose !== 'violation')
    if (trace.purpose === 'violation') assert.equal(report.properties[property].verdict, 'violated')
  }
})

test('a written value is the same when it is read again', async () => {
  const plain = fc.letrec((tie) => ({
    value: fc.oneof(
      { maxDepth: 3 },
      fc.string(),
      fc.integer(),
      fc.double({ noNaN: true, noDefaultInfinity: true }).filter((number) => !Object.is(number, -0)),
      fc.boolean(),
      fc.bigInt(),
      fc.constantFrom(null, undefined),
      fc.array(tie('value'), { maxLength: 3 }),
      fc.array(tie('value'), { maxLength: 3 }).map((values) => new Set(values)),
      fc.dictionary(
        fc.string().filter((key) => key !== '__proto__' && !key.startsWith('$')),
        tie('value'),
        { maxKeys: 3 },
      ),
    ),
  })).value
  await fc.assert(
    fc.property(plain, (value) => {
      const read = new Function(`return (${literal(toJson(value))})`)()
      assert.deepEqual(toJson(read), toJson(value))
    }),
    { seed: 1, numRuns: 300 },
  )
})
