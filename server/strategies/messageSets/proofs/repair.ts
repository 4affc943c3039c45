/**
 * The nodes' transition tables ignore `maxDown`, `when` and much of `within`, and deliver a message any number of
 * times. So a real run may need another order of steps, or a few more, such as a restart before the next crash.
 */
import { chainTo } from '../../../common/util/collections.js'
import { RunEndings, unlessFailing } from '../../../engine/search/contentRuns/endings.js'
import { runOf } from '../../../engine/search/contentRuns/runs.js'
import type { ShownRun } from '../../../engine/search/parts.js'
import type { Search } from '../../../engine/search/search.js'
import {
  ActionKind,
  actorOf,
  type CodedAction,
  copyInto,
  copyOf,
  mapSteps,
  type Step,
  Successors,
  type VectorPair,
} from '../../../engine/semantics/index.js'
import type { PlannedStep } from './replay.js'
import type { Resumable, WorkMeter } from './work.js'

const maxExpandedStates = 1000

interface RepairState extends VectorPair {
  readonly before: RepairState | undefined
  /** By node: how many steps of its plan it has completed. */
  readonly done: readonly number[]
  /** The number of planned steps that remain, plus the unplanned steps taken so far. */
  readonly cost: number
}

/** A best-first search for a real run that follows each node's steps in an abstract run as closely as possible. */
export class RunRepair {
  /** True if the search has run out of states, so that no other plan would help. */
  isExhausted = false
  readonly #plans: readonly PlannedStep[][]
  readonly #endings: RunEndings
  readonly #successors: Successors
  /** The open list, bucketed by cost. Each bucket is a stack. */
  readonly #openByCost: RepairState[][] = []
  /** For each state: the largest number of planned steps completed on any path to that state. */
  readonly #bestProgressByState = new Map<string, number>()

  constructor(
    readonly search: Search,
    readonly property: string,
    plan: readonly PlannedStep[],
    readonly meter: WorkMeter,
  ) {
    const { model, limits } = search
    // Drop the planned last step: any step that violates the property can end the run.
    this.#plans = model.nodes.map((_, node) => plan.filter((step) => step.node === node && step.kind !== 'last'))
    this.#endings = new RunEndings(model, limits, property)
    this.#successors = new Successors(model)
  }

  /** @returns a counterexample or witness for the property; `undefined` if none is close to the plan */
  *run(): Resumable<ShownRun | undefined> {
    this.#addStarts()
    for (let expanded = 0; expanded < maxExpandedStates; expanded++) {
      const visit = this.#openByCost.find((visits) => visits?.length > 0)?.pop()
      this.isExhausted = !visit
      if (!visit) break
      const run = unlessFailing(() => this.#expand(visit))
      if (run) return run
      if (this.meter.isPauseDue()) yield
    }
    return undefined
  }

  /** Enqueues the initial states that satisfy `within`, which are the states that `search` has stored. */
  #addStarts(): void {
    const { successors } = this.search
    const length = this.#plans.flat().length
    for (const start of successors.starts) {
      const steps = successors.initialise(start)
      const missed = this.#plans.filter(
        ([planned], node) => !matchesPlan(planned, steps[node].next, steps[node]),
      ).length
      const done = this.#plans.map(() => 1)
      if (this.search.find() >= 0) this.#push({ ...copyOf(successors), before: undefined, done, cost: length + missed })
    }
  }

  #expand(visit: RepairState): ShownRun | undefined {
    const { model } = this.search
    const successors = this.#successors
    copyInto(successors, visit)
    const steps = mapSteps(successors, (action, step) => ({ action, step, after: copyOf(successors) }))
    this.meter.count('call', steps.length)
    const before = this.#endings.numbered(visit)
    for (const { action, step, after } of steps) {
      const node = actorOf(model, action.kind, action.a)
      // Skip losses and partitions, because they only prevent other steps.
      if (node < 0 || action.kind === ActionKind.lose) continue
      const judged = this.#endings.judge(before, action, after)
      if (judged === 'decides') return this.#runTo(visit, action, after)
      if (!judged) continue
      const taken = stepsCompleted(this.#plans[node], visit.done[node], after.configuration[node], step)
      const done = visit.done.with(node, visit.done[node] + taken)
      this.#push({ ...after, before: visit, done, cost: taken > 0 ? visit.cost - taken : visit.cost + 1 })
    }
    return undefined
  }

  #push(visit: RepairState): void {
    const key = `${visit.configuration} ${visit.network}`
    const progress = visit.done.reduce((sum, each) => sum + each)
    if (progress <= (this.#bestProgressByState.get(key) ?? 0)) return
    this.#bestProgressByState.set(key, progress)
    this.#openByCost[visit.cost] ??= []
    this.#openByCost[visit.cost].push(visit)
  }

  #runTo(visit: RepairState, last: CodedAction, after: VectorPair): ShownRun {
    const { search, property } = this
    const states = chainTo(visit)
    const isOfStep = this.#endings.test.property.decidedBy === 'step'
    return isOfStep ? runOf(search, states, { property, last }) : runOf(search, [...states, after], { property })
  }
}

const matchesPlan = ({ next, sent }: PlannedStep, local: number, step: Step | undefined): boolean =>
  next === local && sent.every((envelope) => step?.sent.includes(envelope))

/** The number of planned steps that one real step completes, counting skipped steps that only send. */
function stepsCompleted(plan: readonly PlannedStep[], done: number, local: number, step: Step | undefined): number {
  for (let at = done; at < plan.length; at++) {
    if (matchesPlan(plan[at], local, step)) return at + 1 - done
    if (plan[at].kind !== 'onlySends') break
  }
  return 0
}
