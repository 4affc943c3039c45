/** Machines with actors, for the tests of this folder. */
import { type AnyStateMachine, assign, createMachine, fromPromise, sendParent, sendTo } from 'xstate'
import { type Protocol, protocol, reply } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'

export const machine = (config, actors = {}): AnyStateMachine => createMachine(config, { actors }) as AnyStateMachine

export const declared = (definition): Protocol => protocol({ name: 'actors', ...definition }) as unknown as Protocol

export const work = fromPromise(async () => {
  throw new Error('The body of a promise has run.')
})

/** Adds a word to the log in the context. */
export const noting = (word) =>
  assign(({ context, event }) => ({ log: [...context.log, typeof word === 'function' ? word(event) : word] }))

/** The different texts that a function makes of the reachable states, sorted. */
export async function seen(model: Protocol, textOf, options = {}): Promise<string[]> {
  const found = new Set<string>()
  const properties = ({ always }) => ({ seen: always((state) => found.add(textOf(state)).size > 0) })
  await check(model.with({ properties } as never), { threads: 1, ...options })
  return [...found].sort()
}

export const verdicts = ({ properties }) =>
  Object.fromEntries(Object.entries<{ verdict: string }>(properties).map(([name, { verdict }]) => [name, verdict]))

/** Asks a bank for money, and asks again after a timeout. */
export const shop = machine(
  {
    context: { attempts: 0 },
    initial: 'charging',
    states: {
      charging: {
        entry: assign({ attempts: ({ context }) => context.attempts + 1 }),
        invoke: {
          src: 'charge',
          input: ({ context }) => ({ attempt: context.attempts }),
          onDone: 'paid',
          onError: 'failed',
        },
        after: {
          100: [
            { guard: ({ context }) => context.attempts < 2, target: 'charging', reenter: true },
            { target: 'failed' },
          ],
        },
      },
      paid: {},
      failed: {},
    },
  },
  { charge: work },
)

export const bank = machine({
  context: { charges: 0 },
  on: {
    charge: {
      actions: [
        assign({ charges: ({ context }) => context.charges + 1 }),
        reply(({ event }) => ({ type: 'charged', attempt: (event as { attempt?: number }).attempt })),
      ],
    },
  },
})

const job = machine(
  {
    context: ({ input }) => ({ owner: input, tries: 0 }),
    initial: 'waiting',
    states: {
      waiting: { on: { start: 'working' } },
      working: {
        entry: assign({ tries: ({ context }) => context.tries + 1 }),
        invoke: {
          src: 'step',
          onDone: { target: 'finished', actions: sendParent({ type: 'result' }) },
          onError: [{ guard: ({ context }) => context.tries < 2, target: 'resting' }, { target: 'finished' }],
        },
      },
      resting: { after: { 50: 'working' } },
      finished: { type: 'final' },
    },
  },
  { step: work },
)

/** Lets a child work on a promise, twice at most. The child knows the id of its node. */
export const manager = machine(
  {
    context: ({ input }) => ({ id: input.id, results: 0 }),
    initial: 'managing',
    states: {
      managing: {
        invoke: { id: 'job', src: 'job', input: ({ context }) => context.id, onDone: 'over' },
        on: {
          go: { actions: sendTo('job', { type: 'start' }) },
          result: { actions: assign({ results: ({ context }) => context.results + 1 }) },
        },
      },
      over: {},
    },
  },
  { job },
)
