/**
 * Types for what static analysis finds in a machine's source. Each item has its source location. `complete: false` and
 * {@link Machine.unfollowed} mark parts that could not be read.
 */
import type ts from 'typescript'
import { actorTrigger } from '../../../common/wording/transitions.js'
import type { Code, Name, Place, Unfollowed } from './reading/place.js'

export type ImplementationKind = 'guard' | 'action' | 'delay' | 'actor'

/** A named guard, action, delay or actor, from `setup`, `provide` or the second argument of `createMachine`. */
export interface Implementation {
  readonly kind: ImplementationKind
  readonly name: Name
  /** The code that the name stands for. */
  readonly value: Code
  /** For an actor: its machine, if it is one. */
  readonly machine?: Machine
  /** For a guard: its structure. */
  readonly guard?: Guard
  /** For an action: its effects. */
  readonly effects: readonly Effect[]
}

/** A use of an implementation's name. */
export interface Use {
  readonly kind: ImplementationKind
  readonly name: Name
}

/** An event type that `types.events` declares, or an observation type that `types.emitted` declares. */
export interface EventType {
  readonly type: Name
  /** Fields except `type`, as far as they can be read. */
  readonly fields: readonly Field[]
  /** True if declared as `Message<...>`. The network adds `from` to such a message. */
  readonly message: boolean
}

export interface Field {
  readonly name: Name
  readonly optional: boolean
}

/** A call of `setup(...)`. */
export interface Setup extends Code {
  readonly implementations: readonly Implementation[]
  /** The event types in `types.events`; `undefined` if none are declared. */
  readonly events?: Declared<EventType>
  readonly emitted?: Declared<EventType>
  readonly context?: Declared<Field>
  readonly tags?: readonly Name[]
  /** False if some implementations cannot be read. */
  readonly complete: boolean
}

/** Members that a type declares. `complete` is false if some cannot be read. */
export interface Declared<T> extends Place {
  readonly members: readonly T[]
  readonly complete: boolean
}

export interface Machine extends Code {
  /** Identifies the machine within its `MachineIndex`. */
  readonly key: string
  /** Variable that holds the machine. */
  readonly variable?: Name
  /** The `setup(...)` of the machine; `undefined` for a plain `createMachine`. */
  readonly setup?: Setup
  /** The machine that defines the states: this one, or the one at the start of its chain of `.provide(...)` calls. */
  readonly origin: Machine
  readonly root: StateNode
  /** All states. The root comes first, and each state comes before its children. */
  readonly states: readonly StateNode[]
  /** All implementations that the machine runs with. */
  readonly implementations: readonly Implementation[]
  /** Implementations from this `.provide(...)`, or from the second argument of `createMachine`. */
  readonly provided: readonly Implementation[]
  /** False if some implementations cannot be read. */
  readonly allImplementations: boolean
  /** Value of `context` in the configuration. */
  readonly context?: Code
  readonly unfollowed: readonly Unfollowed[]
}

export interface StateNode {
  readonly machine: Machine
  /** Last key of the path; `''` for the root. */
  readonly key: string
  /** Keys from the child of the root down to this state; empty for the root. */
  readonly path: readonly string[]
  /** The state's key in the source; `undefined` for the root. */
  readonly name?: Name
  /** Range of the state's whole `key: { ... }` property; for the root, of the machine's configuration. */
  readonly place: Place
  /** The object that describes the state. */
  readonly body: Code
  readonly id?: Name
  readonly type: 'atomic' | 'compound' | 'parallel' | 'final' | 'history'
  readonly tags: readonly Name[]
  readonly initial?: Target
  /** Value of `initial`, even if it cannot be read. */
  readonly initialAt?: Code
  readonly parent?: StateNode
  readonly children: readonly StateNode[]
  /** False if some children may not have been read. */
  readonly complete: boolean
  /** Transitions of `on`, `after`, `always`, `onDone` and `invoke`, in the order of the text. */
  readonly transitions: readonly Transition[]
  readonly entry: readonly Effect[]
  readonly exit: readonly Effect[]
  readonly invokes: readonly Invocation[]
  /** Value of `on`. Its keys are event types. */
  readonly on?: Code
  /** Value of `after`. Its keys are delays. */
  readonly after?: Code
}

export interface Invocation extends Code {
  readonly src?: Use
  readonly id?: Name
}

/** Event or condition that a transition waits for. */
export type Trigger =
  | { readonly kind: 'event'; readonly type: Name }
  | { readonly kind: 'always' }
  /** A named delay, or a number of milliseconds. */
  | { readonly kind: 'after'; readonly delay: Name }
  /** `route` of a state with an id. The event `xstate.route` leads to that state from any other. */
  | { readonly kind: 'route' }
  /** `onDone` of a state. */
  | { readonly kind: 'done' }
  /** `onDone`, `onError` or `onSnapshot` of an invoked actor. `invocation` is its index in the state's `invoke`. */
  | { readonly kind: 'actor'; readonly of: 'onDone' | 'onError' | 'onSnapshot'; readonly invocation: number }

export interface Transition extends Code {
  /** State that declares the transition. */
  readonly from: StateNode
  readonly trigger: Trigger
  /** Index among the transitions of the same state and trigger. XState tries them in this order. */
  readonly order: number
  /** The transition's target states. Empty if it does not leave its state. */
  readonly targets: readonly Target[]
  readonly guard?: Guard
  readonly actions: readonly Effect[]
  readonly reenter: boolean
  /** Location of a target that XState ignores, because it is a bare string in an array of `after` transitions. */
  readonly lost?: Place
}

/** A named state: the target of a transition, the value of `initial`, or a state that a property asks for. */
export interface Target {
  /** Name as written. */
  readonly name: Name
  readonly state?: StateNode
  /**
   * True if the state certainly does not exist. In a partly known machine, it can be false although `state` is unset.
   */
  readonly missing: boolean
}

export type Guard =
  | ({ readonly kind: 'named'; readonly use: Use } & Code)
  | ({ readonly kind: 'and' | 'or' | 'not'; readonly guards: readonly Guard[] } & Code)
  | ({ readonly kind: 'stateIn'; readonly target?: Target } & Code)
  /** A function. `constant` is its result if it always returns the same boolean. */
  | ({ readonly kind: 'inline'; readonly constant?: boolean } & Code)
  | ({ readonly kind: 'unknown' } & Code)

export type SendKind = 'send' | 'reply' | 'broadcast' | 'sendTo' | 'sendParent' | 'forwardTo' | 'raise' | 'emit'

export type Effect =
  | ({ readonly kind: 'named'; readonly use: Use } & Code)
  /** An `assign`. Its uses are the actors that it spawns by name. A key that cannot be read is `undefined`. */
  | ({ readonly kind: 'assign'; readonly keys: readonly (string | undefined)[]; readonly uses: readonly Use[] } & Code)
  | Sending
  /** A plain function. `dropped`: its calls of action creators whose results nobody uses. */
  | ({ readonly kind: 'inline'; readonly dropped: readonly ts.CallExpression[] } & Code)
  /** `enqueueActions(...)`, with the actions that any path through its function enqueues. */
  | ({
      readonly kind: 'enqueue'
      readonly effects: readonly Effect[]
      readonly checks: readonly Guard[]
      readonly dropped?: readonly ts.CallExpression[]
    } & Code)
  /** `cancel`, `log`, `stopChild`, `spawnChild`, `invoke` and `respond` of the library, and others. */
  | ({ readonly kind: 'other'; readonly creator: string; readonly uses: readonly Use[] } & Code)
  | ({ readonly kind: 'unknown' } & Code)

/** A sent message, a raised event or an emitted observation. */
export interface Sending extends Code {
  readonly kind: 'send-message'
  readonly how: SendKind
  /** Name of the receiver, if it is a literal. */
  readonly receiver?: Name
  readonly messages: readonly SentMessage[]
  /** The expression that passes on the event being handled, as in `({ event }) => event`. */
  readonly forwarded?: Code
  /** False if the source does not show all messages. */
  readonly complete: boolean
  readonly uses: readonly Use[]
}

export interface SentMessage {
  readonly type: Name
  readonly body: Code
  /** The fields that the message's object literal lists, except `type`. */
  readonly fields: readonly Name[]
  /** True if a spread may add more fields. */
  readonly open: boolean
}

/** A mutable version of a type, used while the object is being built. */
export type Draft<T> = { -readonly [K in keyof T]: T[K] }

/** Trigger of a transition, in the format of `TransitionId.on`. */
export function triggerText({ trigger }: Transition): string {
  switch (trigger.kind) {
    case 'event':
      return `on ${trigger.type.name}`
    case 'after':
      return `after ${trigger.delay.name}`
    case 'always':
      return 'always'
    case 'route':
      return 'on xstate.route'
    case 'done':
      return 'when done'
    case 'actor':
      return actorTrigger(trigger.of, trigger.invocation)
  }
}

/** The event type or the delay under which a transition is written. */
export const triggerName = ({ trigger }: Transition): Name | undefined =>
  trigger.kind === 'event' ? trigger.type : trigger.kind === 'after' ? trigger.delay : undefined
