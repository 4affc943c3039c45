/**
 * Directed traps: tiny protocols whose verdicts are evident, each of which is wrong without some condition of the
 * engines. `test/oracles/faults/planted` has some of the faults that they catch.
 */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type AnyEventObject, assign, createMachine, type MachineConfig, type MachineContext } from 'xstate'
import {
  type Definition,
  type Machines,
  type Property,
  type PropertyKinds,
  protocol,
  type Role,
  send,
  type View,
} from '../protocols/model/index.js'
import { type CheckOptions, check } from '../server/engine/checker/check.js'

export type State = View<Machines>
export type Condition = (state: State) => boolean
export type Claim = (kinds: PropertyKinds<State>) => Property<State>
type Some<T> = T | readonly T[]

export interface Trap extends Omit<Definition<Machines, string, number | 'unbounded'>, 'name' | 'properties'> {
  /** Conditions that some state meets, so that the invariant which denies them is violated. */
  readonly possible?: Some<Condition>
  readonly impossible?: Some<Condition>
  readonly holds?: Some<Claim>
  readonly violated?: Some<Claim>
  readonly unknown?: Some<Claim>
  readonly options?: CheckOptions
}

/** The core searches breadth-first, and the direct expander depth-first. */
const orders = ['breadth-first', 'depth-first'] as const

const denying =
  (condition: Condition): Claim =>
  ({ always }) =>
    always((state) => !condition(state))

/** Declares a test that checks a protocol with each engine, unless its options name an `order`. */
export function trap(name: string, { possible, impossible, holds, violated, unknown, options, ...model }: Trap): void {
  const expecting = (verdict: string, title: string, claims: Some<Claim> = []) =>
    [claims].flat().map((claim, at) => ({ title: `${title} ${at + 1}`, verdict, claim }))
  const rows = [
    ...expecting('holds', 'impossible', [impossible ?? []].flat().map(denying)),
    ...expecting('holds', 'holds', holds),
    ...expecting('violated', 'possible', [possible ?? []].flat().map(denying)),
    ...expecting('violated', 'violated', violated),
    ...expecting('unknown', 'unknown', unknown),
  ]
  const worst = ['violated', 'unknown', 'holds'].find((each) => rows.some(({ verdict }) => verdict === each))
  test(name, async () => {
    assert.ok(rows.length > 0, 'The trap claims nothing.')
    const checked = protocol<Machines, string>({
      name,
      ...model,
      properties: (kinds) => Object.fromEntries(rows.map(({ title, claim }) => [title, claim(kinds as never)])),
    })
    for (const order of options?.order ? [options.order] : orders) {
      const { properties, verdict: overall } = await check(checked, { states: 5000, order, ...options })
      const expect = (title: string, verdict: string | undefined, found: string, text = '') =>
        assert.equal(found, verdict, `Wrong verdict on "${title}", ${order}: ${found}, not ${verdict}. ${text}`)
      for (const { title, verdict } of rows) expect(title, verdict, properties[title].verdict, properties[title].text)
      expect(name, worst, overall)
    }
  })
}

export type Config = MachineConfig<MachineContext, AnyEventObject>
export type Actions = Config['entry']

export const node = (config: Config = {}, role: Omit<Role, 'machine'> = {}): Role => ({
  machine: createMachine(config as never),
  ...role,
})

/** Sends these messages to `b1` when it starts. */
export const sender = (...types: string[]): Role => node({ entry: types.map((type) => send('b1', { type })) })

const maxHeard = 4

/** Notes the `text` of each event, or else the first letter of its type. It belongs in the role `b`. */
export const recorder = (entry?: Actions): Role =>
  node({
    context: { heard: '' },
    entry,
    on: {
      '*': {
        actions: assign({
          heard: ({ context, event }) => (context.heard + (event.text ?? event.type[0])).slice(0, maxHeard),
        }),
      },
    },
  })

export const hears =
  (text: string): Condition =>
  ({ b: [b] }) =>
    b.context.heard === text

/** The recorder has heard this, and no message is left. */
export const hearsOnly =
  (text: string): Condition =>
  (state) =>
    hears(text)(state) && state.messages.length === 0

/** The node `a1` is in this state of its machine. */
export const isIn =
  (name: string): Condition =>
  ({ a: [a] }) =>
    a.matches(name)

/** Inputs of these types, each of which may come `max` times. */
export const events = (max: number | 'unbounded', ...types: string[]) => types.map((type) => ({ event: { type }, max }))

/** The node `a1`, which walks these transitions from the first state on. Each event is an unbounded input. */
export function graph(states: Record<string, NonNullable<Config['on']>>): Pick<Trap, 'nodes' | 'inputs'> {
  const all = Object.entries(states)
  const types = new Set(all.flatMap(([, on]) => Object.keys(on)))
  return {
    nodes: { a: node({ initial: all[0][0], states: Object.fromEntries(all.map(([name, on]) => [name, { on }])) }) },
    inputs: { a: events('unbounded', ...types) },
  }
}
