import { type Clause, type ClauseReason, neg, pos } from '../proof.js'
import type { Resumable, WorkMeter } from '../work.js'
import { ActivityHeap } from './activity.js'

const conflictsPerRestart = 100
/** Half of the learnt clauses are dropped when they exceed a limit that starts at `first` and grows by `more`. */
const maxLearnt = { first: 4000, more: 300 }
const noReasonClause = -1

/** An incremental CDCL SAT solver that logs the premises of each learnt clause. */
export class SatSolver {
  bytes = 0
  /** By clause: its literals, of which the first two are watched; its reason, or the clauses that imply it. */
  readonly #clauses: number[][] = []
  readonly #clauseOrigins: (ClauseReason | number[])[] = []
  /** The learnt clauses that may be dropped. `glue` is the number of decision levels in the clause (its LBD). */
  readonly #learnt: { readonly clause: number; readonly glue: number }[] = []
  #maxLearnt = maxLearnt.first
  #emptyClause: number | undefined
  /** By literal: 1 if it is true, -1 if it is false, else 0. */
  readonly #literalValues: number[] = []
  /** By literal: pairs of a clause that watches it and another literal of that clause. */
  readonly #watches: number[][] = []
  readonly #binaryWatches: number[][] = []
  /** By variable: its decision level, and the clause that implied it. At level 0, that clause is a unit. */
  readonly #levels: number[] = []
  readonly #impliedBy: number[] = []
  /** By variable: the last conflict whose analysis visited it. */
  readonly #lastSeenInConflict: number[] = []
  #conflicts = 0
  readonly #trail: number[] = []
  readonly #levelStarts: number[] = []
  #propagatedCount = 0
  readonly #activity = new ActivityHeap()

  constructor(readonly meter: WorkMeter) {}

  addVariable(): number {
    this.#literalValues.push(0, 0)
    this.#watches.push([], [])
    this.#binaryWatches.push([], [])
    this.#impliedBy.push(noReasonClause)
    this.#lastSeenInConflict.push(0)
    this.#activity.addVariable()
    return this.#levels.push(0) - 1
  }

  add(literals: readonly number[], reason: ClauseReason): void {
    this.#backtrack(0)
    this.meter.count('clause')
    if (literals.some((literal) => this.#literalValues[literal] > 0)) return
    const all = [...new Set(literals)]
    const open = all.filter((literal) => this.#literalValues[literal] === 0)
    const given = this.#logClause(all, reason)
    const clause = open.length < all.length ? this.#dropFalseLiterals(given, open) : given
    if (open.length === 0) this.#emptyClause ??= clause
    else if (open.length === 1) this.#assign(open[0], clause)
    else this.#watch(clause)
  }

  /** The variable's value in the satisfying assignment. Valid until a clause is added. */
  isTrue(variable: number): boolean {
    return this.#literalValues[pos(variable)] > 0
  }

  /** @returns whether the clauses are satisfiable */
  *solve(): Resumable<boolean> {
    while (this.#emptyClause === undefined) {
      this.#backtrack(0)
      if (this.#learnt.length > this.#maxLearnt) this.#reduceLearnt()
      if (this.#searchUntilRestart()) return true
      yield
    }
    return false
  }

  /** For an unsatisfiable formula: the clauses from which the empty clause is derived, in order of derivation. */
  refutation(): Clause[] {
    const used = new Set([this.#emptyClause!])
    for (const clause of used) {
      const origin = this.#clauseOrigins[clause]
      if (Array.isArray(origin)) for (const each of origin) used.add(each)
    }
    const made = new Map<number, Clause>()
    for (const clause of Int32Array.from(used).sort()) {
      const origin = this.#clauseOrigins[clause]
      const reason: ClauseReason = Array.isArray(origin)
        ? { kind: 'derived', from: origin.map((each) => made.get(each)!) }
        : origin
      made.set(clause, { literals: this.#clauses[clause], reason })
    }
    return [...made.values()]
  }

  #searchUntilRestart(): boolean {
    for (const end = this.#conflicts + conflictsPerRestart; this.#conflicts < end && this.#emptyClause === undefined;) {
      const conflict = this.#propagate()
      if (conflict === undefined) {
        if (!this.#decideNextVariable()) return true
      } else if (this.#levelStarts.length > 0) this.#learn(conflict)
      else this.#emptyClause = this.#dropFalseLiterals(conflict, [])
    }
    return false
  }

  #decideNextVariable(): boolean {
    for (let variable = this.#activity.pop(); variable !== undefined; variable = this.#activity.pop()) {
      if (this.#literalValues[pos(variable)] !== 0) continue
      this.#levelStarts.push(this.#trail.length)
      // Always decide false, so that a satisfying assignment has few messages.
      this.#assign(neg(variable), noReasonClause)
      return true
    }
    return false
  }

  #logClause(literals: number[], origin: ClauseReason | number[]): number {
    this.bytes += 150 + 8 * (literals.length + (Array.isArray(origin) ? origin.length : 0))
    this.#clauseOrigins.push(origin)
    return this.#clauses.push(literals) - 1
  }

  /** Derives what is left of a clause without the literals that are false at level 0. */
  #dropFalseLiterals(clause: number, rest: number[]): number {
    const dropped = this.#clauses[clause].filter((literal) => this.#literalValues[literal] < 0)
    return this.#logClause(rest, [...dropped.map((literal) => this.#impliedBy[literal >> 1]), clause])
  }

  #watch(clause: number): void {
    const literals = this.#clauses[clause]
    const lists = literals.length === 2 ? this.#binaryWatches : this.#watches
    lists[literals[0]].push(clause, literals[1])
    lists[literals[1]].push(clause, literals[0])
  }

  #assign(literal: number, clause: number): void {
    const level = this.#levelStarts.length
    this.#impliedBy[literal >> 1] = level === 0 ? this.#dropFalseLiterals(clause, [literal]) : clause
    this.#levels[literal >> 1] = level
    this.#literalValues[literal] = 1
    this.#literalValues[literal ^ 1] = -1
    this.#trail.push(literal)
  }

  #backtrack(level: number): void {
    if (this.#levelStarts.length <= level) return
    while (this.#trail.length > this.#levelStarts[level]) {
      const literal = this.#trail.pop()!
      this.#literalValues[literal] = this.#literalValues[literal ^ 1] = 0
      this.#activity.insert(literal >> 1)
    }
    this.#levelStarts.length = level
    this.#propagatedCount = this.#trail.length
  }

  /** @returns a clause that has become false */
  #propagate(): number | undefined {
    let conflict: number | undefined
    let visited = 0
    while (conflict === undefined && this.#propagatedCount < this.#trail.length) {
      const falsified = this.#trail[this.#propagatedCount++] ^ 1
      visited += 8 + this.#watches[falsified].length / 2
      conflict = this.#visitBinaries(falsified) ?? this.#visitWatches(falsified)
    }
    this.meter.count('watch', visited)
    return conflict
  }

  #visitBinaries(falsified: number): number | undefined {
    const list = this.#binaryWatches[falsified]
    for (let at = 0; at < list.length; at += 2) {
      const value = this.#literalValues[list[at + 1]]
      if (value < 0) return list[at]
      if (value === 0) this.#assign(list[at + 1], list[at])
    }
    return undefined
  }

  #visitWatches(falsified: number): number | undefined {
    const values = this.#literalValues
    const list = this.#watches[falsified]
    let conflict: number | undefined
    let kept = 0
    for (let at = 0; at < list.length; at += 2) {
      const clause = list[at]
      let other = list[at + 1]
      if (values[other] <= 0 && conflict === undefined) {
        const literals = this.#clauses[clause]
        other = literals[0] ^ literals[1] ^ falsified
        if (values[other] <= 0 && this.#moveWatch(clause, falsified, other)) continue
        if (values[other] < 0) conflict = clause
        else if (values[other] === 0) this.#assign(other, clause)
      }
      list[kept++] = clause
      list[kept++] = other
    }
    while (list.length > kept) list.pop()
    return conflict
  }

  #moveWatch(clause: number, falsified: number, other: number): boolean {
    const literals = this.#clauses[clause]
    for (let at = 2; at < literals.length; at++) {
      const literal = literals[at]
      if (this.#literalValues[literal] < 0) continue
      literals[0] = other
      literals[1] = literal
      literals[at] = falsified
      this.#watches[literal].push(clause, other)
      return true
    }
    return false
  }

  #learn(conflict: number): void {
    const levelOf = (literal: number) => this.#levels[literal >> 1]
    const { asserted, earlier, used } = this.#analyseConflict(conflict)
    earlier.sort((one, other) => levelOf(other) - levelOf(one))
    const clause = this.#logClause([asserted].concat(earlier), used.toReversed())
    if (earlier.length > 0) this.#watch(clause)
    if (earlier.length > 1) this.#learnt.push({ clause, glue: new Set(earlier.map(levelOf)).size })
    this.#backtrack(earlier.length > 0 ? levelOf(earlier[0]) : 0)
    this.#assign(asserted, clause)
    this.#activity.decay()
  }

  /** Resolves a conflict until one literal of the last level is left, and drops the literals that the others imply. */
  #analyseConflict(conflict: number): { asserted: number; earlier: number[]; used: number[] } {
    const now = ++this.#conflicts
    const [levels, seenIn, impliedBy] = [this.#levels, this.#lastSeenInConflict, this.#impliedBy]
    const [earlier, used, units]: number[][] = [[], [], []]
    let open = 0
    const resolveWith = (clause: number) => {
      used.push(clause)
      for (const literal of this.#clauses[clause]) {
        const variable = literal >> 1
        if (seenIn[variable] === now) continue
        seenIn[variable] = now
        this.#activity.bump(variable)
        if (levels[variable] === 0) units.push(impliedBy[variable])
        else if (levels[variable] === this.#levelStarts.length) open++
        else earlier.push(literal)
      }
    }
    resolveWith(conflict)
    let at = this.#trail.length - 1
    for (; ; at--) {
      const variable = this.#trail[at] >> 1
      if (seenIn[variable] !== now) continue
      if (--open === 0) break
      resolveWith(impliedBy[variable])
    }
    const isKnown = (literal: number) => seenIn[literal >> 1] === now || levels[literal >> 1] === 0
    const needed: number[] = []
    for (const literal of earlier) {
      const clause = impliedBy[literal >> 1]
      if (clause !== noReasonClause && this.#clauses[clause].every(isKnown)) resolveWith(clause)
      else needed.push(literal)
    }
    return { asserted: this.#trail[at] ^ 1, earlier: needed, used: used.concat(units) }
  }

  /** Stops watching the worse half of the learnt clauses. They stay in the proof log. */
  #reduceLearnt(): void {
    this.#learnt.sort((one, other) => one.glue - other.glue || other.clause - one.clause)
    const forgotten = new Set(this.#learnt.splice(this.#maxLearnt >> 1).map(({ clause }) => clause))
    for (const [literal, list] of this.#watches.entries())
      this.#watches[literal] = list.filter((_, at) => !forgotten.has(list[at & ~1]))
    this.#maxLearnt += maxLearnt.more
  }
}
