/** Liveness is judged while the search goes on. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign } from 'xstate'
import { type Machines, protocol } from '../../../../../protocols/model/index.js'
import { unknownSummaries } from '../../../../../server/common/wording/unknown/summary.js'
import type { CheckOptions } from '../../../../../server/engine/checker/check.js'
import { type Claim, type Config, events, isIn, node } from '../../../../trap.js'
import { checkAt, randomSearches } from '../../checker/withThresholds.js'

const user = node(
  { context: { page: 0 }, on: { browse: { actions: assign({ page: ({ context }) => (context.page + 1) % 6 }) } } },
  { count: 4 },
)
const statesOfUsers = 6 ** 4

/** A job `a1` among users, who only multiply its states. */
function checkJob(states: Config['states'], claims: Record<string, Claim>, options: CheckOptions = {}) {
  const jobs = protocol<Machines, string>({
    name: 'A job',
    nodes: { a: node({ initial: 'queued', states }), user },
    inputs: { user: events('unbounded', 'browse') },
    properties: (kinds) =>
      Object.fromEntries(Object.entries(claims).map(([name, claim]) => [name, claim(kinds as never)])),
  })
  return checkAt({ first: 10, portion: 1, idle: [...randomSearches] }, jobs, { threads: 1, ...options })
}

const forgotten = { queued: { after: { 10: 'done', 20: 'lost' } }, done: { type: 'final' }, lost: {} } as const
const done: Claim = ({ eventually }) => eventually(isIn('done'))
const possible: Claim = ({ alwaysPossible }) => alwaysPossible(isIn('done'))
const leaves: Claim = ({ noDeadEnd }) => noDeadEnd()
const anything: Claim = ({ always }) => always(() => true)

/** Its way to `done` is longer than the first levels. */
const slow = {
  queued: { after: { 10: 'step0' } },
  ...Object.fromEntries(Array.from({ length: 12 }, (_, at) => [`step${at}`, { after: { 10: `step${at + 1}` } }])),
  step12: { after: { 10: 'done' } },
  done: { type: 'final' },
} as const

test('a check ends at a stuck state or a dead end in its first levels', async () => {
  const { properties, statistics, limits } = await checkJob(forgotten, { done, leaves })
  for (const { verdict, trace } of Object.values(properties))
    assert.deepEqual([verdict, trace?.steps.length, trace?.shortest], ['violated', 1, false])
  assert.ok(statistics.distinct < statesOfUsers / 4, `${statistics.distinct} states`)
  assert.deepEqual(limits, [])
})

test('a check ends at a loop or a trap that it has explored in full', async () => {
  const count = assign({ count: ({ context }) => context.count + 1 })
  const states = {
    queued: { on: { stray: 'left', work: { actions: count }, finish: 'done' } },
    left: { after: { 10: 'right' } },
    right: { after: { 10: 'left' } },
    done: {},
  }
  const endless = protocol<Machines, string>({
    name: 'An endless job',
    nodes: { a: node({ context: { count: 0 }, initial: 'queued', states }) },
    inputs: { a: events('unbounded', 'stray', 'work', 'finish') },
    fairness: { inputs: 'weak' },
    properties: (kinds) => ({ done: done(kinds as never), possible: possible(kinds as never) }),
  })
  const { properties, limits } = await checkAt({ first: 10, portion: 1 }, endless, { states: 2000 })
  assert.deepEqual([properties.done.trace?.loop, properties.done.trace?.steps.length], [1, 3])
  assert.equal(properties.possible.trace?.steps.length, 1)
  assert.deepEqual(limits, [])
})

test('the end of the first levels is no end of a run, and judging them changes no count', async () => {
  const claims = { done, possible, leaves }
  const early = await checkJob(slow, claims)
  assert.equal(early.verdict, 'holds')
  const { statistics } = await checkJob(slow, claims, { complete: true })
  assert.deepEqual([early.statistics.distinct, early.statistics.generated], [statistics.distinct, statistics.generated])
})

test('a search that goes on to its end shows the shortest run', async () => {
  const { properties } = await checkJob(forgotten, { done, anything }, { reductions: 'none' })
  assert.deepEqual([properties.anything.verdict, properties.done.trace?.shortest], ['holds', true])
})

test('an early violation outlasts a limit', async () => {
  const { properties, limits } = await checkJob(forgotten, { done, anything }, { states: 1000, reductions: 'none' })
  assert.deepEqual([properties.done.verdict, limits.at(-1)?.limit], ['violated', 'states'])
})

test('an interrupted check says how many states it has judged', async () => {
  const stop = new AbortController()
  const interrupts: Claim = ({ always }) =>
    always(({ user }) => {
      if (user.every(({ context }) => context.page >= 3)) stop.abort()
      return true
    })
  // What a property does to its own controller is undone, so the check gets a signal that only follows it.
  const signal = AbortSignal.any([stop.signal])
  const report = await checkJob(slow, { done, interrupts }, { signal, reductions: 'none' })
  const { verdict, text, hints } = report.properties.done
  assert.deepEqual([verdict, hints?.[0].kind], ['unknown', 'partlyJudged'])
  assert.match(text, /^No violation was found in the first [\d,]+ of [\d,]+ states, and the others were not judged\.$/)
  const { extent } = unknownSummaries(report).find(({ names }) => names.includes('done'))!
  assert.match(extent, /^No violation in the first [\d,]+ of [\d,]+ states; the rest is not judged\.$/)
})

test('a check that has judged no runs does not say that it found no violation', async () => {
  const report = await checkJob(forgotten, { done }, { storage: 'fingerprints', reductions: 'none' })
  assert.match(report.properties.done.text, /^The search has found [\d,]+ states, but has not judged the runs/)
  assert.match(unknownSummaries(report)[0].extent, /but did not check liveness on them/)
})
