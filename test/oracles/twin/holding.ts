/** Compares moments of the judge with moments of the product. */
import { restartFor } from '../../../server/engine/confinement/index.js'
import { Endless, Fault, type Moment } from './judge.js'
import { placesOf, same, sorted } from './same.js'
import { textOf } from './term.js'

/** A difference between the product and XState. */
export interface Difference {
  readonly way: 'search' | 'search in any order' | 'step' | 'simulation'
  /** Events and timers before the difference. */
  readonly after: readonly string[]
  /** Name of the part that differs. */
  readonly what: string
  readonly judge: string
  readonly ours: string
}

export class Found extends Error {
  constructor(readonly difference: Difference) {
    super('They differ.')
  }
}

/** A moment of the judge, with the index of each of its timers among those of the product. */
export type Agreed = Moment & { readonly places: readonly number[] }

export class Holding {
  constructor(
    readonly way: Difference['way'],
    /** Last event or timer, and the one before it. */
    readonly after?: { readonly what: object; readonly before: Holding },
  ) {}

  /** The same comparison after one more event or timer. */
  next(what: object): Holding {
    return new Holding(this.way, { what, before: this })
  }

  get #path(): readonly string[] {
    return this.after ? [...this.after.before.#path, textOf(this.after.what)] : []
  }

  /**
   * Lets both take a step, and compares the results.
   *
   * @returns `undefined` if both fail, or if the judge may run forever
   */
  agree(judge: () => Moment, ours: () => Moment): Agreed | undefined {
    const [right, fault] = attempt(judge)
    const [own, error] = attempt(ours)
    this.faults(fault, error)
    return right && own && this.moments(right, own)
  }

  moments(judge: Moment, ours: Moment): Agreed {
    const [right, own] = this.way === 'search in any order' ? [judge, ours].map(inAnyOrder) : [judge, ours]
    for (const key of ['at', 'value', 'status', 'context', 'output', 'emitted', 'sent'] as const) {
      if (!same(right[key], own[key])) this.fail(key, right[key], own[key])
    }
    const places = placesOf(right.timers, own.timers) ?? this.fail('timers', right.timers, own.timers)
    return { ...judge, places }
  }

  faults(fault: unknown, error: unknown): void {
    if ((fault || error) && !isSameFault(fault, error)) this.fail('error', fault, error)
  }

  fail(what: string, judge: unknown, ours: unknown): never {
    throw new Found({ way: this.way, after: this.#path, what, judge: textOf(judge), ours: textOf(ours) })
  }
}

const inAnyOrder = (moment: Moment) => sorted(moment) as Moment

/**
 * Are the errors equal? The product adds the place of the error, and advice against loops. If the judge may run for
 * ever, any error is accepted.
 */
export const isSameFault = (fault: unknown, error: unknown): boolean =>
  fault instanceof Endless ||
  (fault instanceof Fault &&
    error !== undefined &&
    (fault.message.startsWith('Infinite loop') || String(error).includes(fault.message)))

/** Returns the result of a function, or its error. */
export function attempt<T>(run: () => T): [value: T | undefined, error: unknown] {
  try {
    return [run(), undefined]
  } catch (error) {
    if (restartFor(error, 'order')) throw error
    return [undefined, error]
  }
}
