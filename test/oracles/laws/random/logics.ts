/** The actors and the plain actions of random machines. */
import { createMachine, fromCallback, fromObservable, fromPromise, sendParent } from 'xstate'
import { send } from '../../../../protocols/model/index.js'

const neverRuns = (): never => {
  throw new Error('The body of an actor runs.')
}

const promise = fromPromise(neverRuns)

/** It wakes up by a timer or when it is poked, waits for a promise whose error rises, and then tells another node. */
const kid = createMachine(
  {
    context: ({ input }) => ({ to: (input as { to?: string }).to }),
    initial: 'idle',
    states: {
      idle: { on: { poke: 'busy' }, after: { 20: { target: 'busy', actions: sendParent({ type: 'u' }) } } },
      busy: {
        invoke: {
          src: 'promise',
          onDone: [
            { guard: ({ context }) => context.to === undefined, target: 'end' },
            { target: 'end', actions: send(({ context }) => context.to, { type: 'b' }) },
          ],
        },
        on: { poke: { target: 'idle', actions: sendParent({ type: 'j' }) } },
      },
      end: { type: 'final' },
    },
  },
  { actors: { promise } },
)

export const logics = {
  promise,
  call: promise,
  callback: fromCallback(neverRuns),
  observable: fromObservable(neverRuns),
  kid,
}

const stats = { audits: 0 }
const auditLog: object[] = []

export const plainActions = {
  /** It changes only plain memory. At the input `j` it then throws, because no context has a user. */
  audit: ({ context, event }: { context: { user: { name: string } }; event: { type: string } }) => {
    stats.audits++
    auditLog.push({ type: event.type, at: Date.now() })
    if (event.type === 'j') auditLog.push({ by: context.user.name })
  },
  notify: () => clearTimeout(setTimeout(() => {})),
  idle: () => {},
  track: () => clearTimeout(setTimeout(() => {})),
  /** Except at the start, it throws before its effect, because no context has a user. */
  trackUser: ({ context, event }: { context: { user: { delay: number } }; event: { type: string } }) =>
    clearTimeout(setTimeout(() => {}, event.type === 'xstate.init' ? 0 : context.user.delay)),
}
