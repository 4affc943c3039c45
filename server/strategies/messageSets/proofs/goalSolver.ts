import { getOrMake } from '../../../common/util/collections.js'
import { findCircularWait, interleave, type TableRun } from './circles.js'
import { Formula } from './formula.js'
import type { ProofGoal } from './goals/classes.js'
import { access, NodePathSearch, type RunGuess } from './paths.js'
import { type Lemma, neg, type Proof, pos } from './proof.js'
import { type GoalRenaming, onePairPerOrbit, renameLemma } from './renamings.js'
import { SatSolver } from './solver/solver.js'
import { none } from './tables/localSteps.js'
import { isMessage } from './tables/tables.js'
import { ProofAbandoned, type Resumable, type WorkMeter } from './work.js'

/**
 * Decides whether a goal is reachable. The SAT solver guesses which messages are ever sent and each node's final state.
 * A search of each node's table then finds a path that fits the guess, or a lemma that excludes the guess.
 */
export class GoalSolver {
  readonly solver: SatSolver
  readonly formula: Formula
  #pathSearches: readonly NodePathSearch[] | undefined

  /** @param generalLemmas lemmas that mention no final state, and so hold for all goals. New ones are appended. */
  constructor(
    readonly goal: ProofGoal,
    readonly renamings: readonly GoalRenaming[],
    readonly generalLemmas: Lemma[],
    readonly meter: WorkMeter,
  ) {
    this.solver = new SatSolver(meter)
    this.formula = new Formula(this.solver, goal)
  }

  *prepare(): Resumable {
    yield* this.formula.encode(yield* onePairPerOrbit(this.goal.pairs, this.renamings))
    for (const lemma of this.generalLemmas) {
      this.solver.add(this.formula.clauseOf(lemma), { kind: 'lemma', lemma })
      if (this.meter.isPauseDue()) yield
    }
  }

  /** @returns `undefined` if no run reaches the goal. Then there is a {@link proof}. */
  *findRun(): Resumable<TableRun | undefined> {
    while (yield* this.solver.solve()) {
      const run = yield* this.#realiseOrRefuteGuess(this.#guessFromSatModel())
      if (run) return run
    }
    return undefined
  }

  /** Blocks the last guess and searches again. The blocked guess may have real runs, so failure proves nothing. */
  *findOtherRun(run: TableRun): Resumable<TableRun | undefined> {
    const causes = run.map(({ node, edge }) => this.goal.tables.nodes[node].causes[edge])
    const fewerSignals = causes.filter((cause) => cause !== none).map(neg)
    this.solver.add([...this.#blockingClauseFor(this.#guessFromSatModel()), ...fewerSignals], { kind: 'excluded' })
    return yield* this.findRun()
  }

  proof(): Proof {
    return { goal: this.goal, endsIn: this.formula.endsIn, clauses: this.solver.refutation() }
  }

  /** Finds a run that fits the SAT solver's guess, or adds clauses that exclude the guess. */
  *#realiseOrRefuteGuess(guess: RunGuess): Resumable<TableRun | undefined> {
    const { goal, meter } = this
    this.#pathSearches ??= goal.ends.map((_, node) => new NodePathSearch(goal, node, meter))
    const paths: number[][] = []
    const added = new Set<string>()
    for (const node of this.#pathSearches) {
      const query = node.queryOf(guess)
      const path = node.find(query)
      if (path) paths.push(path)
      else this.#learnLemma(yield* node.explain(query), added)
      yield
    }
    if (paths.length < this.#pathSearches.length) return undefined
    return interleave(goal.tables, paths) ?? (yield* this.#resolveBlockedPaths(guess, this.#pathSearches))
  }

  /** Adds a lemma and its images under node symmetry. @param added the clauses already added for this guess */
  #learnLemma(original: Lemma, added: Set<string>): void {
    this.meter.count('call', this.renamings.length)
    for (const renaming of this.renamings) {
      const lemma = renameLemma(original, renaming)
      const clause = this.formula.clauseOf(lemma)
      const key = Int32Array.from(clause).sort().join()
      if (added.has(key)) continue
      added.add(key)
      this.solver.add(clause, { kind: 'lemma', lemma })
      if (lemma.ends.length === 0) this.generalLemmas.push(lemma)
    }
  }

  *#resolveBlockedPaths(guess: RunGuess, nodes: readonly NodePathSearch[]): Resumable<TableRun | undefined> {
    const { solver, formula } = this
    const { circle, lemmas } = yield* findCircularWait(nodes, guess)
    const escapes = lemmas.flatMap((lemma) => formula.clauseOf(lemma))
    for (const message of circle) solver.add([neg(message), ...escapes], { kind: 'circle', message, circle, lemmas })
    if (circle.length > 0) return undefined
    const run = yield* searchJointly(this.goal, guess, this.meter)
    if (run) return run
    solver.add(this.#blockingClauseFor(guess), { kind: 'searched' })
    return undefined
  }

  #guessFromSatModel(): RunGuess {
    const { solver, goal } = this
    return {
      access: Uint8Array.from(goal.tables.signals, (_, signal) =>
        solver.isTrue(signal) ? access.free : access.denied,
      ),
      ends: this.formula.endsIn.map((own) => own.findIndex((variable) => solver.isTrue(variable))),
    }
  }

  /** A clause that excludes a guess: some node ends in another class, or an additional signal occurs. */
  #blockingClauseFor(guess: RunGuess): number[] {
    const otherEnds = guess.ends.map((end, node) => neg(this.formula.endsIn[node][end]))
    const moreSignals = [...guess.access.keys()].filter((signal) => !guess.access[signal]).map(pos)
    return [...otherEnds, ...moreSignals]
  }
}

const maxJointConfigurations = 200_000

interface JointState {
  readonly vertices: readonly number[]
  /** Bit set of the guessed messages and budget tokens that nodes can receive so far. */
  readonly present: bigint
  readonly run: TableRun
}

/**
 * Fallback for paths that cannot be interleaved but have no circular wait: searches all nodes together, using only
 * the guessed signals.
 *
 * @returns `undefined` if no such run ends in the guessed classes
 */
function* searchJointly(
  { tables, classOf }: ProofGoal,
  guess: RunGuess,
  meter: WorkMeter,
): Resumable<TableRun | undefined> {
  let count = 0n
  const bits = Array.from(guess.access, (isGuessed) => (isGuessed ? 1n << count++ : 0n))
  const tokens = tables.signals.reduce((set, signal, index) => (isMessage(signal) ? set : set | bits[index]), 0n)
  const visited = new Map<string, bigint[]>()
  const stack: JointState[] = [{ vertices: tables.nodes.map(() => 0), present: tokens, run: [] }]
  for (let state = stack.pop(); state; state = stack.pop()) {
    if (state.vertices.every((vertex, node) => classOf[node][vertex] === guess.ends[node])) return state.run
    if (visited.size > maxJointConfigurations) throw new ProofAbandoned('A guess has too many runs.')
    for (const [node, vertex] of state.vertices.entries()) {
      const { firstEdges, causes, targets, lists, sent } = tables.nodes[node]
      for (let edge = firstEdges[vertex]; edge < firstEdges[vertex + 1]; edge++) {
        if (causes[edge] !== none && !(state.present & bits[causes[edge]])) continue
        meter.count('call')
        const vertices = state.vertices.with(node, targets[edge])
        const present = lists[sent[edge]].reduce((set, message) => set | bits[message], state.present)
        const known = getOrMake(visited, vertices.join(), () => [])
        if (known.some((other) => (other & present) === present)) continue
        known.push(present)
        stack.push({ vertices, present, run: [...state.run, { node, edge }] })
      }
    }
    yield
  }
  return undefined
}
