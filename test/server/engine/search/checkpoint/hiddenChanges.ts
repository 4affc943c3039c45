/** Protocols that depend on a value which no digest can see. */
import { assign, createMachine, emit } from 'xstate'
import { type PropertyKinds, type Protocol, protocol, send } from '../../../../../protocols/model/index.js'

/** The contents of a WeakMap are in no digest. */
const hidden = new WeakMap<object, number>()
export const hide = (number: number) => hidden.set(hidden, number)
export const value = () => hidden.get(hidden) as number

interface State {
  readonly counter: readonly { readonly context: { readonly count: number } }[]
  readonly messages: readonly object[]
}
type Kinds = PropertyKinds<State>
export type Counting = { readonly context: { count: number } }

export const sumOf = ({ counter }: State) => counter.reduce((sum, { context }) => sum + context.count, 0)
export const fine = ({ always }: Kinds) => ({ fine: always(() => true) })
const counted = (by: () => number) => assign({ count: ({ context }: Counting) => context.count + by() })
export const adding = {
  guard: ({ context }: Counting) => context.count < 5,
  actions: [counted(() => 1), emit({ type: 'added' })],
}

/** Three nodes that count to 5. `machine` and `more` replace parts of their machine and of the protocol. */
export const counters = (properties: (kinds: Kinds) => object, machine: object = {}, more: object = {}): Protocol =>
  protocol({
    name: 'Counters',
    nodes: {
      counter: {
        machine: createMachine({ context: { count: 0 }, on: { add: adding }, ...machine } as never),
        count: 3,
      },
    },
    inputs: { counter: [{ event: { type: 'add' }, max: 'unbounded' }] },
    properties,
    ...more,
  } as never) as unknown as Protocol

const stopping = { guard: ({ context }: Counting) => context.count < 5, actions: counted(() => 1) }

/** Protocols that the hidden value 2 violates in an early level, and 99 does not. */
export const changedProperties: { readonly [kind: string]: Protocol } = {
  'an invariant': counters(({ always }) => ({ it: always((state) => sumOf(state) !== value()) })),
  'a step property': counters(({ step }) => ({ it: step((_, next) => sumOf(next) !== value()) })),
  'a property of stuck states': counters(({ quiescent }) => ({ it: quiescent((state) => sumOf(state) !== value()) }), {
    initial: 'on',
    on: {},
    states: { on: { on: { add: stopping }, after: { 1: 'off' } }, off: {} },
  }),
  'a counter that means other numbers': counters(
    ({ always }) => ({ it: always(({ counter }) => counter.every(({ context }) => context.count !== 2)) }),
    { on: { add: { guard: ({ context }: Counting) => context.count < 5 * value(), actions: counted(value) } } },
  ),
}

const greeting = (to: () => string) => ({
  on: { add: { ...stopping, actions: [counted(() => 1), send(to, { type: 'hi' })] } },
})

/** Protocols that take other steps with the hidden values 1 and 2. */
export const changedSteps: { readonly [what: string]: Protocol } = {
  'a guard': counters(fine, {
    on: { add: { ...adding, guard: ({ context }: Counting) => context.count < 6 / value() } },
  }),
  'the receiver of a message': counters(
    fine,
    greeting(() => `counter${value()}`),
  ),
  'an initial message': counters(fine, { entry: send(() => `counter${value()}`, { type: 'hi' }) }),
  'a monitor': counters(({ monitor }) => ({
    it: monitor(
      createMachine({
        initial: 'fine',
        states: { fine: { on: { added: { guard: () => value() === 2, target: 'bad' } } }, bad: { tags: 'violation' } },
      }),
    ),
  })),
}

/** Protocols whose bound admits other states with the hidden values 3, 4 and 5. */
export const changedBounds: readonly Protocol[] = [
  ({ counter }: State) => counter[0].context.count < value(),
  ({ counter, messages }: State) => messages.length + counter[0].context.count < value(),
].map((within) => counters(fine, {}, { within }))
