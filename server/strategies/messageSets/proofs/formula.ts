/** The initial clauses about a run to a goal: everything that is known before any lemma is learnt. */
import { getOrMake } from '../../../common/util/collections.js'
import type { Diagram, Goal, Pair } from './goals/classes.js'
import { type Lemma, no, type Reason, yes } from './proof.js'
import type { Solver } from './solver/solver.js'
import { hasBit } from './tables/pairs.js'
import { areApart, isMessage } from './tables/tables.js'
import type { Work } from './work.js'

const given: Reason = { kind: 'given' }

export class Formula {
  /** See `Proof.endsIn`. */
  readonly endsIn: number[][]

  /** @param solver must have no variables yet */
  constructor(
    readonly solver: Solver,
    readonly goal: Goal,
  ) {
    for (const _ of goal.tables.signals) solver.addVariable()
    this.endsIn = goal.ends.map((own) => own.map(() => solver.addVariable()))
  }

  /** Adds the initial clauses to the solver. @param pairs the goal's pairs, up to renamings */
  *state(pairs: readonly Pair[]): Work {
    const { tables, diagram } = this.goal
    if (pairs.length === 0 && diagram === false) return this.#add([])
    for (const one of tables.signals.keys()) {
      for (let other = 0; other < one; other++) if (areApart(tables, one, other)) this.#add([no(one), no(other)])
      yield
    }
    for (const [budget, { max }] of tables.recording.budgets.entries()) this.#stateBudget(budget, max)
    for (const node of tables.nodes.keys()) yield* this.#stateEnds(node)
    this.#add([yield* this.#stateDiagram(diagram), ...this.#statePairs(pairs)].map(yes))
  }

  clauseOf({ node, sends, needs, ends }: Lemma): number[] {
    return [...sends.map(no), ...needs.map(yes), ...ends.map((end) => yes(this.endsIn[node][end]))]
  }

  #add(literals: readonly number[]): void {
    this.solver.add(literals, given)
  }

  /** Encodes a budget as a sequential counter (Sinz 2005): `sums[n]` says that the nodes so far use more than `n`. */
  #stateBudget(budget: number, max: number): void {
    const { signals, nodes } = this.goal.tables
    let earlier: number[] = []
    for (const node of nodes.keys()) {
      const sums = Array.from({ length: max }, () => this.solver.addVariable())
      const atLeast = (uses: number) => (uses > max ? [] : [yes(sums[uses - 1])])
      for (const [index, sum] of earlier.entries()) this.#add([no(sum), yes(sums[index])])
      let previous: number | undefined
      for (const [token, signal] of signals.entries()) {
        if (isMessage(signal) || signal.to !== node || signal.budget !== budget) continue
        if (previous !== undefined) this.#add([no(token), yes(previous)])
        previous = token
        this.#add([no(token), ...atLeast(signal.use)])
        for (const [index, sum] of earlier.entries())
          this.#add([no(token), no(sum), ...atLeast(signal.use + index + 1)])
      }
      earlier = sums
    }
  }

  /** Encodes that a node ends in exactly one class, which is compatible with all sent messages. */
  *#stateEnds(node: number): Work {
    const variables = this.endsIn[node]
    this.#add(variables.map(yes))
    for (const [end, { fitting }] of this.goal.ends[node].entries()) {
      for (const other of variables.slice(0, end)) this.#add([no(variables[end]), no(other)])
      for (const [message, signal] of this.goal.tables.signals.entries())
        if (isMessage(signal) && !hasBit(fitting, signal.atom)) this.#add([no(variables[end]), no(message)])
      yield
    }
  }

  /** @returns a variable which implies that the nodes end in a tuple of the diagram */
  *#stateDiagram(root: Diagram): Work<number> {
    const variables = new Map<Diagram, number>()
    const variableOf = (part: Diagram) => getOrMake(variables, part, () => this.solver.addVariable())
    variableOf(root)
    for (const [part, variable] of variables) {
      if (part === false) this.#add([no(variable)])
      if (typeof part === 'boolean') continue
      const ends = this.endsIn[part.node]
      this.#add([no(variable), ...ends.filter((_, end) => part.children[end]).map(yes)])
      for (const [end, child] of part.children.entries())
        if (typeof child === 'object') this.#add([no(variable), no(ends[end]), yes(variableOf(child))])
      yield
    }
    return variableOf(root)
  }

  /** @returns variables, each of which implies one of the pairs that differ only in their second class */
  #statePairs(pairs: readonly Pair[]): number[] {
    const groups = Map.groupBy(pairs, (pair) => pair.slice(0, 3).join())
    return [...groups.values()].map((group) => {
      const variable = this.solver.addVariable()
      const [[node, end]] = group
      this.#add([no(variable), yes(this.endsIn[node][end])])
      this.#add([no(variable), ...group.map(([, , other, otherEnd]) => yes(this.endsIn[other][otherEnd]))])
      return variable
    })
  }
}
