/** A step that is cached without its timers is the one that XState takes with them, down to all numbers. */
import assert from 'node:assert/strict'
import { assign, cancel, raise, sendTo } from 'xstate'
import { type Protocol, protocol, readClock, synchronous } from '../../../../protocols/model/index.js'
import { workDone } from '../../../../server/common/util/workDone.js'
import { pure } from '../../../../server/engine/confinement/index.js'
import { Random } from '../../../../server/engine/search/random.js'
import { copyInto, copyOf, Model, Successors } from '../../../../server/engine/semantics/index.js'
import { TimelessSteps } from '../../../../server/engine/semantics/locals/timelessSteps.js'
import { effort, scaledTest } from '../../../effort.js'
import { Dice } from '../../../oracles/twin/case.js'
import { seedsFrom } from '../../../seeded.js'
import { events, isIn, node, trap } from '../../../trap.js'

type Given = { readonly context: { n: number; box: { n: number } } }

/** Sets, replaces and cancels timers, some of which carry a part of its context. */
function randomProtocol(seed: number): Protocol {
  const dice = new Dice(new Random(seed))
  const [isInPlace, hasClock] = [dice.is(25), dice.is(15)]
  const id = () => dice.one(['x', 'y'])
  const later = () => ({ delay: dice.one([10, 20, 30]), id: dice.is(80) ? id() : undefined })
  const actions = [
    () => raise({ type: dice.one(['t', 'u']) }, later()),
    () => raise(({ context }: Given) => ({ type: 't', box: context.box }), later()),
    () => sendTo(({ system }) => system.get('b1'), { type: 'm' }, later()),
    () => cancel(id()),
    () => cancel(({ context }: Given) => 'xy'[context.n]),
    () => assign({ n: ({ context }: Given) => (hasClock ? Math.floor(readClock() / 10) % 2 : 1 - context.n) }),
    () => assign(({ context }: Given) => (isInPlace ? { n: (context.box.n = 1 - context.box.n) } : {})),
  ]
  const transition = () => ({
    target: dice.one([undefined, undefined, undefined, 'one', 'two', ...(dice.is(30) ? ['end'] : [])]),
    reenter: dice.is(30),
    actions: dice.some(0, 3, () => dice.one(isInPlace ? actions : actions.slice(0, -1))()),
  })
  const state = () => ({
    on: { go: transition(), t: transition(), u: transition() },
    after: { [dice.one([20, 40])]: transition() },
  })
  const states = { one: state(), two: state(), end: { type: 'final' } }
  return protocol({
    name: `seed ${seed}`,
    nodes: { a: node({ context: () => ({ n: 0, box: { n: 0 } }), initial: 'one', states } as never), b: node() },
    inputs: { a: events(3, 'go') },
    timing: synchronous({ delta: 10, ...(hasClock && { skew: 0 }) }),
  } as never) as Protocol
}

/** The successors of the first states, and how often the machines have run for them. */
function transcriptOf(subject: Protocol, isOn: boolean): { lines: string[]; runs: number } {
  TimelessSteps.isOn = isOn
  const model = new Model(subject)
  TimelessSteps.isOn = true
  const runs = () => workDone.xstateRuns
  const [successors, lines, seen, before] = [new Successors(model), [] as string[], new Set<string>(), runs()]
  successors.initialise()
  const queue = [copyOf(successors)]
  for (let at = 0; at < Math.min(queue.length, 120); at++) {
    copyInto(successors, queue[at])
    successors.expand({
      successor(kind, a, b, step) {
        const state = `${successors.configuration} ${successors.network}`
        const timers = model.localStates.all[successors.configuration[0]].timers
        const effects = step && [step.sent, step.timers, step.silent, step.handled]
        lines.push(JSON.stringify([at, kind, a, b, state, timers, effects]))
        if (!seen.has(state)) queue.push(copyOf(successors))
        seen.add(state)
        return true
      },
    })
  }
  return { lines, runs: runs() - before }
}

scaledTest('random timed machines take the same steps with the cache, and run less often', () => {
  const runs = { with: 0, without: 0 }
  for (const seed of seedsFrom(20270103, effort(25, 2000))) {
    const [cached, plain] = [true, false].map((isOn) => pure(() => transcriptOf(randomProtocol(seed), isOn)))
    assert.deepEqual(cached.lines, plain.lines, `seed ${seed}`)
    runs.with += cached.runs
    runs.without += plain.runs
  }
  assert.ok(runs.with < 0.7 * runs.without, JSON.stringify(runs))
})

const adding = (id: string) => assign({ ids: ({ context }) => new Set([...context.ids, id]) })

// The first `stop` finds no timer, so both orders of the Set lead to the same state.
for (const id of ['x', 'y'])
  trap(`the order of a Set decides whether the timer ${id} is cancelled`, {
    nodes: {
      a: node({
        context: { ids: new Set() },
        initial: 'empty',
        states: {
          empty: { on: { x: { target: 'x', actions: adding('x') }, y: { target: 'y', actions: adding('y') } } },
          x: { on: { y: { target: 'full', actions: adding('y') } } },
          y: { on: { x: { target: 'full', actions: adding('x') } } },
          full: {
            on: {
              set: { actions: raise({ type: 'ring' }, { id, delay: 10 }) },
              stop: { target: 'stopped', actions: cancel(({ context }) => [...context.ids][0]) },
            },
          },
          stopped: { on: { ring: 'rung' } },
          rung: {},
        },
      }),
    },
    inputs: { a: events(1, 'x', 'y', 'set', 'stop') },
    timing: synchronous({ delta: 10 }),
    possible: isIn('rung'),
  })
