/** A running check shows a counterexample as soon as the gate has confirmed it, before shortening and explaining it. */
import assert from 'node:assert/strict'
import { assign } from 'xstate'
import { type Machines, type Protocol, protocol, synchronous } from '../../../../protocols/model/index.js'
import type { CheckProgress, CheckReport, PropertyReport } from '../../../../server/common/report/report.js'
import { workDone } from '../../../../server/common/util/workDone.js'
import { thresholds } from '../../../../server/engine/checker/attempts/thresholds.js'
import { type CheckOptions, checkWith } from '../../../../server/engine/checker/check.js'
import { Terminal } from '../../../../server/frontends/terminal/terminal.js'
import { withoutEarlyVerdicts } from '../../../../server/runtime/execution/exerciseRun.js'
import { longTest, test } from '../../../effort.js'
import { risingEpochs } from '../../../models/risingEpochs.js'
import { assertReplays } from '../../../oracles/laws/counterexamples.js'
import { type Claim, type Config, hears, isIn, node, recorder, sender, type Trap } from '../../../trap.js'

const modelOf = (model: Trap, claim: Claim): Protocol =>
  protocol<Machines, string>({ name: 'Model', ...model, properties: (kinds) => ({ goal: claim(kinds as never) }) })

/** @param onShown is called with each progress report that has a provisional counterexample */
async function followed(
  model: Protocol,
  options: CheckOptions,
  onShown?: (now: CheckProgress) => void,
  provisionalSeconds = 0,
) {
  const shown: Record<string, PropertyReport> = {}
  const progress = (now: CheckProgress) => {
    Object.assign(shown, now.provisional)
    if (now.provisional) onShown?.(now)
  }
  const helpers = { thresholds: { ...thresholds, provisionalSeconds } }
  return { shown, report: await checkWith(helpers, model, { threads: 1, ...options, progress }) }
}

const withoutTimes = (report: CheckReport): string =>
  JSON.stringify(report, (key, value) => (['seconds', 'estimate', 'large'].includes(key) ? undefined : value))

/** Asserts that the runs claim only what is known, and that showing them changes no report. @returns the runs */
async function assertProvisional(model: Protocol, options: CheckOptions): Promise<PropertyReport[]> {
  const { rejectedRuns } = workDone
  const { shown, report } = await followed(model, options)
  assert.equal(workDone.rejectedRuns, rejectedRuns)
  assert.equal(withoutTimes(report), withoutTimes(await checkWith({}, model, { threads: 1, ...options })))
  for (const [name, { text, trace }] of Object.entries(shown)) {
    const { shortest, least, cone, blame, reason, explanation, conditions, rules, stall } = trace!
    assert.deepEqual([shortest, least, cone, blame, reason, explanation, conditions, rules, stall].filter(Boolean), [])
    assert.doesNotMatch(text, /shorter/)
    assert.equal(report.properties[name].verdict, 'violated')
  }
  return Object.values(shown)
}

const worker = (after: Config['after']) =>
  node({ context: { tries: 0 }, initial: 'working', states: { working: { after }, done: {} } } as Config)
const again = { target: 'working', reenter: true }
const retry = { ...again, actions: assign({ tries: ({ context }) => context.tries + 1 }) }
const finishes: Claim = ({ eventually }) => eventually(isIn('done'))
const talk = { nodes: { a: sender('x', 'y'), b: recorder() } }
const overtaken = modelOf(talk, ({ always }) => always((state) => !hears('yx')(state)))

const cases: Record<string, readonly [Protocol, CheckOptions?]> = {
  'a state': [overtaken],
  'a step': [modelOf(talk, ({ step }) => step((_, after) => !hears('yx')(after)))],
  'a deadlock': [modelOf(talk, ({ noDeadlock }) => noDeadlock())],
  'a loop': [modelOf({ nodes: { a: worker({ 10: again }) } }, finishes)],
  'a dead end': [modelOf({ nodes: { a: worker({}) } }, finishes)],
  'a run with a crash': [
    modelOf({ ...talk, faults: { crash: { max: 1, nodes: ['a'] } } }, ({ always }) =>
      always((state) => !hears('xx')(state)),
    ),
  ],
  'a timed run': [overtaken.with({ timing: synchronous({ delta: 20, tick: 10 }) })],
  'a run after `from`': [overtaken, { from: [{ deliver: 'y', from: 'a1', to: 'b1' }] }],
  'a random run': [risingEpochs(8, Number.POSITIVE_INFINITY, 20), { only: ['near'] }],
  'a loop that raises a counter': [modelOf({ nodes: { a: worker({ 10: retry }) } }, finishes), { order: 'hunt' }],
}

for (const [what, [model, options = {}]] of Object.entries(cases))
  test(`${what} is shown as it was found, and the report stays the same`, async () => {
    const [{ trace }] = await assertProvisional(model, options)
    await assertReplays(trace!, model)
  })

longTest('a loop is not shown while the full search may refute it', async () => {
  const isLast = (tries: number) => tries * 1000 === 25_000_000
  const a = worker({
    10: [{ guard: ({ context }) => isLast(context.tries), target: 'done' }, retry],
  } as Config['after'])
  const { shown, report } = await followed(modelOf({ nodes: { a } }, finishes), {})
  assert.deepEqual([shown, report.verdict], [{}, 'holds'])
})

test('a check that ends within a blink shows only its report, and does no more work', async () => {
  const before = workDone.models
  await checkWith({}, overtaken, { threads: 1 })
  const between = workDone.models
  const { shown } = await followed(overtaken, {}, undefined, 1e6)
  assert.deepEqual([shown, workDone.models - between], [{}, between - before])
})

test('an interruption at that moment keeps the counterexample', async () => {
  for (const [model, options] of [cases['a state'], cases['a loop'], cases['a random run']]) {
    const stop = new AbortController()
    const { report } = await followed(model, { ...options, signal: stop.signal }, () => stop.abort())
    const [{ verdict, trace, isProvisional }] = Object.values(report.properties)
    assert.deepEqual([stop.signal.aborted, verdict, isProvisional], [true, 'violated', undefined])
    await assertReplays(trace!, model)
  }
})

test('a screen shows the run with the progress, and a log only if no report follows', async () => {
  let progress!: CheckProgress
  const { report } = await followed(overtaken, {}, (now) => (progress = now))
  const printed = (screen: { isTTY: boolean; rows?: number }, end: (terminal: Terminal) => void = () => {}) => {
    const written = { out: '', errors: '' }
    const outputTo = (name: keyof typeof written) => ({ ...screen, write: (text: string) => (written[name] += text) })
    const terminal = new Terminal(outputTo('out'), outputTo('errors'), false)
    terminal.earlyVerdicts('a.md:1', progress)
    terminal.progress(progress)
    end(terminal)
    return written
  }
  const finish = (terminal: Terminal) => {
    terminal.output('a.md:1', { type: 'check', report, text: '' })
    terminal.cellEnded()
  }
  const heading = /✗ “goal” is violated.* not yet shortened or explained/
  const running = printed({ isTTY: true })
  assert.match(running.errors, heading)
  assert.equal(running.out, '')
  const [ended, log] = [printed({ isTTY: true }, finish), printed({ isTTY: false }, finish)]
  assert.deepEqual([ended.out, log.errors], [log.out, ''])
  assert.doesNotMatch(log.out, /not yet|printed above/)
  assert.equal(ended.errors.split('\x1b[A').length, running.errors.split('\n').length, 'every line is erased')
  assert.match(printed({ isTTY: true, rows: 5 }).errors, /^.*violated.*\n⋮\n.*\n.*$/s)
  assert.ok(printed({ isTTY: true, rows: 5 }).errors.split('\n').length < 5)
  assert.match(printed({ isTTY: false }, (terminal) => terminal.cellEnded()).out, heading)
  assert.ok(!('provisional' in withoutEarlyVerdicts(progress)))
})
