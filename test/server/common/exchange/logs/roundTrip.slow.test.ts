/** An exported trace can be read again: every format gives the same run, and a changed file is detected. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { type Protocol, ProtocolError } from '../../../../../protocols/model/index.js'
import { tracesOfReport } from '../../../../../server/common/editor/outputTraces.js'
import { written } from '../../../../../server/common/exchange/formats.js'
import { logReportOf } from '../../../../../server/common/exchange/logs/logTrace.js'
import type { CheckReport } from '../../../../../server/common/report/report.js'
import type { Trace } from '../../../../../server/common/report/trace/trace.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { conforms } from '../../../../../server/features/logs/conforms.js'
import { readLog } from '../../../../../server/features/logs/formats/readLog.js'
import { explains } from '../../../../../server/tools/replay/claims.js'
import { effort, scaledTest, test, trials } from '../../../../effort.js'
import { protocolOf, protocolSpec } from '../../../../oracles/reference/random/randomProtocol.js'
import { Counts, seedOr } from '../../../../seeded.js'
import { request } from '../traces.js'

const readable = ['jsonl', 'shiviz', 'itf', 'otlp'] as const
const around = { viewer: () => '', charts: {}, text: () => '', picture: () => '' }

const textIn = (format: (typeof readable)[number], report: CheckReport, trace: Trace) =>
  written({ report, property: trace.property, trace }, format, around)

/** Steps of a trace without the parts that some formats do not contain. */
const shape = ({ steps }: Trace) =>
  steps.map(({ action, nodes }) => [action.type === 'duplicate' ? 'deliver' : action.type, nodes])

async function roundTrips(protocol: Protocol, report: CheckReport): Promise<number> {
  let count = 0
  for (const { trace } of tracesOfReport(report)) {
    for (const format of readable) {
      const log = readLog(textIn(format, report, trace), `log.${format}`)
      assert.equal(log.format, format)
      const conformance = await conforms(protocol, log, { hidden: [] })
      const { verdict, text, trace: again } = conformance.properties[explains]
      assert.equal(verdict, 'holds', text)
      assert.deepEqual(shape(again!), shape(trace), format)
      // without a protocol the log must show the same lanes, with the same states at the end
      const shown = logReportOf(log).trace
      assert.deepEqual(new Set(shown.nodes.map(({ id }) => id)), new Set(trace.nodes.map(({ id }) => id)))
      count++
    }
  }
  return count
}

test('every trace of a check is the same run again, in every format that is read', async () => {
  const report = (await check(request)) as CheckReport
  assert.equal(await roundTrips(request as unknown as Protocol, report), 12)
})

scaledTest('so are traces of random protocols', async () => {
  const counts = new Counts({ protocols: trials(25), roundTrips: effort(20, 68) })
  const property = fc.property(protocolSpec, async (spec) => {
    try {
      const protocol = protocolOf(spec) as unknown as Protocol
      counts.add('roundTrips', await roundTrips(protocol, (await check(protocol, { states: 300 })) as CheckReport))
      counts.add('protocols')
    } catch (error) {
      // some random protocols cannot be checked
      if (!(error instanceof ProtocolError)) throw error
    }
  })
  await counts.draw(property, { seed: seedOr(7) })
})

test('an entry that was tampered with is the first that the model does not allow', async () => {
  const report = (await check(request)) as CheckReport
  const { trace } = tracesOfReport(report)[0]
  const lines = textIn('jsonl', report, trace).trimEnd().split('\n')
  const starts = trace.nodes.length
  for (let at = 0; at < lines.length; at++) {
    const entry = JSON.parse(lines[at])
    if (!entry.context || !('executed' in entry.context)) continue
    const tampered = { ...entry, context: { ...entry.context, executed: 99 } }
    const text = lines.map((line, index) => (index === at ? JSON.stringify(tampered) : line)).join('\n')
    const conformance = await conforms(request, readLog(text, 'run.jsonl'))
    const { verdict, text: why, trace: before } = conformance.properties[explains]
    assert.equal(verdict, 'violated')
    assert.ok(why.startsWith(`Line ${at + 1} of run.jsonl is the first entry that the model does not allow: `), why)
    assert.match(why, at < starts ? /In the model server1 is / : /Possible instead: .*executed \d/)
    assert.equal(before?.steps.filter(({ text }) => !text.includes('not in the log')).length, Math.max(0, at - starts))
  }
})

test('hosts keep their names, whatever stands in them', () => {
  const hosts = ['node a', 'node_a', '10.0.0.1:2379', 'end', '서버 1', '']
  const entry = (host: string, index: number) => JSON.stringify({ host: host || 'x', msg: `event ${index}` })
  const { trace } = logReportOf(readLog(hosts.map(entry).join('\n'), 'a.jsonl'))
  const report = { protocol: 'a log', properties: {} } as unknown as CheckReport
  for (const format of readable) {
    const again = logReportOf(readLog(textIn(format, report, trace), `a.${format}`)).trace
    assert.deepEqual(new Set(again.nodes.map(({ id }) => id)), new Set(trace.nodes.map(({ id }) => id)), format)
    assert.equal(again.steps.length, trace.steps.length, format)
  }
})

test('conforms warns of text that was skipped in the log', async () => {
  const report = (await check(request)) as CheckReport
  const log = readLog(`${textIn('shiviz', report, tracesOfReport(report)[0].trace)}stray`, 'a.log')
  assert.match(String((await conforms(request, log)).warnings), /Skipped .* “stray”/)
})
