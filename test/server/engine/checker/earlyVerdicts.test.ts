/** A running check reports the verdicts that are final, and a terminal prints each once. */
import assert from 'node:assert/strict'
import { type Protocol, synchronous } from '../../../../protocols/model/index.js'
import type { CheckProgress, CheckReport, PropertyReport } from '../../../../server/common/report/report.js'
import type { Attempt } from '../../../../server/engine/checker/attempts/attempt.js'
import { isAbsenceFinal } from '../../../../server/engine/checker/attempts/finality.js'
import { thresholds } from '../../../../server/engine/checker/attempts/thresholds.js'
import { checkWith } from '../../../../server/engine/checker/check.js'
import { prepared } from '../../../../server/engine/search/index.js'
import { Terminal } from '../../../../server/frontends/terminal/terminal.js'
import { test } from '../../../effort.js'
import { risingEpochs } from '../../../models/risingEpochs.js'

const atOnce = { thresholds: { ...thresholds, earlySeconds: 0, portion: 1000 } }

/** Interrupts an endless check once its progress has a counterexample and a witness. */
async function interrupted(): Promise<{ shown: CheckProgress; report: CheckReport }> {
  const stop = new AbortController()
  let shown: CheckProgress | undefined
  const report = await checkWith(atOnce, risingEpochs(4), {
    only: ['natural', 'low', 'far'],
    expect: { low: 'violated' },
    threads: 1,
    signal: stop.signal,
    progress(now) {
      if (!now.verdicts?.low?.trace || !now.verdicts.far) return
      shown ??= now
      stop.abort()
    },
  })
  return { shown: shown!, report }
}

test('progress has the counterexample of the report, and nothing about an open property', async () => {
  const { shown, report } = await interrupted()
  const { low, far, ...others } = shown.verdicts!
  assert.deepEqual(low, report.properties.low)
  assert.deepEqual([far.verdict, others, report.properties.natural.verdict], ['holds', {}, 'unknown'])
})

test('a terminal prints the latest report of a check whose kernel has not stopped in time', async () => {
  const { report } = await interrupted()
  let written = ''
  const output = { isTTY: false, write: (text: string) => (written += text) }
  const terminal = new Terminal(output, output, false)
  terminal.reportSoFar('a.md:1', report)
  terminal.cellEnded()
  assert.match(written, /^a\.md:1: the check has ended without a report\. Until then:\n.*“natural”/s)
  terminal.reportSoFar('a.md:1', report)
  terminal.output('a.md:1', { type: 'check', report, text: '' })
  written = ''
  terminal.cellEnded()
  assert.equal(written, '')
})

test('a terminal and a log print each verdict and each trace once, and no check mark', async () => {
  const { shown, report } = await interrupted()
  const { trace: _, ...untraced } = shown.verdicts!.low
  for (const [isTTY, verbose] of [
    [true, false],
    [false, false],
    [false, true],
  ]) {
    let written = ''
    const output = { isTTY, write: (text: string) => (written += text) }
    const terminal = new Terminal(output, output, false, verbose)
    const printed = (print: () => void) => {
      written = ''
      print()
      return written
    }
    const early = (progress: CheckProgress) => printed(() => terminal.earlyVerdicts('a.md:1', progress))
    const whole = () => printed(() => terminal.output('a.md:1', { type: 'check', report, text: '' }))
    const alone = whole()
    assert.match(early({ ...shown, verdicts: { low: untraced } }), /✗ “low” is violated.* the counterexample follows/)
    const traced = early(shown)
    assert.match(traced, /epoch:? 1 → 2/)
    assert.match(traced, /^“far” holds/m)
    assert.doesNotMatch(traced, /✓/)
    assert.equal(early(shown), '')
    assert.match(whole(), /The counterexample of “low” is printed above\./)
    assert.equal(whole(), alone, 'another check of the protocol has printed nothing')
  }
})

test('a `holds` is not final if another search may take it back', () => {
  const holds: PropertyReport = { kind: 'always', verdict: 'holds', text: '', asExpected: true }
  const declared = risingEpochs(2)
  const isFinal = (protocol: Protocol, found = holds) => isAbsenceFinal({ protocol, declared } as Attempt, found)
  assert.ok(isFinal(declared))
  assert.ok(!isFinal(declared.with({ within: () => true })))
  assert.ok(!isFinal(declared.with({ timing: synchronous({ delta: 1 }) })))
  assert.ok(!isFinal(prepared(declared, declared, ['manyIds'])))
  assert.ok(!isFinal(prepared(declared, declared, ['error'])))
  assert.ok(!isFinal(declared, { ...holds, kind: 'quiescent' }))
})
