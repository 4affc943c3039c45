/** Compares an outcome with the serial ones. */
import { getOrMake } from '../../../common/util/collections.js'
import { type ExecutionOutcome, precedes, type Run } from './outcome.js'
import { type SerialOrders, type SerialOutcome, turnsOf } from './search.js'
import { areAlike, compound, type Term } from './terms.js'

const termsOf = (runs: readonly Run[]): Term[] => runs.map(({ term }) => term)

const skeletonOf = (runs: readonly Run[], held: Term): string =>
  compound([held, compound(termsOf(runs), true)]).skeleton

const termOf = (runs: readonly Run[], held: Term, expiring: readonly Term[]): Term =>
  compound([held, ...termsOf(runs), ...expiring])

const contentKeyOf = ({ held, expiring }: ExecutionOutcome): string => compound([held, compound(expiring, true)]).key

export class Comparison {
  /** By the skeletons of their terms. */
  readonly #serial: ReadonlyMap<string, readonly SerialOutcome[]>
  /** By request: the forms of the results with which it has changed something in a serial order. */
  readonly #successes = new Map<string, Map<string, readonly string[]>>()

  constructor(readonly orders: SerialOrders) {
    this.#serial = Map.groupBy(orders.outcomes, ({ runs, held }) => skeletonOf(runs, held))
    for (const outcome of orders.outcomes) {
      const { runs, order, before, hasLapses } = outcome
      const last = runs.findLast(({ node }) => node === order.at(-1))
      if (!last || last.hasFailed || hasLapses || contentKeyOf(outcome) === contentKeyOf(before!)) continue
      getOrMake(this.#successes, last.request, () => new Map()).set(last.form.join(), last.form)
    }
  }

  /** Is it the outcome of a serial order of its runs, perhaps without some that have given up? */
  allows(outcome: ExecutionOutcome): boolean {
    return this.excusedIn(outcome) !== undefined
  }

  /** The runs that have given up, and that a serial order has to do without. `undefined` if there is none even so. */
  excusedIn(outcome: ExecutionOutcome): Run[] | undefined {
    const [optional, needed] = [true, false].map((is) => outcome.runs.filter((run) => this.hasGivenUp(run) === is))
    const leftOut = (runs: readonly Run[], [next, ...rest]: readonly Run[]): Run[] | undefined => {
      if (next) return leftOut([...runs, next], rest) ?? leftOut(runs, rest)
      return this.#has(runs, outcome) ? optional.filter((run) => !runs.includes(run)) : undefined
    }
    return leftOut(needed, optional)
  }

  /**
   * Has it told its caller that it has not done its work? A result such as `'busy'` does so if the same request has
   * work to do, and never says that when it has done it. A run that only reads must give a serial result.
   */
  hasGivenUp(run: Run): boolean {
    const successes = [...(this.#successes.get(run.request)?.values() ?? [])]
    const saysMore = (success: readonly string[]) => run.form.some((part) => !success.includes(part))
    return run.hasFailed || (successes.length > 0 && successes.every(saysMore))
  }

  /** An expiry between two serial runs would excuse many a race in which nothing has expired. */
  #has(runs: readonly Run[], outcome: ExecutionOutcome): boolean {
    const similar = this.#serial.get(skeletonOf(runs, outcome.held)) ?? []
    return similar.some((serial) => (outcome.hasLapses || !serial.hasLapses) && explains(serial, runs, outcome))
  }
}

/** The serial outcome may have more keys that expire, but only if a key has expired in this one. */
function explains(
  serial: SerialOutcome,
  runs: readonly Run[],
  { held, expiring, hasLapses }: ExecutionOutcome,
): boolean {
  if (!hasLapses && expiring.length !== serial.expiring.length) return false
  const turns = turnsOf(serial)
  const fits = (run: Run, turn: Run, taken: readonly Run[]) =>
    run.term.skeleton === turn.term.skeleton && !taken.some((earlier) => precedes(run, earlier))
  for (const ordered of partners(turns, runs, fits))
    for (const kept of partners(expiring, serial.expiring, (a, b) => a.skeleton === b.skeleton))
      if (areAlike(termOf(ordered, held, expiring), termOf(turns, serial.held, kept))) return true
  return false
}

/** Each way to give every item a partner of its own. @param fits also gets the partners of the earlier items */
function* partners<T>(
  items: readonly T[],
  offered: readonly T[],
  fits: (partner: T, item: T, taken: readonly T[]) => boolean,
  taken: readonly T[] = [],
): Generator<readonly T[]> {
  if (taken.length === items.length) return yield taken
  for (const partner of offered)
    if (!taken.includes(partner) && fits(partner, items[taken.length], taken))
      yield* partners(items, offered, fits, [...taken, partner])
}
