/**
 * Finds the facts that decide a predicate's value. It starts from all facts that the predicate read, and drops each one
 * whose value cannot flip the result. Only some alternative values are tried, so the selection may be imperfect, but it
 * is never false: a reason only states facts.
 */

import { getOrMake } from '../../../common/util/collections.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { isTime } from '../../../common/wording/times.js'
import { pure, tryBriefly } from '../../confinement/index.js'
import { type Fact, isSameIn, keyOf, placesIn, StateProxies, type StateView } from './facts.js'

/** A predicate over one state, or over the states before and after a step. */
export type Predicate = (...states: never[]) => unknown

export interface Decision {
  /** The facts that determine the predicate's result, in the order in which it read them. */
  readonly facts: readonly Fact[]
  /** Returns the numbers that would flip the result if the fact had them as its value. */
  flippingValues(fact: Fact, numbers: readonly number[]): number[]
}

/**
 * Work limits: predicate evaluations, facts read, evaluations per alternative value, alternative values, and states.
 */
const maxRuns = 1500
const maxReads = 200_000
const maxTrials = 24
const maxValues = 6
const maxStates = 60
/** Fraction of the work budget during which trials may change several facts at once. */
const thoroughShare = 0.3

/**
 * @param given arguments of the predicate
 * @param run states of the trace, from which other values of facts are taken
 * @param lasting states that repeat forever. Facts that hold in all of them are preferred.
 * @returns `undefined` if the predicate cannot be followed
 */
export function decisionOf(
  predicate: Predicate,
  given: readonly StateView[],
  run: readonly StateView[],
  lasting: readonly StateView[] = [],
): Decision | undefined {
  const trials = unlessThrown(() => tryBriefly(() => new Trials(predicate, given, run.slice(-maxStates))))
  if (!trials?.isFaithful) return undefined
  const facts = unlessThrown(() => tryBriefly(() => trials.deciding(lasting)))
  return {
    facts: facts ?? trials.read,
    flippingValues: (fact, numbers) =>
      (facts && unlessThrown(() => tryBriefly(() => trials.flippingValues(fact, numbers)))) || [],
  }
}

/** `held` of `accounts.b.held`: the entries of a table have the same keys. */
const lastKeyOf = ({ kind, name }: Fact): string => (kind === 'context' ? name.replace(/.*\./, '') : name)

type Changes = ReadonlyMap<Fact, unknown>

class Trials {
  /** Facts that the predicate reads of its real arguments. */
  readonly read: readonly Fact[]
  /** True if the predicate gives the same result on the proxies as on the real states. Identity checks may differ. */
  readonly isFaithful: boolean
  readonly #proxies: StateProxies
  readonly #result: boolean
  readonly #others = new Map<Fact, readonly unknown[]>()
  /** Fraction of the work budget used so far. */
  #spent = 0
  /**
   * Cap on reads per evaluation, far above normal: substituted values may create a cycle that the predicate follows
   * forever.
   */
  #maxReadsInRun = 2000

  constructor(
    readonly predicate: Predicate,
    readonly given: readonly StateView[],
    readonly run: readonly StateView[],
  ) {
    this.#result = Boolean(predicate(...(given as never[])))
    this.#proxies = new StateProxies(given)
    this.#proxies.open(() => this.#try(new Map()))
    const { result, read } = this.#try(new Map())
    this.read = read
    this.isFaithful = result === this.#result
  }

  deciding(lasting: readonly StateView[]): Fact[] {
    const kept = new Set(this.read)
    const opposites = this.#opposites()
    // With many similar nodes, test only the first few and the one read last, and assume the same for the rest.
    const answers = new Map<string, boolean[]>()
    const isNeeded = (fact: Fact) => {
      const kind = `${fact.node?.role} ${fact.argument} ${fact.kind} ${fact.name} ${keyOf(this.#proxies.actual(fact))}`
      const known = answers.get(kind) ?? []
      const isSettled = known.length >= maxValues && known.every((answer) => answer === known[0])
      if (isSettled && fact.node !== this.read.at(-1)?.node) return known[0]
      answers.set(kind, [...known, this.#isNeeded(fact, kept, opposites)])
      return answers.get(kind)!.at(-1)
    }
    const lasts = (fact: Fact) => lasting.every((state) => isSameIn(fact, state, this.given[0]))
    for (const fact of [...this.read.filter((fact) => !lasts(fact)), ...this.read.filter(lasts)]) {
      if (fact.kind !== 'network' && !isNeeded(fact)) kept.delete(fact)
    }
    // The trials may have missed the one value that flips a comparison, so keep at least one fact per key that was
    // read.
    const alike = (one: Fact, other: Fact) => lastKeyOf(one) === lastKeyOf(other) && one.node?.role === other.node?.role
    for (const fact of this.read) {
      if (typeof this.#proxies.actual(fact) === 'boolean' || [...kept].some((other) => alike(fact, other))) continue
      const all = this.read.filter((other) => alike(fact, other))
      kept.add(all.findLast(({ node }) => [...kept].some((other) => other.node?.id === node?.id)) ?? all.at(-1)!)
    }
    return kept.size > 0 ? this.read.filter((fact) => kept.has(fact)) : [...this.read]
  }

  flippingValues(fact: Fact, numbers: readonly number[]): number[] {
    return numbers.filter((number) => this.#try(new Map([[fact, number]])).result === !this.#result)
  }

  /** The last two states of the run (or fewer) in which the predicate gives the opposite result. */
  #opposites(): StateView[] {
    const resultIn = (state: StateView) =>
      unlessThrown(() => Boolean(this.predicate(...this.given.map(() => state as never))))
    return this.run.filter((state) => resultIn(state) === !this.#result).slice(-2)
  }

  #isNeeded(fact: Fact, kept: ReadonlySet<Fact>, opposites: readonly StateView[]): boolean {
    if (this.#spent > 1) return true
    const changes = this.#otherValues(fact).map((value): Changes => new Map([[fact, value]]))
    const turnsIn = (state: StateView | undefined) =>
      changes.some((change) => this.#try(change, kept, state).result === !this.#result)
    if ([undefined, ...opposites].some(turnsIn)) return true
    return changes.some((change) => this.#spent < thoroughShare && this.#turnsWithMore(change, kept))
  }

  /** Tests whether also changing facts outside `kept` flips the result. Explores newly read facts depth-first. */
  #turnsWithMore(first: Changes, kept: ReadonlySet<Fact>): boolean {
    const open = [first]
    const seen = new Set(this.read)
    for (let left = maxTrials; left > 0 && open.length > 0; left--) {
      const changes = open.shift()!
      const { result, read } = this.#try(changes)
      if (result === !this.#result) return true
      const isFurther = read.some((fact) => !seen.has(fact))
      for (const fact of read) seen.add(fact)
      const more = read
        .filter((fact) => !kept.has(fact) && !changes.has(fact))
        .slice(-maxValues)
        .reverse()
        .flatMap((fact) => this.#otherValues(fact).map((value): Changes => new Map([...changes, [fact, value]])))
      open.splice(isFurther ? 0 : open.length, 0, ...more)
      if (isFurther && this.#spent < thoroughShare) left++
    }
    return false
  }

  /**
   * @param base state that supplies the values of facts that are neither changed nor kept. Default: the actual state
   */
  #try(changes: Changes, kept?: ReadonlySet<Fact>, base?: StateView): { result: boolean | undefined; read: Fact[] } {
    const read = new Set<Fact>()
    this.#spent += 1 / maxRuns
    let reads = 0
    this.#proxies.answer = (fact) => {
      if (changes.size > 0 && ++reads > this.#maxReadsInRun) throw new Error('It does not end.')
      if (changes.size === 0) this.#maxReadsInRun += 10
      this.#spent += 1 / maxReads
      read.add(fact)
      if (changes.has(fact)) return changes.get(fact)
      return base && !kept?.has(fact) ? fact.valueIn(base) : this.#proxies.actual(fact)
    }
    const result = unlessThrown(() => Boolean(this.predicate(...(this.#proxies.states as never[]))))
    return { result, read: [...read] }
  }

  /** Values to try: those that the fact has elsewhere in the run, those of other facts, and neighbours of a number. */
  #otherValues(fact: Fact): readonly unknown[] {
    const actual = unlessThrown(() => this.#proxies.actual(fact))
    if (typeof actual === 'boolean') return [!actual]
    return getOrMake(this.#others, fact, () => {
      const state = this.given[fact.argument]
      const peers = placesIn(state).filter(({ role }) => role === fact.node?.role)
      const isLike = (value: unknown) => typeof value === typeof actual && isTime(value) === isTime(actual)
      const groups = [
        this.run.map((other) => unlessThrown(() => fact.valueIn(other))).reverse(),
        peers.slice(0, maxStates).map((peer) => unlessThrown(() => fact.valueIn(state, peer))),
        this.read
          .slice(-maxStates)
          .map((other) => this.#proxies.actual(other))
          .filter((value) => typeof value !== 'object' && isLike(value)),
        typeof actual === 'number' ? [actual - 1, actual + 1] : [],
      ]
      const values = new Map(groups.flatMap((group) => distinct(group, actual)))
      return [...values.values()]
    })
  }
}

/** Up to `maxValues` distinct values other than `except`, as `[key, value]` pairs. */
export function distinct(values: readonly unknown[], except: unknown): [string, unknown][] {
  const byKey = new Map([...new Set(values)].map((value) => [keyOf(value), value]))
  byKey.delete(keyOf(except))
  return [...byKey].slice(0, maxValues)
}

// Runs user code on hypothetical values. They may be unreachable in the protocol, so the code may throw or hang.

/**
 * Like {@link attempt}, but isolated: side effects are refused without aborting the check, and the console is muted so
 * that users never see hypothetical values logged.
 */
export function apart<T>(work: () => T): T | undefined {
  const loud = Object.entries(console).filter(([key, method]) => typeof method === 'function' && key !== 'Console')
  Object.assign(console, Object.fromEntries(loud.map(([key]) => [key, () => {}])))
  try {
    return unlessThrown(() => pure(work))
  } finally {
    Object.assign(console, Object.fromEntries(loud))
  }
}

/** Does each piece of the work {@link apart}. @returns `undefined` if one throws */
export function* apartInPieces<T>(work: Iterator<unknown, T>): Generator<undefined, T | undefined> {
  for (; ; yield) {
    const piece = apart(() => work.next())
    if (!piece) return undefined
    if (piece.done) return piece.value
  }
}
