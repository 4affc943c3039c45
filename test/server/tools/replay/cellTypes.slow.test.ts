import assert from 'node:assert/strict'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { steady, synchronous, workload } from '../../../../protocols/model/index.js'
import { tracesOfReport } from '../../../../server/common/editor/outputTraces.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { toJson } from '../../../../server/common/util/json.js'
import { sourceOf } from '../../../../server/common/wording/expressions.js'
import { regressionText } from '../../../../server/runtime/language/keptRun.js'
import { TypeService } from '../../../../server/runtime/language/types/typeServiceThread.js'
import { simulate } from '../../../../server/tools/simulator/index.js'
import { typeService } from '../../../bundles.js'
import { oddValue, oddValues } from '../../../oracles/laws/random/oddValues.js'
import { seedOr } from '../../../seeded.js'
import { type Bug, ledger, scenarios } from './ledger.js'

/** The names and types of {@link ledger}. */
const declaration = `import { protocol, simulate } from 'protocol-notebook'
import { setup } from 'xstate'
const machine = setup({ types: { events: {} as { type: 'put' | 'store'; value: number } } }).createMachine({})
const model = protocol({
  name: 'Ledger',
  nodes: { client: { machine }, server: { machine } },
  properties: ({ always }) => ({ sound: always(({ server }) => server[0].up) }),
})`

const call = { text: "await simulate(model, { seed: 2, expect: { sound: 'violated' } })", report: 0, reports: 1 }

const cellOf = (trace: Trace) => regressionText({ trace, name: 'A bug', protocol: 'model', imports: true, call })

async function writtenCells(): Promise<string[]> {
  const traces: Trace[] = []
  const add = async (...given: Parameters<typeof simulate>) =>
    traces.push(...tracesOfReport(await simulate(...given)).map(({ trace }) => trace))
  for (const [bug, scenario] of Object.entries(scenarios))
    await add(ledger(bug as Bug), { duration: 1000, ...scenario })
  const event = () => ({ type: 'put', value: oddValues })
  await add(ledger('requests'), { workload: workload.open({ to: 'client1', arrivals: steady(10), event }) })
  const [first] = traces
  const variants: Partial<Trace>[] = [
    { simulated: 'unreplayable' },
    { property: 'no unhandled error' },
    { property: 'no unhandled error', simulated: 'unreplayable' },
    { purpose: 'witness', tick: 5 },
    { variant: toJson({ timing: synchronous({ delta: 5 }), faults: { crash: { max: 1, midStep: true } } }) },
    { initial: { ...first.initial, isOneOfTooMany: true, chosen: { client1: [{ random: 0.5 }] } } },
  ]
  const nested = (await fc.sample(oddValue, { seed: seedOr(1), numRuns: 300 })).map((value) => ({
    ...first.steps[0],
    eventSource: sourceOf({ type: 'put', value }),
  }))
  return [...traces, ...[...variants, { steps: nested }].map((changes) => ({ ...first, ...changes }))].map(cellOf)
}

test('a regression cell has no type error', async (context) => {
  const folder = await mkdtemp(join(tmpdir(), 'protocol-notebook-'))
  const types = new TypeService({ ...typeService, failed: assert.fail })
  context.after(async () => {
    await types.dispose()
    await rm(folder, { recursive: true })
  })
  const path = join(folder, 'regression.protocol.md')
  const problemsOf = async (text: string) => {
    const cells = [declaration, text].map((text, index) => ({ id: String(index), text }))
    types.update({ uri: path, path, cells })
    return (await types.diagnostics(path, '1'))?.map(({ message }) => message)
  }
  const cells = await writtenCells()
  for (const cell of cells) assert.deepEqual(await problemsOf(cell), [], cell)
  assert.equal((await problemsOf(cells[0].replace("'sound'", "'silent'")))?.length, 1)
})
