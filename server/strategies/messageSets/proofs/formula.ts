/** The CNF encoding of a run that reaches a proof goal, before any lemma is learnt. */
import { getOrMake } from '../../../common/util/collections.js'
import type { DecisionDiagram, EndPair, ProofGoal } from './goals/classes.js'
import { type ClauseReason, type Lemma, neg, pos } from './proof.js'
import type { SatSolver } from './solver/solver.js'
import { hasBit } from './tables/pairs.js'
import { areMutuallyExclusive, isMessage } from './tables/tables.js'
import type { Resumable } from './work.js'

const givenReason: ClauseReason = { kind: 'given' }

export class Formula {
  /** For each node and class of local states: the variable which says that the node ends the run in that class. */
  readonly endsIn: number[][]

  /** @param solver must have no variables yet */
  constructor(
    readonly solver: SatSolver,
    readonly goal: ProofGoal,
  ) {
    for (const _ of goal.tables.signals) solver.addVariable()
    this.endsIn = goal.ends.map((own) => own.map(() => solver.addVariable()))
  }

  /** Adds the initial clauses to the solver. @param pairs `goal.pairs`, reduced to one per symmetry orbit */
  *encode(pairs: readonly EndPair[]): Resumable {
    const { tables, diagram } = this.goal
    if (pairs.length === 0 && diagram === false) return this.#addGiven([])
    for (const one of tables.signals.keys()) {
      for (let other = 0; other < one; other++)
        if (areMutuallyExclusive(tables, one, other)) this.#addGiven([neg(one), neg(other)])
      yield
    }
    for (const [budget, { max }] of tables.recording.budgets.entries()) this.#encodeBudget(budget, max)
    for (const node of tables.nodes.keys()) yield* this.#encodeEnds(node)
    this.#addGiven([yield* this.#encodeDiagram(diagram), ...this.#encodePairs(pairs)].map(pos))
  }

  clauseOf({ node, sends, needs, ends }: Lemma): number[] {
    return [...sends.map(neg), ...needs.map(pos), ...ends.map((end) => pos(this.endsIn[node][end]))]
  }

  #addGiven(literals: readonly number[]): void {
    this.solver.add(literals, givenReason)
  }

  /** Encodes a budget as a sequential counter (Sinz 2005): `sums[n]` says that the nodes so far use more than `n`. */
  #encodeBudget(budget: number, max: number): void {
    const { signals, nodes } = this.goal.tables
    let earlier: number[] = []
    for (const node of nodes.keys()) {
      const sums = Array.from({ length: max }, () => this.solver.addVariable())
      const atLeast = (uses: number) => (uses > max ? [] : [pos(sums[uses - 1])])
      for (const [index, sum] of earlier.entries()) this.#addGiven([neg(sum), pos(sums[index])])
      let previous: number | undefined
      for (const [token, signal] of signals.entries()) {
        if (isMessage(signal) || signal.to !== node || signal.budget !== budget) continue
        if (previous !== undefined) this.#addGiven([neg(token), pos(previous)])
        previous = token
        this.#addGiven([neg(token), ...atLeast(signal.use)])
        for (const [index, sum] of earlier.entries())
          this.#addGiven([neg(token), neg(sum), ...atLeast(signal.use + index + 1)])
      }
      earlier = sums
    }
  }

  /** Encodes that a node ends in exactly one class of local states, which is compatible with all sent messages. */
  *#encodeEnds(node: number): Resumable {
    const variables = this.endsIn[node]
    this.#addGiven(variables.map(pos))
    for (const [end, { compatible }] of this.goal.ends[node].entries()) {
      for (const other of variables.slice(0, end)) this.#addGiven([neg(variables[end]), neg(other)])
      for (const [message, signal] of this.goal.tables.signals.entries())
        if (isMessage(signal) && !hasBit(compatible, signal.atom)) this.#addGiven([neg(variables[end]), neg(message)])
      yield
    }
  }

  /** @returns a variable which implies that the decision diagram accepts the nodes' final classes */
  *#encodeDiagram(root: DecisionDiagram): Resumable<number> {
    const variables = new Map<DecisionDiagram, number>()
    const variableOf = (part: DecisionDiagram) => getOrMake(variables, part, () => this.solver.addVariable())
    variableOf(root)
    for (const [part, variable] of variables) {
      if (part === false) this.#addGiven([neg(variable)])
      if (typeof part === 'boolean') continue
      const ends = this.endsIn[part.node]
      this.#addGiven([neg(variable), ...ends.filter((_, end) => part.children[end]).map(pos)])
      for (const [end, child] of part.children.entries())
        if (typeof child === 'object') this.#addGiven([neg(variable), neg(ends[end]), pos(variableOf(child))])
      yield
    }
    return variableOf(root)
  }

  /** Groups `pairs` that differ only in their second class. @returns per group, a variable that implies a member */
  #encodePairs(pairs: readonly EndPair[]): number[] {
    const groups = Map.groupBy(pairs, (pair) => pair.slice(0, 3).join())
    return [...groups.values()].map((group) => {
      const variable = this.solver.addVariable()
      const [[node, end]] = group
      this.#addGiven([neg(variable), pos(this.endsIn[node][end])])
      this.#addGiven([neg(variable), ...group.map(([, , other, otherEnd]) => pos(this.endsIn[other][otherEnd]))])
      return variable
    })
  }
}
