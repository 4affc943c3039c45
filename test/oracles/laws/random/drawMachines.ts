/** Draws machines and their kind of data. */
import * as fc from 'fast-check'
import { type Role, uniform } from '../../../../protocols/model/index.js'
import { sometimes } from '../../reference/random/randomMachine.js'
import type { DataSpec } from './data.js'
import type { ActorSpec, Reaction } from './machines.js'
import {
  type ActionSpec,
  type Delay,
  type GuardSpec,
  type MachineSpec,
  messageTypes,
  others,
  type Place,
  places,
  type Rule,
  sending,
  timerTypes,
  withActors,
} from './machines.js'

export const dataSpec: fc.Arbitrary<DataSpec> = fc.oneof(
  { weight: 26, arbitrary: fc.constant({ holds: 'counter' as const }) },
  { weight: 3, arbitrary: fc.constant({ holds: 'tally' as const }) },
  { weight: 3, arbitrary: fc.constant({ holds: 'term' as const }) },
  { weight: 3, arbitrary: fc.constant({ holds: 'objects' as const }) },
  {
    weight: 5,
    arbitrary: fc.record({ holds: fc.constant('ids' as const), kept: fc.constantFrom('whole', 'reversed', 'tail') }),
  },
  { weight: 1, arbitrary: fc.record({ holds: fc.constant('lease' as const), lasts: fc.constantFrom(10, 20, 20, 15) }) },
)

const delay = fc.constantFrom<Delay>(10, 20, 20, 30, 'wait', 'backoff')
const weighted = <T>(...choices: readonly (readonly [number, fc.Arbitrary<T>])[]): fc.Arbitrary<T> =>
  fc.oneof(...choices.map(([weight, arbitrary]) => ({ weight, arbitrary })))

const sendSpec = fc.record({
  do: fc.constantFrom(...sending, 'send' as const),
  type: fc.constantFrom(...messageTypes),
  to: fc.nat(2),
})
const timerSpec = fc.record({
  do: fc.constantFrom('restart' as const, 'restart' as const, 'set' as const, 'cancel' as const),
  type: fc.constantFrom(...timerTypes),
  delay,
})
const otherSpec = fc.record({
  do: fc.constantFrom(...others, 'advance' as const, 'advance' as const, 'adopt' as const, 'emit' as const),
  variant: fc.nat(1),
})
const actionSpec = weighted<ActionSpec>([4, sendSpec], [2, timerSpec], [7, otherSpec])

const guardSpec = weighted<GuardSpec>(
  [5, fc.record({ if: fc.constant('data' as const), test: fc.nat(2) })],
  [1, fc.record({ if: fc.constantFrom('voted' as const, 'voted first' as const, 'toss' as const) })],
)

const place = fc.constantFrom<Place>('s0', 's0', 's1', 's1', 's2')

const rule: fc.Arbitrary<Rule> = fc.record({
  in: sometimes(45, place),
  on: fc.constantFrom<string>('a', 'a', 'a', 'b', 'b', 'i', 'i', 'j', ...timerTypes, 'after', 'after'),
  guard: sometimes(25, guardSpec),
  target: sometimes(50, fc.constantFrom(...places)),
  actions: fc.array(actionSpec, { maxLength: 3, size: 'max' }),
})

const watchdog = delay.map((each): ActionSpec => ({ do: 'restart', type: 't', delay: each }))
const someActions = fc.array(weighted([2, actionSpec], [1, watchdog]), { maxLength: 2 })
const anywhere = { in: undefined, guard: undefined, target: undefined }
const echo = { do: 'reply', type: 'a', to: 0 } as const

/** Rules that can go on forever, which random rules seldom do: an echo, and two kinds of heartbeat. */
const motor: fc.Arbitrary<Rule> = fc.oneof(
  someActions.map((actions): Rule => ({ ...anywhere, on: 'a', actions: [echo, ...actions] })),
  someActions.map((actions): Rule => ({ ...anywhere, in: 's0', on: 'after', target: 's0', actions })),
  someActions.map(
    (actions): Rule => ({ ...anywhere, on: 'u', actions: [{ do: 'restart', type: 'u', delay: 10 }, ...actions] }),
  ),
)

/** A heartbeat that sets a timer again each time, as one feeds a watchdog. */
export const fed: fc.Arbitrary<Rule> = watchdog.map((action) => ({
  ...anywhere,
  in: 's0',
  on: 'after',
  target: 's0',
  actions: [action],
}))

const plainMachine: fc.Arbitrary<MachineSpec> = fc.record({
  entry: fc.array(weighted<ActionSpec>([5, sendSpec], [4, timerSpec], [1, otherSpec]), { maxLength: 2 }),
  rules: fc
    .tuple(fc.array(rule, { minLength: 1, maxLength: 5, size: 'max' }), sometimes(50, motor))
    .map(([rules, last]) => (last ? [...rules, last] : rules)),
  after: delay,
  catchesUp: sometimes(6, fc.constant(true)),
})

const reaction: fc.Arbitrary<Reaction> = fc.record({
  guard: sometimes(10, guardSpec),
  target: sometimes(60, place),
  actions: fc.array(actionSpec, { maxLength: 2 }),
})

const actorSpec: fc.Arbitrary<ActorSpec> = fc.record({
  src: fc.constantFrom('promise', 'promise', 'call', 'call', 'callback', 'observable', 'kid', 'kid'),
  in: fc.constantFrom('s0', 's0', 's0', 's1', 'every state', 'spawned'),
  done: reaction,
  failed: sometimes(70, reaction),
  options: fc.record({
    fails: fc.boolean(),
    hangs: sometimes(30, fc.boolean()),
    takes: sometimes(60, fc.constantFrom(10, 20, uniform(10, 30))),
    listens: sometimes(40, fc.boolean()),
    max: sometimes(70, fc.constantFrom(1, 1, 2)),
  }),
})

const withActor = fc.record({ do: fc.constantFrom(...withActors, 'poke' as const), variant: fc.nat(1) })

/** Adds actors to a machine, and to each rule in turn what it does with them. */
const family = fc.record({
  actors: fc.uniqueArray(actorSpec, { minLength: 1, maxLength: 2, selector: ({ src }) => src }),
  actions: fc.array(withActor, { maxLength: 4, size: 'max' }),
  hasParent: fc.boolean(),
  random: fc.constantFrom<Role['random']>([0.5], [0, 0.99], [0, 0.99], 'distinct'),
  meaning: sometimes(50, fc.constantFrom('nothing' as const, 'a vote' as const)),
})

export const machineSpec: fc.Arbitrary<MachineSpec> = fc
  .tuple(plainMachine, sometimes(30, family))
  .map(([machine, added]) => {
    if (!added) return machine
    const { actions, ...rest } = added
    const spawns = rest.actors.some((actor) => actor.in === 'spawned')
    return {
      ...{ ...machine, ...rest },
      entry: spawns ? [{ do: 'spawn', variant: 0 }, ...machine.entry] : machine.entry,
      rules: machine.rules.map((rule, i) => ({ ...rule, actions: [...rule.actions, ...actions.slice(i, i + 1)] })),
    }
  })
