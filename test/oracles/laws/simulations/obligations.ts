/** The law of open obligations, on a job that goes through random stages, and on random services under load. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { createMachine } from 'xstate'
import { type Protocol, protocol } from '../../../../protocols/model/index.js'
import type { Judgement } from '../../../../server/common/report/simulation/simulation.js'
import { check } from '../../../../server/engine/checker/index.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'
import { sweep } from '../../../../server/tools/simulator/sweep.js'
import { type Case, duration } from './cases.js'
import { logOf } from './logs.js'
import { never } from './recount.js'
import { scenarioOf, serviceOf } from './service.js'
import type { Seen } from './trial.js'

interface Job {
  /** What ends each stage: a fair input, one with a condition, or a delay in milliseconds. */
  readonly stages: readonly ('input' | 'when' | number)[]
  readonly kind: 'eventually' | 'leadsTo'
  readonly liveness: number | undefined
  readonly seed: number
  readonly runs: number
}

export const jobs: fc.Arbitrary<Job> = fc.record({
  stages: fc.array(fc.constantFrom<Job['stages'][number]>('input', 'input', 'when', 70, 900, 2500), {
    minLength: 1,
    maxLength: 3,
  }),
  kind: fc.constantFrom('eventually', 'leadsTo'),
  liveness: fc.constantFrom(undefined, duration / 4, duration, 2 * duration),
  seed: fc.integer({ min: 1, max: 1000 }),
  runs: fc.integer({ min: 1, max: 3 }),
})

const isAt =
  (stage: number) =>
  ({ job }: { readonly job: readonly { readonly value: unknown }[] }): boolean =>
    job[0].value === `stage${stage}`

function protocolOf({ stages, kind }: Job): Protocol {
  const states = stages.map((stage, index) => {
    const next = `stage${index + 1}`
    return typeof stage === 'number' ? { after: { [stage]: next } } : { on: { [`go${index}`]: next } }
  })
  const machine = createMachine({
    initial: 'stage0',
    states: Object.fromEntries([...states, {}].map((state, index) => [`stage${index}`, state])),
  })
  const inputs = stages.flatMap((stage, index) =>
    typeof stage === 'number'
      ? []
      : { event: { type: `go${index}` }, max: 1, ...(stage === 'when' && { when: isAt(index) }) },
  )
  const isDone = isAt(stages.length)
  return protocol({
    name: 'A random job',
    nodes: { job: { machine } },
    inputs: { job: inputs },
    fairness: { inputs: 'weak' },
    properties: ({ eventually, leadsTo }) => ({
      ends: kind === 'eventually' ? eventually(isDone) : leadsTo(isAt(0), isDone),
    }),
  }) as unknown as Protocol
}

/** @param ends when the job ended in each run */
function judgementOf({ kind, liveness = never }: Job, ends: readonly number[]): Judgement {
  if (ends.some((end) => end > liveness)) return 'violated'
  return ends.includes(never) || (kind === 'leadsTo' && liveness === never) ? 'not judged' : 'not violated'
}

export async function openIsDecided(job: Job): Promise<Seen> {
  const { stages, liveness, seed, runs } = job
  const built = protocolOf(job)
  assert.equal((await check(built, { threads: 1 })).properties.ends.verdict, 'holds')
  const options = { duration, liveness, seed, runs, stop: false, shrink: 0, shortest: 0 }
  const report = await simulate(built, options)
  // Each event ends one stage.
  const ends = report.runs.map((run) => logOf(built, options, run).events[stages.length - 1]?.at ?? never)
  const hasOnlyInputs = stages.every((stage) => typeof stage === 'string')
  if (hasOnlyInputs) assert.ok(!ends.includes(never), 'A fair input never came.')
  const { judgement, text } = report.properties.ends
  assert.equal(judgement, judgementOf(job, ends), `The job ended at ${ends.join(', ')}. The report says: ${text}`)
  const { points } = await sweep(built, { ...options, parameter: 'variant', values: { only: {} } })
  assert.deepEqual(points[0].notJudged, judgement === 'not judged' ? ['ends'] : undefined)
  return { [judgement]: true, 'inputs in a row': hasOnlyInputs && stages.length > 1 }
}

const awaiting = createMachine({
  initial: 'calm',
  states: { calm: { on: { invoke: 'waiting' } }, waiting: { tags: 'pending', on: { respond: 'calm' } } },
})

/** A run has the figures of one without deadlines, and the violations of one that is longer by the deadline. */
export async function overtimeOnlyDecides([drawn, liveness]: readonly [Case, number]): Promise<Seen> {
  const service = serviceOf(drawn, { hasInputs: false }).with({
    properties: ({ monitor, leadsTo, infinitelyOften }) => ({
      answered: monitor(awaiting),
      drained: leadsTo(
        ({ messages }) => messages.length > 0,
        ({ messages }) => messages.length === 0,
      ),
      busy: infinitelyOften(({ messages }) => messages.length > 0),
    }),
  })
  const runOf = async (options: object) =>
    (await simulate(service, { ...scenarioOf(drawn), stop: false, shrink: 0, shortest: 0, ...options } as never)).run
  const run = await runOf({ liveness })
  assert.equal(run.open, undefined)
  const plain = await runOf({})
  const figures = ['hash', 'time', 'events', 'metrics', 'histograms', 'unavailable'] as const
  for (const part of [...figures, 'times', 'series', 'faults', 'states', 'heat', 'links'] as const)
    assert.deepEqual(run[part], plain[part], part)
  const end = duration + liveness
  const longer = await runOf({ liveness, duration: end })
  assert.deepEqual(
    run.violations,
    longer.violations.filter(({ at }) => at <= end),
  )
  const isMissed = (name: string) => run.violations.some(({ property }) => property === name)
  return {
    'missed late': run.violations.some(({ at }) => at > duration),
    'met late': plain.open!.includes('answered') && !isMissed('answered'),
  }
}

/** A run with a goal is the beginning of the run without it, and decides the deadlines that are open at the goal. */
export async function goalOnlyEnds([drawn, liveness]: readonly [Case, number]): Promise<Seen> {
  const service = serviceOf(drawn, { hasInputs: false }).with({
    properties: ({ monitor, reachable }) => ({
      answered: monitor(awaiting),
      elected: reachable(({ client }) => client.every((node) => node.hasTag('leader'))),
    }),
  })
  const whole = { ...scenarioOf(drawn), liveness, stop: false, shrink: 0, shortest: 0 }
  const cut = { ...whole, goal: 'elected' }
  const [{ run: plain }, { run }] = [await simulate(service, whole as never), await simulate(service, cut as never)]
  const at = plain.reached.elected
  if (at === undefined) {
    assert.deepEqual(run, plain)
    return {}
  }
  assert.deepEqual([run.ended, run.time, run.open], ['goal', at, undefined])
  const [short, long] = [logOf(service, cut, run).events, logOf(service, whole, plain).events]
  assert.deepEqual(short.slice(0, long.length), long.slice(0, short.length))
  assert.deepEqual(
    run.violations,
    plain.violations.filter((violation) => violation.at <= at + liveness),
  )
  return { reached: true, 'missed late': run.violations.some((violation) => violation.at > at) }
}
