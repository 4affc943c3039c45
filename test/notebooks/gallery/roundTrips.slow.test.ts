/**
 * Counterexamples of the gallery are exported and read again as logs. Each log must be the same run of the same
 * protocol.
 */
import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseNotebook } from '../../../notebooks/format/index.js'
import { tracesOfReport } from '../../../server/common/editor/outputTraces.js'
import { written } from '../../../server/common/exchange/formats.js'
import type { CellOutput } from '../../../server/common/report/output.js'
import type { CheckReport } from '../../../server/common/report/report.js'
import type { Trace } from '../../../server/common/report/trace/trace.js'
import { NotebookSession } from '../../../server/runtime/execution/session.js'
import { explains } from '../../../server/tools/replay/claims.js'
import { kernelPath } from '../../bundles.js'
import { longTest, test } from '../../effort.js'

const root = fileURLToPath(new URL('../../../../', import.meta.url))
const formats = ['jsonl', 'shiviz', 'itf', 'otlp'] as const
const around = { viewer: () => '', charts: {}, text: () => '', picture: () => '' }

/** Protocols with losses, timers, crashes, ticks and clocks, and one whose node replies too early. */
const protocols = {
  'two-generals': ['takingTurns(3)'],
  'leases-and-clocks': [
    'lease',
    'lease.with({ timing: synchronous({ delta: 10, drift: 0.25, tick: 2 }) })',
    'dated(30)',
  ],
  'primary-backup': ['ticketFirst'],
}

/** Steps of a trace without the parts that some formats do not contain. */
const shape = ({ steps }: Trace) => steps.map(({ action, nodes }) => [action.type, nodes])

for (const [name, expressions] of Object.entries(protocols)) {
  const declare = name === 'two-generals' ? test : longTest
  declare(`${name}: every counterexample is the same run again, in every format that is read`, async () => {
    const folder = mkdtempSync(join(tmpdir(), 'round-trips-'))
    const file = join(root, 'notebooks/gallery', `${name}.protocol.md`)
    const cells = parseNotebook(readFileSync(file, 'utf8'))
      .cells.filter(({ kind }) => kind === 'code')
      .map(({ text }, index) => ({ id: `${index}`, text }))
    const outputs = new Map<string, CellOutput>()
    const quiet = { started() {}, progress() {}, ended() {}, status() {}, stale() {} }
    const session = new NotebookSession(
      {
        kernelPath,
        notebook: file,
        folder: join(root, 'notebooks/gallery'),
        memoryLimitBytes: 2 ** 30,
        trusted: () => true,
      },
      { ...quiet, output: (cell, output) => outputs.set(cell, output) },
    )
    const reportsOf = async (added: readonly string[]): Promise<CheckReport[]> => {
      const asked = added.map((text, index) => ({ id: `added ${index} ${text}`, text }))
      await session.run(
        [...cells, ...asked],
        asked.map(({ id }) => id),
      )
      return asked.map(({ id }) => {
        const output = outputs.get(id)
        assert.ok(output?.type === 'check', JSON.stringify(output))
        return output.report
      })
    }
    try {
      const checked = await reportsOf(
        expressions.map(
          (protocol, index) =>
            `import { check as check${index} } from 'protocol-notebook'\nawait check${index}(${protocol})`,
        ),
      )
      const traces = checked.flatMap((report, index) =>
        tracesOfReport(report).flatMap((found) => formats.map((format) => ({ ...found, format, at: index }))),
      )
      assert.ok(traces.length >= expressions.length * formats.length)
      const again = await reportsOf(
        traces.map(({ report, property, trace, format, at }, index) => {
          const log = join(folder, `${index}.${format}`)
          writeFileSync(log, written({ report, property, trace }, format, around))
          const imports = `import { conforms as conforms${index}, openLog as open${index} } from 'protocol-notebook'`
          const opened = `await open${index}(${JSON.stringify(log)})`
          return `${imports}\nawait conforms${index}(${expressions[at]}, ${opened}, { hidden: [] })`
        }),
      )
      for (const [index, { properties }] of again.entries()) {
        const { verdict, text, trace } = properties[explains]!
        assert.equal(verdict, 'holds', `${traces[index]!.format}: ${text}`)
        assert.deepEqual(shape(trace!), shape(traces[index]!.trace), traces[index]!.format)
      }
    } finally {
      session.dispose()
      rmSync(folder, { recursive: true, force: true })
    }
  })
}
