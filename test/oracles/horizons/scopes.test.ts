/**
 * A scope is true as a user reads it, on random protocols with a fast and a slow timer. Whenever the search claims one, it
 * has judged every state of the runs that the claim includes. So no invariant can be violated inside a scope.
 */
import assert from 'node:assert/strict'
import { assign } from 'xstate'
import {
  asynchronous,
  type Machines,
  type Protocol,
  protocol,
  send,
  synchronous,
  type Timing,
} from '../../../protocols/model/index.js'
import { type DeviationCounts, deviationCounts } from '../../../server/common/report/established.js'
import { inTask, pure } from '../../../server/engine/confinement/index.js'
import { pairOf, planOf } from '../../../server/engine/search/index.js'
import { Random } from '../../../server/engine/search/random.js'
import { Model } from '../../../server/engine/semantics/index.js'
import { effort, scaledTest } from '../../effort.js'
import { Counts } from '../../seeded.js'
import { directSearch } from '../../server/strategies/searches.js'
import { type Config, events, node } from '../../trap.js'
import { CountedRuns, textOf } from '../laws/support/countedRuns.js'

const fast = 10
/** Stands for the horizon of a scope that names none. */
const forEver = 80 * fast
const limits = { work: 40_000, runs: 3000, mishaps: 2 }

/** A beating node, and a watcher whose slow timer a beat, an input or the timer itself may set again. */
function drawProtocol(random: Random): Protocol {
  const oneOf = <T>(...all: T[]): T => all[random.below(all.length)]
  const counting = (key: string, most: number) => assign({ [key]: ({ context }) => Math.min(most, context[key] + 1) })
  const again = (target: string, actions: unknown = []) => ({ target, reenter: true, actions })
  const slow = fast * oneOf(4, 7, 9, 12)
  const beater = node({
    context: { beats: 0 },
    initial: 'beating',
    states: {
      beating: {
        entry: oneOf(send('watcher1', { type: 'beat' }), send('watcher1', { type: 'beat' }), undefined),
        after: { [fast]: again('beating', counting('beats', oneOf(0, 0, 10, Number.POSITIVE_INFINITY))) },
      },
    },
  } as Config)
  const watcher = node({
    context: { alarms: 0 },
    initial: oneOf('idle', 'watching'),
    states: {
      idle: { on: { start: 'watching' } },
      watching: {
        on: oneOf<object>({}, { beat: again('watching') }, { start: again('watching') }),
        after: { [slow]: again(oneOf('watching', 'alarmed'), counting('alarms', oneOf(1, 5))) },
      },
      alarmed: { after: { [oneOf(fast, slow, 3 * slow)]: oneOf('idle', 'watching', 'gone') } },
      gone: {},
    },
  } as Config)
  return protocol<Machines, string>({
    name: 'Two timers',
    nodes: { beater, watcher },
    timing: oneOf<Timing>(asynchronous, synchronous({ delta: fast, tick: fast })),
    network: oneOf({}, { loss: { max: 1 } }),
    faults: oneOf({}, { crash: { max: 1, nodes: ['beater'] } }),
    inputs: oneOf({}, { watcher: events(1, 'start') }),
    properties: ({ always }) => ({ safe: always(() => true) }),
  })
}

function verifyScopes(model: Model, counts: Counts): void {
  const options = { order: 'hunt', takesTurns: true, member: 'deviations' } as const
  const search = directSearch(model, options, planOf(model, options))
  const { schedule, states } = search
  const verified = new Set<string>()

  function verify(counted: keyof DeviationCounts, count: number, milliseconds: number | undefined): void {
    const claim = `${count} ${counted} for ${milliseconds ?? 'any number of'} ms`
    if (verified.has(claim)) return
    verified.add(claim)
    const runs = new CountedRuns(model, () => true, milliseconds ?? forEver)
    const levels = runs.levels(counted, limits.runs)
    for (let level = 0; level <= Math.min(count, limits.mishaps); level++) levels.next()
    const judged = new Set(Array.from({ length: states.size }, (_, state) => textOf(pairOf(search, state))))
    for (const [state, how] of runs.states) assert.ok(judged.has(state), `${claim} miss ${how}`)
    counts.add(`${count > 0 ? 'mishaps' : 'no deviation'} ${milliseconds ? 'with' : 'without'} a horizon`)
  }

  while (!search.stopped && schedule.work! < limits.work) {
    schedule.advance(() => false)
    const scope = schedule.scope!
    for (const counted of deviationCounts)
      if (scope[counted] !== undefined) verify(counted, scope[counted], scope.horizons?.[counted]?.milliseconds)
  }
}

scaledTest('every run that a scope includes has been searched', async () => {
  const counts = new Counts({
    'mishaps with a horizon': effort(12, 400),
    'mishaps without a horizon': effort(4, 100),
    'no deviation with a horizon': effort(4, 100),
  })
  for (const seed of counts.seeds(1)) {
    const drawn = drawProtocol(new Random(seed))
    await inTask(() => pure(() => verifyScopes(new Model(drawn), counts)))
  }
})
