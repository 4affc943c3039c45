/** The contents of a machine's starter notebook, as plain data. Values are source text. */
import type { FileMachine, MachineChoice } from '../../common/editor/firstNotebook.js'
import type {} from '../../runtime/language/questions.js'

/** A way in which made-up values enter the machine: its input, an event, or an outcome of an actor. */
export interface Source {
  readonly kind: 'input' | 'event' | 'resolves' | 'rejects' | 'sends'
  /** Type of the event, or path of the actor. */
  readonly name: string
  /** The most ordinary value comes first. */
  readonly values: readonly string[]
  /** The members of the unions in its type, such as `tone: 'formal'`. The values may lack some. */
  readonly members?: readonly string[]
  /** What a reader must know about the values. */
  readonly notes?: readonly string[]
}

/** Fields of an object whose values are not tried in all combinations. */
export interface Sparse {
  readonly keys: readonly string[]
  /** Every set of this many fields still occurs in all its combinations. */
  readonly together: number
}

export interface Bound {
  /** Keys that lead from the context to the value. */
  readonly path: readonly string[]
  /** Expression for the number, or for the size of the collection. */
  readonly measure: string
  /** 1 for an upper bound, -1 for a lower one. */
  readonly sign: 1 | -1
  readonly limit: number
}

/** The guard of a transition, and what its answer depends on. */
export interface Guard {
  /** Path of the state that has the transition. */
  readonly state: string
  /** Such as `on save`, `always` or `onDone`. */
  readonly trigger: string
  /** The named guards in it for which made-up values may be too poor. */
  readonly opaqueNames: readonly string[]
  /** True if made-up values may fail to pass it, although real ones would. */
  readonly isOpaque: boolean
  /** The keys of the context that it depends on. */
  readonly keys: readonly string[]
  /** All names in its code, and in the code that assigns these keys. */
  readonly words: readonly string[]
}

/** An actor that only waits for timers. */
export interface Pause {
  /** Milliseconds until it settles, or until each of its events; missing if they are not constant. */
  readonly takes?: number
  /** True for a callback that sends one event. */
  readonly sendsOnce: boolean
  /** True for a callback with several timers. */
  readonly hasRivals: boolean
}

/** What a check needs to know of a clock, in milliseconds. */
export interface Clock {
  /** Divides all durations in the machine's code. */
  readonly tick: number
  /** Exceeds them. */
  readonly horizon: number
}

export interface Draft {
  /** Name of the machine's file. */
  readonly file: string
  readonly imported: { readonly exportedAs: string; readonly local: string }
  /** Enums of the file that values may use. */
  readonly enums: readonly string[]
  /** Name of the machine in the file. */
  readonly name: string
  readonly role: string
  readonly machine: string
  /** True if `machine` is only the argument of `createMachine`. */
  readonly isConfig: boolean
  /** Names of the implementations that the application provides. */
  readonly missing: { readonly guards: readonly string[]; readonly actions: readonly string[] }
  /** Names of the delays that the application provides. */
  readonly missingDelays?: readonly string[]
  readonly hasParent: boolean
  /** Ids that the machine passes to `system.get`, and gives to none of its own actors. */
  readonly outsideActors: readonly string[]
  /** True if the role declares them. */
  readonly hasSystem: boolean
  readonly readsTime: boolean
  /** True if several timers may be pending at once. */
  readonly hasRivalTimers: boolean
  /** By the paths of the actors. */
  readonly pauses: { readonly [path: string]: Pause | undefined }
  /** Set if the machine compares times. */
  readonly clock: Clock | undefined
  readonly random?: string
  /** The input is always among them, without values if the machine takes none. */
  readonly sources: readonly Source[]
  /** The handled events that the machine or its actors send themselves. */
  readonly internal: readonly Source[]
  /** Types of the events that plain actions send to the machine. */
  readonly sentByActions: readonly string[]
  /** Types of the declared events for which no state has a transition. */
  readonly ignoredEvents: readonly string[]
  readonly guards: readonly Guard[]
  readonly sparse: readonly Sparse[]
  /** True if an initial state is computed, perhaps from an argument of the factory. */
  readonly hasComputedStart: boolean
  readonly bounds: readonly Bound[]
  /** True if a final state must stay within reach. `undecided` if the bound keeps a check from deciding. */
  readonly finishes: boolean | 'undecided'

  // Only a trial sets the rest.

  /** True if timers fire in any order and the clock stands still, because a check in real time gives no verdict. */
  readonly isUntimed?: boolean
  /** Types of the events that are inputs only because the machine would wait for them in vain. */
  readonly assumedEvents?: readonly string[]
  /** Named guards that give both answers, because no made-up value passes them. */
  readonly openGuards?: readonly string[]
  /** A bound on how many of these conditions on the context are true at once. */
  readonly changes?: { readonly tests: readonly string[]; readonly max: number } | undefined
  /** True if values were removed so that the check ends. */
  readonly isNarrowed?: boolean
  /** Actions that are `null` in `effects`. */
  readonly ignored?: readonly { readonly name: string; readonly note: string; readonly isLastResort?: boolean }[]
  /** Ends a check that has its violation, and too many states to look for all others. */
  readonly search?: { readonly states: number; readonly isRandom: boolean }
  /** States without a way out in which the machine seems meant to stay. */
  readonly lastStates?: readonly string[]
  /** States whose way out lies beyond the bound. */
  readonly undecidedStates?: readonly string[]
  /** States whose way out needs a clock that runs. */
  readonly waitingStates?: readonly string[]
  /** States that the made-up values or the bound may keep the check from entering. */
  readonly missedStates?: readonly string[]
}

export type DraftAnswer =
  { readonly path: string; readonly draft: Draft } | { readonly machines: readonly FileMachine[] }

declare module '../../runtime/language/questions.js' {
  interface Questions {
    /** Proposes a starter notebook for a machine. The request names an empty notebook beside the machine's file. */
    firstNotebook: { asked: MachineChoice; answer: DraftAnswer }
  }
}
