/**
 * Finds, among the shortest counterexamples, one with the fewest faults and, among those, one in which the fewest nodes
 * act.
 *
 * The minimiser is a second pass over the levels that a breadth-first search found. Every state of a shortest run to a
 * violation is at its own breadth-first depth, because otherwise a shorter run would exist. So the minimiser only
 * follows steps from one level to the next. For each state it stores the least number of faults with which the state is
 * reached and, for that number, the smallest sets of acting nodes.
 *
 * Several runs can be equal in all this. The minimiser then takes the first one in an order of actions that depends
 * only on message contents (`search/leastPaths.ts`), so that the result is the same for any number of threads.
 */

import { Judge } from '../../properties/index.js'
import {
  actingNodeCount,
  addPath,
  type BestPaths,
  type CandidatePath,
  type CodedStep,
  ContentOrder,
  extendPath,
  type Finding,
  faultCost,
  PropertyTest,
  type RecordedEdges,
  type Search,
  type ShownRun,
  stepsOf,
} from '../../search/index.js'
import { type CodedAction, Views, vectorsOf } from '../../semantics/index.js'

/**
 * A run from the initial state. No run of the same length has fewer faults or, with as many faults, fewer acting nodes.
 */
export interface MinimalRun extends ShownRun {
  readonly steps: readonly CodedStep[]
  readonly faults: number
  /** Number of nodes that act. */
  readonly nodes: number
  /** Number of the last state's configuration. */
  readonly configuration: number
}

/** Is this run known to be minimal? */
export const isMinimal = (run: ShownRun): run is MinimalRun => 'steps' in run

/** A property whose run is being minimised, with the breadth-first level at which it is decided. */
interface Target {
  readonly finding: Finding
  readonly level: number
  readonly test: PropertyTest
  best: (Pick<MinimalRun, 'faults' | 'nodes' | 'configuration'> & { readonly path: CandidatePath }) | undefined
}

/** A successor of the state that is being expanded. */
interface Next {
  readonly action: CodedAction
  /** State number of the successor; `undefined` unless it is on the next breadth-first level. */
  readonly ahead: number | undefined
  /** Properties that the successor decides, and its configuration; `undefined` if there are none. */
  readonly decided: { readonly targets: readonly Target[]; readonly configuration: number } | undefined
}

/** The numbers of the states of the next level, and their labels unless no later level matters. */
interface NextLevel {
  readonly from: number
  readonly to: number
  readonly labels: Map<number, BestPaths> | undefined
}

/** The minimiser yields this often, so that its caller can stop it. */
const statesPerYield = 64

export class Minimiser {
  /**
   * Largest number of states that are expanded, so that minimising takes seconds. It is a count rather than a time
   * limit so that every host finds the same run. Tests set a smaller number.
   */
  static maxStates = 100_000
  readonly #judge: Judge
  readonly #views: Views
  readonly #targets: Target[]
  readonly #order: ContentOrder
  readonly #edges: RecordedEdges | undefined

  /** True if the finding is shallow enough to minimise within {@link maxStates}. */
  static reaches(search: Search, finding: Finding): boolean {
    return (search.levelEnds[search.levelOfFinding(finding)] ?? 0) <= Minimiser.maxStates
  }

  /** @param runs gets the minimal runs, by property. A property is missing if its minimisation was not finished. */
  constructor(
    readonly search: Search,
    readonly runs = new Map<string, ShownRun>(),
  ) {
    const { model } = search
    this.#judge = new Judge(model)
    this.#order = new ContentOrder(model)
    this.#views = new Views(model)
    // In a reduced search, stored states are representatives, so an edge between two need not be a real step.
    this.#targets =
      search.shortest && !search.reductions && !search.isRelative
        ? search.findings.flatMap((finding) => this.#target(finding) ?? [])
        : []
    this.#edges = this.#targets.length > 0 ? search.expander.recordedEdges?.() : undefined
  }

  /** Runs the minimisation, yielding often. If the generator is abandoned, the runs found so far stay valid. */
  *run(): Generator<undefined, void> {
    const deepest = Math.max(-1, ...this.#targets.map(({ level }) => level))
    const { levelEnds, states } = this.search
    const initial = Array.from({ length: levelEnds[0] ?? 0 }, (_, state) => state)
    let labels = new Map<number, BestPaths>(initial.map((state) => [state, { faults: 0, paths: [{ acted: 0 }] }]))
    let count = 0
    for (let level = 0; level <= deepest && level < levelEnds.length; level++) {
      const end = levelEnds[level]
      const ahead = level < deepest ? new Map<number, BestPaths>() : undefined
      const after = { from: end, to: levelEnds[level + 1] ?? states.size, labels: ahead }
      const targets = this.#targets.filter((target) => target.level === level)
      for (const [state, label] of labels) {
        // Faults and acting nodes only grow along a run.
        const mayImprove = (target: Target) => label.paths.some((path) => improves(target, path, label.faults))
        if (!ahead && !targets.some(mayImprove)) continue
        this.#expand(state, label, targets, after)
        if (++count % statesPerYield === 0) yield
      }
      for (const { finding, best } of targets) if (best) this.runs.set(finding.property, this.#runOf(finding, best))
      labels = ahead ?? new Map()
    }
  }

  #target(finding: Finding): Target | undefined {
    const { search } = this
    // A run without steps cannot be made smaller.
    if ((!finding.last && search.isInitial(finding.state)) || !Minimiser.reaches(search, finding)) return undefined
    const test = new PropertyTest(finding.property, this.#judge, this.#views)
    if (test.property.decidedBy === 'path') return undefined
    return { finding, level: search.levelOfFinding(finding), test, best: undefined }
  }

  #runOf(finding: Finding, { path, ...rest }: NonNullable<Target['best']>): MinimalRun {
    return { run: this.search, finding, steps: stepsOf(path), ...rest }
  }

  #expand(state: number, label: BestPaths, targets: readonly Target[], after: NextLevel): void {
    const { model, successors, states } = this.search
    const found = this.#recorded(state, targets, after) ?? this.#computed(state, targets, after)
    for (const { action, ahead, decided } of this.#order.sorted(found)) {
      const count = label.faults + faultCost(action.kind)
      for (const path of label.paths) {
        const longer = extendPath(model, path, { from: state, action })
        if (decided) for (const target of decided.targets) offer(target, longer, count, decided.configuration)
        if (ahead !== undefined) addPath(after.labels!, ahead, longer, count)
      }
    }
    for (const target of targets) {
      // With such a target, the successors were computed.
      if (!target.test.isAboutDeadlocks || successors.progress) continue
      if (!target.test.isDecidedByDeadlock(vectorsOf(this.search, state))) continue
      for (const path of label.paths) offer(target, path, label.faults, states.configuration(state))
    }
  }

  /**
   * Like {@link #computed}, in the same order, but along the edges that the core has recorded.
   * @returns `undefined` if these are unknown, or if judging a target takes more than the stored successors
   */
  #recorded(state: number, targets: readonly Target[], after: NextLevel): Next[] | undefined {
    const edges = this.#edges
    if (!edges || targets.some(({ test }) => test.isAboutDeadlocks || test.property.decidedBy === 'step'))
      return undefined
    const count = edges.expand(state)
    if (count < 0) return undefined
    const { actions } = edges
    const found: Next[] = []
    for (let edge = 0; edge < count; edge++) {
      const next = edges.targets[edge]
      if (next >= 0 && (next < after.from || next >= after.to)) continue
      const mayDecide = targets.length > 0 && this.#mayDecide(edges.configurationAfter(edge), targets)
      if (next < 0 && mayDecide) return undefined
      if (next < 0) continue
      const decided = mayDecide ? this.#decidedAt(next, targets) : undefined
      if (!after.labels && !decided) continue
      const action = { kind: actions[3 * edge], a: actions[3 * edge + 1], b: actions[3 * edge + 2] }
      found.push({ action, ahead: after.labels && next, decided })
    }
    return found
  }

  /**
   * The search stops within its last level, so many successors of that level are not stored. But most of them share
   * their configuration with one that has been judged.
   */
  #mayDecide(configuration: number, targets: readonly Target[]): boolean {
    if (configuration < 0) return true
    return (
      !this.#judge.isKnownOutside(configuration) && !targets.every(({ test }) => test.isKnownUndecided(configuration))
    )
  }

  #decidedAt(state: number, targets: readonly Target[]): Next['decided'] {
    const vectors = vectorsOf(this.search, state)
    const decided = targets.filter(({ test }) => test.isDecidedAt(vectors))
    return decided.length > 0 ? { targets: decided, configuration: vectors.configuration } : undefined
  }

  /** The successors that lead on, or decide a target. */
  #computed(state: number, targets: readonly Target[], after: NextLevel): Next[] {
    const { search } = this
    const { successors, configurations } = search
    const before = vectorsOf(search, state)
    const ofSteps = targets.some(({ test }) => test.property.decidedBy === 'step')
    const found: Next[] = []
    successors.expand({
      successor: (kind, a, b) => {
        const action = { kind, a, b }
        const configuration = configurations.intern(successors.configuration)
        const next = search.find()
        const isAhead = next >= after.from && next < after.to
        const mayDecide = targets.length > 0 && (isAhead || (next < 0 && this.#isWithin(configuration)) || ofSteps)
        const vectors = { configuration, locals: successors.configuration, network: successors.network }
        const decides = ({ test }: Target) =>
          !test.isAboutDeadlocks &&
          (next >= 0 || this.#isWithin(configuration)) &&
          test.isDecidedBy(before, action, vectors)
        const met = mayDecide ? targets.filter(decides) : []
        const ahead = isAhead && after.labels ? next : undefined
        const decided = met.length > 0 ? { targets: met, configuration } : undefined
        if (ahead !== undefined || decided) found.push({ action, ahead, decided })
        return true
      },
    })
    return found
  }

  #isWithin(configuration: number): boolean {
    const { successors, limits } = this.search
    if (limits.inFlight !== undefined && successors.inFlight() > limits.inFlight) return false
    return this.#judge.inside(configuration, successors.configuration, successors.network)
  }
}

const improves = ({ best }: Target, path: CandidatePath, faults: number): boolean =>
  !best || faults < best.faults || (faults === best.faults && actingNodeCount(path) < best.nodes)

function offer(target: Target, path: CandidatePath, faults: number, configuration: number): void {
  if (improves(target, path, faults)) target.best = { path, faults, nodes: actingNodeCount(path), configuration }
}
