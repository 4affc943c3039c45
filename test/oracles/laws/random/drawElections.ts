/** Protocols whose terms rise without end, which nothing declares or bounds. */
import * as fc from 'fast-check'
import { asynchronous, synchronous } from '../../../../protocols/model/index.js'
import { claim } from './drawProperties.js'
import { type ActionSpec, places, type Rule } from './machines.js'
import type { ProtocolSpec } from './protocols.js'

const maybe = <T>(arbitrary: fc.Arbitrary<T>): fc.Arbitrary<T | undefined> =>
  fc.option(arbitrary, { nil: undefined, freq: 2 })

const advance: ActionSpec = { do: 'advance', variant: 0 }
const adopt: ActionSpec = { do: 'adopt', variant: 0 }
const ask: ActionSpec = { do: 'broadcast', type: 'a', to: 0 }
const answer: ActionSpec = { do: 'reply', type: 'b', to: 0 }

const rule = (on: string, ...choices: ActionSpec[][]): fc.Arbitrary<Rule> =>
  fc.record({
    in: maybe(fc.constantFrom(places[0], places[1])),
    on: fc.constant(on),
    guard: maybe(fc.record({ if: fc.constant('data' as const), test: fc.nat(2) })),
    target: maybe(fc.constantFrom(places[0], places[1])),
    actions: fc.constantFrom(...choices),
  })

const timeout = (actions: ActionSpec[]): Rule => ({ in: 's0', on: 'after', guard: undefined, target: 's0', actions })

export const electionSpec: fc.Arbitrary<ProtocolSpec> = fc
  .record({
    ofCandidate: fc.array(fc.oneof(rule('a', [adopt], [answer]), rule('b', [], [adopt], [advance])), { maxLength: 2 }),
    ofVoter: fc.array(rule('a', [adopt, answer], [answer], [adopt], [advance]), { minLength: 1, maxLength: 2 }),
    voterTimeouts: fc.constantFrom([], [], [timeout([advance])], [timeout([advance, ask])]),
    timing: fc.constantFrom(synchronous({ delta: 10, tick: 10 }), synchronous({ delta: 0, tick: 10 }), asynchronous),
    network: fc.constantFrom({}, { order: 'fifo' as const }, { loss: 'unbounded' as const }),
    fairness: fc.constantFrom({}, { deliveries: 'strong' as const }),
    faults: fc.constantFrom({}, {}, { crash: { max: 1, restart: false } }),
    property: fc.record({ kind: fc.constantFrom('eventually', 'leadsTo', 'infinitelyOften'), claim, other: claim }),
  })
  .map(({ ofCandidate, ofVoter, voterTimeouts, property, ...environment }) => ({
    roles: [
      [timeout([advance, ask]), ...ofCandidate],
      [...voterTimeouts, ...ofVoter],
    ].map((rules) => ({ count: 1, durable: ['data'], machine: { entry: [], rules, after: 20 } })),
    ...environment,
    ...{ data: { holds: 'term' }, isElection: true, fuel: undefined, properties: [property], inputs: [] },
    ...{ records: undefined, orders: false, symmetric: true, wait: undefined },
    ...{ membership: undefined, capacity: undefined, starts: undefined, within: undefined, growing: undefined },
  }))
