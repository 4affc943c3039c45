/**
 * The state of the running step, or of the running function of a property. The user's code reaches us through patched
 * globals, which cannot be given a parameter. One object is enough, because steps are synchronous.
 */
import { withCleanup } from '../../../../protocols/model/cleanups.js'
import type { Cure } from '../../../../protocols/model/errorSubject.js'
import { clockOfNode, type Protocol, ProtocolError, type Role } from '../../../../protocols/model/index.js'
import { refusal } from '../../../../protocols/model/refusal.js'
import type { IdFormat } from '../../../common/report/idFormat.js'
import { itemsIn } from '../../code/items.js'
import type { Items } from '../effects/storedItems.js'
import type { Substitutions } from '../substitutions.js'
import type { ForgottenOrders } from './forgottenOrders.js'
import type { Choices } from './reruns/choices.js'

export interface Chooser {
  /** Returns one of the options. @param probability see `drawnIndex` */
  choose(options: readonly unknown[], probability: number | undefined, isChance?: true): unknown
}

class RunningStep {
  /** Counts the runs of guards and actions. A step may have several; see {@link nextRun}. */
  run = 0
  /** Names of the actions of this run so far. */
  actions: string[] = []
  /** Number of times that this run has drawn the only random number of its role. */
  fixedDraws = 0
  /** Name of the property or condition whose function is running. */
  property: string | undefined
  /** True while an action runs that the step can do without. It uses no clock or counter, and a refusal only skips it. */
  isTentative = false

  /** `undefined` unless a node's machine is running in a model. */
  sources: Sources | undefined
  /** Implements `choose()`; `undefined` while no step of a node runs. */
  chooser: Chooser | undefined
  /** The ids, random numbers and choices so far; see {@link withDraws}. */
  draws: (string | number)[] | undefined

  /** The node's time, or a message that explains why it has no clock; `undefined` while no machine runs. */
  time: number | string | undefined
  /** By how much the machine has adjusted its clock since that time was set, in microseconds. */
  clockTurned = 0
  /** Number of times that machines have read or adjusted their clocks. */
  clockReads = 0
  /** Number of times that they have adjusted them. */
  clockTurns = 0

  /** True while a user function runs whose result must be the same in every order; see orders.ts. */
  isInAnyOrder = false
  /** True while a user function runs whose arguments record their reads. */
  hasProxies = false
  /** Number of times that an order was read, or passed on to a copy. */
  orderReads = 0
  /** Set once the function has read the keys of a watched object. */
  movingKeys: ForgottenOrders | undefined
  /** Set while the function runs again with other orders. */
  orderChoices: Choices | undefined
  /** Those of the search whose function runs again. */
  rerunOrders: ForgottenOrders | undefined
}

export const running = new RunningStep()

/** Sets a field while `work` runs. */
export function during<K extends keyof RunningStep, T>(field: K, value: RunningStep[K], work: () => T): T {
  const before = running[field]
  running[field] = value
  return withCleanup(work, () => (running[field] = before))
}

/** Marks the start of a new run of a machine's guards and actions. */
export function nextRun(): void {
  running.run++
  if (running.actions.length > 0) running.actions = []
  running.fixedDraws = 0
}

/** The running node's sources, for code that also runs under XState's own `createActor`. */
export const sourcesOfNode = (): Sources | undefined => (clockOfNode in globalThis ? running.sources : undefined)

export function noteDraw<T extends string | number>(value: T): T {
  running.draws?.push(value)
  return value
}

/** Collects the ids, random numbers and choices that a piece of a step gets. What it makes may keep them out of sight. */
export function withDraws<T>(work: () => T): { result: T; draws: readonly (string | number)[] } {
  const draws: (string | number)[] = []
  const passOn = () => running.draws?.push(...draws)
  return { result: withCleanup(() => during('draws', draws, work), passOn), draws }
}

/** Remembers the latest actions of a step, so that a refusal can say which of them a model might do without. */
export const skipSuspects = (why: string): Cure => ({
  kind: 'skipAction',
  why,
  suspects: [...new Set(running.actions.toReversed())],
})

interface Builtin {
  readonly name: string
  readonly type?: string
  resolve(...args: unknown[]): unknown
}

/** A copy of an assigner that notes when it runs. Any other action of XState is returned as it is. */
export function noting(action: object, name: string): object {
  const builtin = action as Builtin
  if (builtin.type !== 'xstate.assign') return action
  const resolve = (...args: unknown[]) => {
    running.actions.push(name)
    return builtin.resolve(...args)
  }
  return Object.assign(
    Object.defineProperty(() => {}, 'name', { value: builtin.name }),
    builtin,
    // A compiled step assigns by itself.
    { resolve: Object.assign(resolve, { noted: { name, resolve: builtin.resolve } }) },
  )
}

export interface SourceOptions extends Pick<Role, 'now' | 'random' | 'runs'> {
  /** May a handler reuse the number of an answered call? Not with duplicates, or if the model frees numbers itself. */
  readonly keepsAnsweredNumbers?: boolean
  /** The nodes to which the node has a connection. */
  readonly connected?: readonly string[]
  /** The keys that the node keeps in a crash. Empty if the protocol declares none that can hit it. */
  readonly survivingKeys?: readonly string[]
  /** True if the protocol's timing bounds how late a timer fires. */
  readonly isTimed?: boolean
  /** As in its `NodeKind`. */
  readonly isGenerated?: boolean
  readonly protocol?: Protocol
}

/** What a machine gets when it asks for the time, a random number or an id. */
export interface Sources {
  readonly options: SourceOptions
  readonly substitutions: Substitutions
  /** The node's counters, which are part of its state. */
  readonly names: {
    readonly prefixes: Set<string>
    readonly floors: Readonly<Record<string, number>>
    count(name: string): number
    takeCallNumber(): number
  }
  /** The node's browser storage in the running step. */
  items: Items | undefined
  /** In a simulation: the part of a millisecond that the node's clock leaves out. */
  clockFraction: (() => number) | undefined
  id(format: IdFormat): string
  /**
   * For `randomBytes` in a role without `random`. The bytes are an id in hexadecimal, which is their most common use.
   */
  bytes(count: number): Buffer
  /** For `randomInt` in a role without `random`: a number from 0 to 1 that picks one of `count` results. */
  share(count: number): number
  /** Should `structuredClone` copy a repeated object again? Equal objects are one in a state, but not in XState. */
  clonesAgain(object: object): boolean
  /** Like `Date.now()`; `undefined` if the role does not say what that returns. */
  now(): number | undefined
  /** Like `Math.random()`; `undefined` in a check if the role does not say what that returns. */
  random(): number | undefined
}

/** The chooser of checks, simulations and running nodes, for `choose()` and `toss()`. */
export function nodeChooser(
  options: readonly unknown[] | Set<unknown>,
  probability?: number,
  isChance?: true,
): unknown {
  if (!running.chooser || running.isTentative) {
    throw refusal(
      new ProtocolError(
        'choose() and toss() are for the machines of nodes. Let a node choose, and read the result in its context or in ' +
          'what it emits. For several initial states, there is also `input: () => oneOf(...)`.',
      ),
    )
  }
  const list = Array.isArray(options) ? options : [...itemsIn(options as Set<unknown>)]
  const chosen = running.chooser.choose(list, probability, isChance)
  if (running.draws) noteDraw(list.findIndex((option) => Object.is(option, chosen)))
  return chosen
}
