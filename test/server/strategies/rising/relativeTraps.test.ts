/** Traps for the merging of states that differ only in their date, or in the size of numbers that only grow. */
import { assign, emit } from 'xstate'
import { readClock, synchronous } from '../../../../protocols/model/index.js'
import { clockStart } from '../../../../server/common/wording/times.js'
import { byCheck } from '../../engine/search/trapSearches.js'
import {
  later,
  never,
  noStep,
  oneOf,
  type Seen,
  setX,
  type Trap,
  tell,
  testTraps,
  to,
  type View,
  watching,
  xIs,
} from '../../engine/search/traps.js'

const raiseX = assign({ x: ({ context }) => context.x + 1 })
const again = (...actions: unknown[]) => ({ target: 's0', reenter: true, actions })
const carrying = ({ context }: Seen) => ({ type: 'a', x: context.x })
const carries =
  (x: number) =>
  ({ event }: { event: { x: number } }) =>
    event.x === x

/** `x` is 1, 2, 3 and so on, but in a normal form it is always 1. The violation needs another value. */
const growing = (trap: Trap): Trap => ({
  context: { x: 1, y: 0 },
  p: { s0: oneOf(again(raiseX)) },
  mayRefuse: true,
  ...trap,
  model: { growing: { keys: ['x'] }, ...trap.model },
})

const reachingBad = { guard: xIs(4), target: 'bad' }
const go = { event: { type: 'go' }, max: 1 }

/** `y` is the time of the start. */
const remembering = (state: object): Trap => ({
  p: { s0: { always: { guard: xIs(0), actions: [setX(1), assign({ y: () => readClock() })] }, ...state } },
  model: { timing: synchronous({ delta: 10, skew: 0, horizon: 30 }), inputs: { p: [go] } },
})

const atAge = (age: number) => ({ guard: ({ context }: Seen) => readClock() - context.y >= age, target: 'bad' })

testTraps(
  { 'a check': byCheck({ states: 500 }) },
  {
    'a timer reads the size of a growing number': growing({ p: { s0: oneOf(again(raiseX), reachingBad) } }),
    'an input reads the size of a growing number': growing({
      p: { s0: { ...oneOf(again(raiseX)), on: { go: reachingBad } } },
      model: { inputs: { p: [go] } },
    }),
    'a delivery reads the size of a growing number': growing({
      p: { s0: { ...oneOf(again(raiseX)), on: { a: reachingBad } } },
      q: { s0: { entry: [setX(0), tell('p1', 'a')] } },
    }),
    'a restart reads the size of a growing number': growing({
      p: { s0: { always: [reachingBad, to('s1')] }, s1: oneOf({ ...again(raiseX), target: 's1' }) },
      model: { faults: { crash: { max: 1 } } },
    }),
    'an input holds a growing number': growing({
      p: {
        s0: {
          ...oneOf(again(raiseX)),
          on: {
            go: { guard: ({ context, event }: Seen & { event: { x: number } }) => context.x > event.x, target: 'bad' },
          },
        },
      },
      model: { inputs: { p: [{ ...go, event: { type: 'go', x: 4 } }] } },
    }),
    'an invariant reads the size of a growing number': growing({ property: never(({ p }) => xIs(4)(p[0])) }),
    'a step property reads the size of a growing number': growing({ property: noStep(({ p }) => xIs(4)(p[0])) }),
    'the condition of an input reads the size of a growing number': growing({
      p: { s0: { ...oneOf(again(raiseX)), on: { go: 'bad' } } },
      model: { inputs: { p: [{ ...go, when: ({ p }: View) => xIs(4)(p[0]) }] } },
    }),
    'the bound admits a state by the size of a growing number': growing({
      p: { s0: oneOf(again(raiseX), 's1'), s1: later('bad') },
      model: { within: ({ p }: View) => p[0].matches('s0') || xIs(4)(p[0]) },
    }),
    'a monitor reads the size of a growing number': growing({
      p: { s0: oneOf(again(raiseX, emit(carrying as never))) },
      property: watching({ s0: { on: { a: { guard: carries(4), target: 'bad' } } } }),
    }),
    'numbers with different remainders in the period are not merged': growing({
      p: { s0: oneOf(again(raiseX), { guard: ({ context }: Seen) => context.x % 3 === 0, target: 'bad' }) },
      model: { growing: { keys: ['x'], period: 3 } },
      mayRefuse: false,
    }),
    'growing numbers may be as far apart as declared': growing({
      q: { s0: {} },
      model: { growing: { keys: ['x'], apart: 4 } },
      property: never(({ p, q }) => p[0].context.x - q[0].context.x === 4),
      mayRefuse: false,
    }),

    'a timer reads the date': {
      p: { s0: oneOf([{ guard: () => readClock() >= clockStart + 100, target: 'bad' }, again()]) },
      model: { timing: synchronous({ delta: 10, skew: 0 }) },
    },
    'a timer reads an age beyond the horizon': remembering(oneOf([atAge(100), again()])),
    'an input reads an age of exactly the horizon': remembering({ on: { go: atAge(30) } }),
  },
)
