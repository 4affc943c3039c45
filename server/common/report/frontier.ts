/** The report of `frontier(...)`: the smallest fault budgets that break each property. Plain JSON. */

import type { Assumption } from './assumptions.js'
import type { MayBeInExercise } from './exercise.js'
import type { StateOutline } from './outline.js'
import type { LimitReport, PropertyKind, Verdict } from './report.js'
import type { Trace } from './trace/trace.js'
import type { Untested } from './untested.js'

/** Fault budgets: how often each fault, input or timer may happen in a run. A missing key is not varied. */
export interface Budgets {
  readonly crash?: number
  readonly loss?: number
  readonly duplication?: number
  readonly partition?: number
  readonly byzantine?: number
  /** Budgets of timers, by name. */
  readonly timers?: { readonly [name: string]: number }
  /** Budgets of inputs, by role and type of event. */
  readonly inputs?: { readonly [role: string]: { readonly [event: string]: number } }
}

/** Budgets that break a property. No smaller budgets are known to break it. */
export interface Breaking {
  readonly budgets: Budgets
  /** Description of the budgets: `1 crash and 2 losses`. */
  readonly name: string
  /**
   * True if these budgets are certainly minimal. False if a limit left smaller budgets undecided, because these may
   * break the property, too.
   */
  readonly least: boolean
  /** One or two sentences about the trace. */
  readonly text: string
  /** Run that breaks the property; for a `reachable`, the run that reaches it. */
  readonly trace: Trace
}

/** Result for one property. */
export interface FrontierProperty {
  readonly kind: PropertyKind
  /**
   * `violated`: some budgets up to `upTo` break the property. `holds`: none of them breaks it, and all were explored
   * completely. `unknown`: none is known to break it, but some are undecided. A `reachable` holds if it can be reached
   * with some of these budgets, and is violated if it can be reached with none.
   */
  readonly verdict: Verdict
  /** One or two sentences for a reader. */
  readonly text: string
  /** Reasons why a `holds` says less than it seems to. `undefined` if none is known. */
  readonly untested?: readonly Untested[]
  /** True if the property may hold only because nothing was tested. Such a verdict gets no check mark. */
  readonly mayBeVacuous?: true
  /** Smallest budgets that break the property (for a `reachable`: that reach it), each with its run. */
  readonly minimal: readonly Breaking[]
  /**
   * Largest budgets with which the property was shown to hold (for a `reachable`: not to be reached). The same is true
   * for all smaller budgets.
   */
  readonly safe: readonly Budgets[]
  /** Budgets for which the result is unknown, because the check reached a limit. */
  readonly unknown: readonly Budgets[]
  /** Smallest breaking budgets that the option `expect` asked for. `undefined` if it did not mention the property. */
  readonly expected?: readonly Budgets[]
  /**
   * True if no budget is undecided and, if `expect` mentioned the property, its smallest breaking budgets are the
   * expected ones.
   */
  readonly asExpected: boolean
}

/** The result of `frontier(...)`. `P` are the names of the properties. */
export interface FrontierReport<P extends string = string> extends MayBeInExercise {
  readonly type: 'frontier'
  readonly version: 1
  readonly protocol: string
  /** Upper limits. All budgets from 0 up to these were examined. */
  readonly upTo: Budgets
  /** Other assumptions of the model, one phrase each. */
  readonly assumptions: readonly string[]
  /** The same assumptions as records, in the same order. Stored reports of earlier releases lack them. */
  readonly assumed?: readonly Assumption[]
  /** The sizes, faults and bounds in short, for one line. */
  readonly briefAssumptions?: readonly string[]
  readonly asExpected: boolean
  readonly properties: { readonly [K in P]: FrontierProperty }
  readonly statistics: {
    /** Number of different budgets that were examined. */
    readonly budgets: number
    /** Number of checks. The results for all other budgets follow from them. */
    readonly checks: number
    /** Number of distinct states, summed over all checks. */
    readonly distinct: number
    /** Duration of all checks, in seconds of real time. */
    readonly seconds: number
  }
  readonly limits: readonly LimitReport[]
  /** Non-fatal failures, such as a failed cleanup, one sentence each. `undefined` if there are none. */
  readonly warnings?: readonly string[]
  /** Outline of each role's machine, for drawing. */
  readonly machines?: { readonly [role: string]: StateOutline }
}

/** Names of the budgets, in the order in which all outputs show them. */
const words: readonly [Exclude<keyof Budgets, 'inputs' | 'timers'>, one: string, many: string][] = [
  ['crash', 'crash', 'crashes'],
  ['loss', 'loss', 'losses'],
  ['duplication', 'duplicate', 'duplicates'],
  ['partition', 'partition', 'partitions'],
  ['byzantine', 'byzantine message', 'byzantine messages'],
]

/** Returns for each budget its name (the heading of a column), its description and its size. */
export function budgetEntries(
  budgets: Budgets,
): { readonly name: string; readonly text: string; readonly max: number }[] {
  const faults = words.flatMap(([key, one, many]) => {
    const max = budgets[key]
    return max === undefined ? [] : [{ name: many, text: `${max} ${max === 1 ? one : many}`, max }]
  })
  const counted = (name: string, max: number) => ({ name, text: `${name} ${max === 1 ? 'once' : `${max} times`}`, max })
  const inputs = Object.entries(budgets.inputs ?? {}).flatMap(([role, events]) =>
    Object.entries(events).map(([event, max]) => counted(`input ${event} to ${role}`, max)),
  )
  const timers = Object.entries(budgets.timers ?? {}).map(([name, max]) => counted(`timer ${name}`, max))
  return [...faults, ...inputs, ...timers]
}

/**
 * Describes budgets: `1 crash and 2 losses`. If all are 0: `no fault`, or `none of these` if there are inputs or timers
 * among them.
 */
export function budgetText(budgets: Budgets): string {
  const some = budgetEntries(budgets).filter(({ max }) => max > 0)
  const texts = some.map(({ text }) => text)
  if (texts.length > 1) return `${texts.slice(0, -1).join(', ')} and ${texts[texts.length - 1]}`
  return texts[0] ?? (budgets.inputs || budgets.timers ? 'none of these' : 'no fault')
}
