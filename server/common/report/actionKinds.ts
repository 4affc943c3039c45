/**
 * Table of the kinds of actions. Code that treats two kinds differently asks for a trait and not for a name, so that a
 * new kind is a new row.
 */
import { l10n } from '../util/l10n.js'

/** Traits of one kind of action. */
export interface ActionTraits {
  /** Stands for the kind in the engines. It never changes: checkpoints, hashes of runs and the core contain it. */
  readonly number: number
  /**
   * What the action is about, and so which operands it has and which node acts. `node`: something happens to a node as
   * a whole, such as a crash. `lie`: a message that a Byzantine node makes up.
   */
  readonly subject: 'message' | 'timer' | 'input' | 'node' | 'lie' | 'network' | 'time'
  /** Path of the protocol's option that allows the action. */
  readonly option?: readonly string[]
  /** The budget that it spends: its `slot` in the environment state, and what it counts. */
  readonly budget?: { readonly slot: string; readonly of: string }
  /** Its level of fairness, or the key of `fairness` that sets it. Messages, timers and inputs have theirs by name. */
  readonly fairness?: 'weak' | 'strong' | 'restarts' | 'heals'
  /** True for an injected failure. The explorer can leave these out, and the debugger can stop at them. */
  readonly isFault?: true
  /** True if it happens spontaneously, so a random search rations it. All other actions follow from these. */
  readonly isCause?: true
  /** True if a counterexample should have as few of these as possible. */
  readonly isAvoided?: true
  /** True if it decides whether other events reach a node, so that in virtual time it matters without causing any. */
  readonly isDisruption?: true
  /** Words for an action whose subject is a node. */
  readonly words?: {
    readonly sentence: (node: string) => string
    /** Follows the node's name on an edge of the explorer's map. */
    readonly verb: string
    /** Text at its mark in a diagram. */
    readonly label: () => string
    /** Its mark in a plain-text diagram. */
    readonly mark: string
  }
}

const fault = { isFault: true, isCause: true, isAvoided: true } as const
const ofNode = { subject: 'node', isAvoided: true, isDisruption: true } as const

export const actionKinds = {
  deliver: { number: 0, subject: 'message' },
  duplicate: {
    number: 1,
    subject: 'message',
    ...fault,
    option: ['network', 'duplication'],
    budget: { slot: 'duplication', of: 'duplicates' },
  },
  lose: {
    number: 2,
    subject: 'message',
    ...fault,
    isDisruption: true,
    option: ['network', 'loss'],
    budget: { slot: 'loss', of: 'losses' },
  },
  timer: { number: 3, subject: 'timer', isCause: true },
  input: { number: 4, subject: 'input', isCause: true },
  crash: {
    number: 5,
    ...ofNode,
    ...fault,
    option: ['faults', 'crash'],
    budget: { slot: 'crash', of: 'crashes' },
    words: {
      sentence: (id) => l10n.t('{0} crashes', id),
      verb: 'crashes',
      label: () => l10n.t('crash'),
      mark: '✖ crash',
    },
  },
  restart: {
    number: 6,
    ...ofNode,
    option: ['faults', 'crash', 'restart'],
    fairness: 'restarts',
    words: {
      sentence: (id) => l10n.t('{0} starts again', id),
      verb: 'restarts',
      label: () => l10n.t('restarts'),
      mark: '↻ restart',
    },
  },
  partition: {
    number: 7,
    subject: 'network',
    ...fault,
    isDisruption: true,
    option: ['faults', 'partition'],
    budget: { slot: 'partitions', of: 'partitions' },
  },
  heal: { number: 8, subject: 'network', option: ['faults', 'partition'], fairness: 'heals' },
  byzantine: {
    number: 9,
    subject: 'lie',
    ...fault,
    option: ['faults', 'byzantine'],
    budget: { slot: 'byzantine', of: 'byzantine messages' },
  },
  stabilise: { number: 10, subject: 'time', option: ['timing'], fairness: 'weak' },
  // With weak fairness, time could stand still forever in a loop with a state in which no tick is possible.
  tick: { number: 11, subject: 'time', option: ['timing'], fairness: 'strong' },
  join: {
    number: 12,
    ...ofNode,
    isCause: true,
    option: ['membership', 'join'],
    budget: { slot: 'join', of: 'joins' },
    words: { sentence: (id) => l10n.t('{0} joins', id), verb: 'joins', label: () => l10n.t('joins'), mark: '↻ joins' },
  },
  leave: {
    number: 13,
    ...ofNode,
    ...fault,
    option: ['membership', 'leave'],
    budget: { slot: 'leave', of: 'leaves' },
    words: {
      sentence: (id) => l10n.t('{0} leaves', id),
      verb: 'leaves',
      label: () => l10n.t('leaves'),
      mark: '✖ leaves',
    },
  },
  disconnect: {
    number: 14,
    subject: 'network',
    ...fault,
    isDisruption: true,
    option: ['network', 'connections', 'breaks'],
  },
} as const satisfies Record<string, ActionTraits>

export type ActionName = keyof typeof actionKinds
type Subject = ActionTraits['subject']

/** Names of the kinds with a subject. */
export type NameAbout<S extends Subject> = {
  [Name in ActionName]: (typeof actionKinds)[Name]['subject'] extends S ? Name : never
}[ActionName]

/** Names of all kinds, by their numbers. */
export const actionNames = Object.keys(actionKinds) as readonly ActionName[]

/** Traits of a kind. The other entries of logs and simulated runs, such as `event`, have none. */
export const actionTraits = (name: string): Partial<ActionTraits> => actionKinds[name as ActionName] ?? {}

export const namesAbout = <S extends Subject>(...subjects: S[]) =>
  actionNames.filter((name): name is NameAbout<S> => subjects.includes(actionKinds[name].subject as S))

/** Kinds that are written with a node as their value: `{ crash: 'server1' }`. */
export const kindsWithNode = namesAbout('node')
/** Kinds that are written with an event as their value: `{ deliver: 'vote', to: 'server1' }`. */
export const kindsWithEvent = namesAbout('message', 'input', 'lie')
