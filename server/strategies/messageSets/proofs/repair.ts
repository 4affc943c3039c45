/**
 * Tables ignore `maxDown`, `when` and much of `within`, and deliver a message any number of times. So the declared model
 * may need another order of a run's steps, or a few more, such as a restart before the next crash.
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

interface Visit extends VectorPair {
  readonly before: Visit | undefined
  /** By node: how many steps of its plan it has completed. */
  readonly done: readonly number[]
  /** The number of planned steps that remain, plus the unplanned steps taken so far. */
  readonly cost: number
}

/** A best-first search of the declared model that follows each node's part of a table run as closely as it can. */
export class RunRepair {
  /** True if the search has run out of states, so that no other plan would help. */
  isExhausted = false
  readonly #plans: readonly PlannedStep[][]
  readonly #endings: RunEndings
  readonly #successors: Successors
  /** The open list, bucketed by cost. Each bucket is a stack. */
  readonly #open: Visit[][] = []
  /** By state: the most planned steps with which it was reached. */
  readonly #progress = new Map<string, number>()

  constructor(
    readonly search: Search,
    readonly property: string,
    plan: readonly PlannedStep[],
    readonly meter: WorkMeter,
  ) {
    const { model, limits } = search
    // Any step that decides the property will do as the last one.
    this.#plans = model.nodes.map((_, node) => plan.filter((step) => step.node === node && step.kind !== 'last'))
    this.#endings = new RunEndings(model, limits, property)
    this.#successors = new Successors(model)
  }

  /** @returns a run that decides the property; `undefined` if none is close to the plan */
  *run(): Resumable<ShownRun | undefined> {
    this.#addStarts()
    for (let expanded = 0; expanded < maxExpandedStates; expanded++) {
      const visit = this.#open.find((visits) => visits?.length > 0)?.pop()
      this.isExhausted = !visit
      if (!visit) break
      const run = unlessFailing(() => this.#expand(visit))
      if (run) return run
      if (this.meter.isPauseDue()) yield
    }
    return undefined
  }

  /** Adds the initial states inside the bound, which are those that the search has stored. */
  #addStarts(): void {
    const { successors } = this.search
    const length = this.#plans.flat().length
    for (const start of successors.starts) {
      const steps = successors.initialise(start)
      const missed = this.#plans.filter(([planned], node) => !isLike(planned, steps[node].next, steps[node])).length
      const done = this.#plans.map(() => 1)
      if (this.search.find() >= 0) this.#add({ ...copyOf(successors), before: undefined, done, cost: length + missed })
    }
  }

  #expand(visit: Visit): ShownRun | undefined {
    const { model } = this.search
    const successors = this.#successors
    copyInto(successors, visit)
    const steps = mapSteps(successors, (action, step) => ({ action, step, after: copyOf(successors) }))
    this.meter.count('call', steps.length)
    const before = this.#endings.numbered(visit)
    for (const { action, step, after } of steps) {
      const node = actorOf(model, action.kind, action.a)
      // Losses and partitions only prevent steps.
      if (node < 0 || action.kind === ActionKind.lose) continue
      const judged = this.#endings.judge(before, action, after)
      if (judged === 'decides') return this.#runTo(visit, action, after)
      if (!judged) continue
      const taken = stepsCompleted(this.#plans[node], visit.done[node], after.configuration[node], step)
      const done = visit.done.with(node, visit.done[node] + taken)
      this.#add({ ...after, before: visit, done, cost: taken > 0 ? visit.cost - taken : visit.cost + 1 })
    }
    return undefined
  }

  #add(visit: Visit): void {
    const key = `${visit.configuration} ${visit.network}`
    const progress = visit.done.reduce((sum, each) => sum + each)
    if (progress <= (this.#progress.get(key) ?? 0)) return
    this.#progress.set(key, progress)
    this.#open[visit.cost] ??= []
    this.#open[visit.cost].push(visit)
  }

  #runTo(visit: Visit, last: CodedAction, after: VectorPair): ShownRun {
    const { search, property } = this
    const states = chainTo(visit)
    const isOfStep = this.#endings.test.property.decidedBy === 'step'
    return isOfStep ? runOf(search, states, { property, last }) : runOf(search, [...states, after], { property })
  }
}

const isLike = ({ next, sent }: PlannedStep, local: number, step: Step | undefined): boolean =>
  next === local && sent.every((envelope) => step?.sent.includes(envelope))

/** How many planned steps a step completes. It may skip planned steps that only send. */
function stepsCompleted(plan: readonly PlannedStep[], done: number, local: number, step: Step | undefined): number {
  for (let at = done; at < plan.length; at++) {
    if (isLike(plan[at], local, step)) return at + 1 - done
    if (plan[at].kind !== 'onlySends') break
  }
  return 0
}
