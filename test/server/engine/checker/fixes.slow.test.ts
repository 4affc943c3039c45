/** The evidence for a fix whose states have no end. The law `fixes` tries it on random protocols. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine, setup } from 'xstate'
import { type Protocol, protocol, reply, send, synchronous } from '../../../../protocols/model/index.js'
import type { CheckProgress, CheckReport } from '../../../../server/common/report/report.js'
import { textOfReport } from '../../../../server/common/text/index.js'
import { fixLead } from '../../../../server/common/wording/fixes.js'
import { linesOf, unknownSummaries } from '../../../../server/common/wording/unknown/summary.js'
import { thresholds } from '../../../../server/engine/checker/attempts/thresholds.js'
import { differenceBetween } from '../../../../server/engine/checker/attempts/versions.js'
import { type CheckOptions, check, checkWith } from '../../../../server/engine/checker/index.js'
import { fencedLock } from '../../../models/fencedLock.js'
import { withAdvice } from '../../audits/advice/withAdvice.js'

const [faulty, fixed] = [false, true].map((checksToken) => fencedLock(checksToken) as object as Protocol)
const safety = { only: ['safe'], threads: 1 }

async function checkAfter(before: Protocol, after: Protocol, options: CheckOptions = {}): Promise<CheckReport> {
  const { trace } = (await check(before, safety)).properties.safe
  const edited = new Map([['safe', { protocol: before, trace: trace! }]])
  return checkWith({ edited, thresholds: { ...thresholds, earlySeconds: 0 } }, after, { ...safety, ...options })
}

const linesIn = (report: CheckReport): string[] => [
  ...(report.fixes ?? []).map((fix) => `${fixLead(fix, report)} ${fix.text}`),
  ...linesOf(unknownSummaries(report)[0]),
]

test('after an edit, five lines give the old run, a bound that includes it, and both counts of runs', async () => {
  const report = await checkAfter(faulty, fixed, { states: 2000 })
  const [gone, triedBound, runs, cause, next, ...rest] = linesIn(report)
  assert.match(gone, /^The last counterexample is gone: file1 now refuses `write` in step \d+, because /)
  assert.match(triedBound, /^No violation with at most \d+ premature timeouts\. .* counterexample needed 1\.$/)
  assert.match(runs, /^Before your edit, [\d,]+ of [\d,]+ random runs violated it\. Now none of [\d,]+ does\.$/)
  assert.match(cause, /`token`/)
  assert.match(next, /^Check it `\.with\(\{ prematureTimeouts: /)
  assert.deepEqual([rest, report.verdict], [[], 'unknown'])
  const { code } = unknownSummaries(report)[0]
  assert.equal((await check(withAdvice(fixed, code!), safety)).verdict, 'holds')
  assert.equal((await check(withAdvice(faulty, code!), safety)).verdict, 'violated')
})

test('`fixes` gives a notebook the same evidence, with any number of threads', async () => {
  const [one, two] = [1, 2].map((threads) => () => check(fixed, { ...safety, threads, states: 2000, fixes: faulty }))
  const report = await one()
  assert.match(
    linesIn(report).join('\n'),
    /^The counterexample of “A fenced lock” is gone.*\n.*needed 1\.\nWithout the fix, /,
  )
  assert.match(textOfReport('check', report), /is gone: file1 now refuses/)
  assert.deepEqual(linesIn(await two()).slice(0, 3), linesIn(report).slice(0, 3))
})

test('versions with other faults are not compared, and `fixes` is refused where no random runs are taken', async () => {
  const lossy = fixed.with({ network: { loss: { max: 1 } } })
  assert.doesNotMatch(linesIn(await checkAfter(faulty, lossy, { states: 2000 })).join(), /Before your edit|needed/)
  const { warnings } = await check(lossy, { ...safety, states: 200, fixes: faulty })
  assert.match(warnings!.join(), /ignores `fixes`: “A fenced lock” differs in `network`/)
  await assert.rejects(check(fixed, { order: 'depth-first', fixes: faulty }), /Remove it, or `order`/)
  await assert.rejects(check(fixed, { fixes: {} as never }), /fixes.* a protocol/)
})

test('versions are compared only if nothing but their code differs', () => {
  const partIn = (changes: object, base = faulty) => differenceBetween(base, fixed.with(changes as never), 'safe')
  const [role] = Object.keys(fixed.nodes)
  const bounded = (most: number) => ({ within: () => most > 0 })
  const crashing = (losesMessages?: boolean) => ({ faults: { crash: { max: 1, losesMessages } } })
  assert.equal(partIn({ name: 'Another', nodes: { [role]: { durable: [] } } }), undefined)
  assert.equal(partIn(bounded(1), faulty.with(bounded(1))), undefined)
  assert.equal(partIn(bounded(2), faulty.with(bounded(1))), 'within')
  assert.equal(partIn(crashing(false), faulty.with(crashing())), 'faults')
  assert.equal(partIn({ initially: () => true }), 'initially')
  assert.equal(partIn({ nodes: { [role]: { input: () => ({}) } } }), 'nodes')
  assert.equal(partIn({ nodes: { [role]: { random: [0] } } }), 'nodes')
})

const retrying = (timeoutMs: number, more: object = {}, retry?: 'retry') =>
  protocol({
    name: 'Retrying',
    nodes: {
      node: {
        machine: setup({ delays: { timeout: timeoutMs, retry: 50 } }).createMachine({
          initial: 'waiting',
          states: { waiting: { after: { timeout: 'failed', ...(retry && { retry: {} }) } }, failed: {} },
        }),
      },
    },
    timing: synchronous({ delta: 10, tick: 10 }),
    properties: ({ always }) => ({ safe: always(({ node }) => !node[0].matches('failed')) }),
    ...more,
  }) as object as Protocol

test('a delay of an old timer is part of the environment, and that of a new one is not', () => {
  assert.equal(differenceBetween(retrying(100), retrying(100, { delays: { timeout: 500 } }), 'safe'), 'delays')
  assert.equal(differenceBetween(retrying(100), retrying(100, { delays: { retry: 20 } }, 'retry'), 'safe'), undefined)
})

test('after a longer timeout, the old counterexample is not called gone', async () => {
  const { verdict, fixes } = await checkAfter(retrying(30), retrying(500), { states: 5 })
  assert.deepEqual([verdict, fixes], ['violated', undefined])
})

test('a running check has the report that stopping it gives', async () => {
  const stop = new AbortController()
  let running: CheckReport | undefined
  const progress = ({ report }: CheckProgress) => {
    if (stop.signal.aborted || !report || !/needed 1\.\nBefore your edit/.test(linesIn(report).join('\n'))) return
    running = report
    stop.abort()
  }
  const stopped = await checkAfter(faulty, fixed, { signal: stop.signal, progress })
  const shapeOf = (report: CheckReport) => linesIn(report).map((line) => line.replace(/[\d,]+/g, 'N'))
  assert.deepEqual(shapeOf(stopped).toSpliced(3, 1), shapeOf(running!).toSpliced(3, 1))
  assert.equal(unknownSummaries(stopped)[0].cause.includes('`token`'), true)
})

/** A counter that may only reach `most`, among many states that do not matter. */
const counterUpTo = (most: number, isGuarded = false) =>
  protocol({
    name: 'Counter',
    nodes: {
      node: {
        machine: createMachine({
          context: { term: 0, marks: 0 },
          on: {
            elect: { actions: assign({ term: ({ context }) => context.term + 1 }) },
            mark: {
              guard: ({ context }) => !isGuarded && context.term === most,
              actions: assign({ marks: 1 }),
            },
          },
        }),
      },
    },
    inputs: { node: ['elect', 'mark'].map((type) => ({ event: { type }, max: 'unbounded' as const })) },
    properties: ({ always }) => ({ safe: always(({ node }) => node[0].context.marks === 0) }),
  }) as object as Protocol

test('a counterexample that still violates the property is the verdict, even beyond a limit', async () => {
  const deep = counterUpTo(300)
  assert.equal((await check(deep, { states: 50 })).verdict, 'unknown')
  const { properties, fixes } = await checkAfter(deep, counterUpTo(300), { states: 50 })
  assert.deepEqual([properties.safe.verdict, properties.safe.trace?.steps.length, fixes], ['violated', 301, undefined])
})

test('a counterexample that no search would find again is still the verdict', async () => {
  const code = [...'0110100110010110100101100110100101101001']
  const hashOf = (hash: number, digit: string) => (31 * hash + Number(digit) + 1) % 999_999_937
  const machine = createMachine({
    context: { hash: 0 },
    on: { type: { actions: assign({ hash: ({ context, event }) => hashOf(context.hash, event.digit) }) } },
  })
  const opening = code.reduce(hashOf, 0)
  const lock = protocol({
    name: 'A combination lock',
    nodes: { lock: { machine } },
    inputs: { lock: ['0', '1'].map((digit) => ({ event: { type: 'type', digit }, max: 'unbounded' as const })) },
    properties: ({ always }) => ({ safe: always(({ lock }) => lock[0].context.hash !== opening) }),
  }) as object as Protocol
  const from = code.map((digit) => ({ input: { type: 'type', digit }, at: 'lock1' }))
  const { trace } = (await check(lock, { from, threads: 1 })).properties.safe
  const edited = new Map([['safe', { protocol: lock, trace: trace! }]])
  assert.equal((await check(lock, { states: 50, threads: 1 })).verdict, 'unknown')
  assert.equal((await checkWith({ edited }, lock, { states: 50, threads: 1 })).verdict, 'violated')
})

test('a bound below the old bug says so, and is not offered', async () => {
  // Inputs with a condition keep their budgets.
  const inputs = { node: ['elect', 'mark'].map((type) => ({ event: { type }, max: 'unbounded', when: () => true })) }
  const [before, after] = [false, true].map((isGuarded) => counterUpTo(300, isGuarded).with({ inputs } as never))
  const report = await checkAfter(before, after, { states: 700 })
  assert.match(linesIn(report).join('\n'), /`term` ≤ 100\. But the counterexample needed 300\./)
  assert.equal(unknownSummaries(report)[0].code, undefined)
  assert.match(linesIn(report).at(-1)!, /To accept this in CI, add `expect: \{ safe: 'unknown' \}`/)
})

const election = (durable: string[]) =>
  protocol({
    name: 'Election',
    nodes: {
      candidate: {
        count: 2,
        machine: createMachine({
          entry: send('voter1', { type: 'ask' }),
          initial: 'waiting',
          states: { waiting: { on: { vote: { guard: ({ event }) => event.granted, target: 'leader' } } }, leader: {} },
        }),
      },
      voter: {
        durable,
        machine: createMachine({
          context: { hasVoted: false },
          on: {
            ask: [
              { guard: ({ context }) => context.hasVoted, actions: reply({ type: 'vote', granted: false }) },
              { actions: [assign({ hasVoted: true }), reply({ type: 'vote', granted: true })] },
            ],
          },
        }),
      },
    },
    faults: { crash: { max: 1, nodes: ['voter'] } },
    properties: ({ always }) => ({
      safe: always(({ candidate }) => candidate.some((each) => !each.matches('leader'))),
    }),
  } as never) as Protocol

test('the line names the node that has changed, and not the one that notices it', async () => {
  const { fixes, verdict } = await checkAfter(election([]), election(['hasVoted']))
  assert.equal(verdict, 'holds')
  assert.match(
    fixes![0].text,
    /^voter1 now keeps `hasVoted` in step \d, and sends `vote` with `granted` = false instead of true in step \d\.$/,
  )
})
