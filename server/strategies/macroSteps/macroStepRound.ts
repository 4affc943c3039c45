/** A search round in which the core drops dead messages, postpones lazy steps and takes eager steps. */
import type { Finding } from '../../engine/properties/index.js'
import { RunEndings } from '../../engine/search/contentRuns/endings.js'
import { runOf } from '../../engine/search/contentRuns/runs.js'
import type { ShownRun } from '../../engine/search/parts.js'
import type { Search } from '../../engine/search/search.js'
import { isOneOf, pairOf, pathTo } from '../../engine/search/vectorPairs.js'
import {
  ActionKind,
  anyStep,
  type CodedAction,
  copyOf,
  isDelivery,
  isLike,
  type Successor,
  Successors,
  stepsFrom,
  type VectorPair,
} from '../../engine/semantics/index.js'
import type { SmallStep } from './lazySteps.js'
import type { RoundAssumptions } from './localKnowledge.js'
import type { MacroStepTables } from './macroStepTables.js'
import { hasDeadMessage, hasForcedMove, reducedSuccessors } from './reducedSteps.js'
import { ReductionRound } from './reductionRound.js'
import type { MacroTask } from './task.js'

export class MacroStepRound extends ReductionRound {
  constructor(
    search: Search,
    readonly tables: MacroStepTables,
    task: MacroTask,
  ) {
    super(search, tables.knowledge, tables.assumed, task)
  }

  noteBound({ configuration }: VectorPair): void {
    this.knowledge.reads.noteBound(configuration)
  }

  noteProperties({ configuration }: VectorPair): void {
    this.knowledge.reads.noteState(configuration)
  }

  verifyStep(before: VectorPair, _: CodedAction, after: VectorPair): boolean {
    this.knowledge.reads.noteStep(before.configuration, after.configuration)
    return true
  }

  noteStepOut(before: VectorPair, after: VectorPair): void {
    this.knowledge.reads.noteStep(before.configuration, after.configuration)
  }

  protected get cachedResults(): number {
    return this.tables.size
  }

  protected isRefuted(): boolean {
    const { knowledge, assumed } = this
    return knowledge.projections.isOutdated || assumed.dead.isRefuted() || assumed.eager.isRefuted()
  }

  protected readonly isSkipped = hasForcedMove

  protected wouldSave(assumed: RoundAssumptions, state: VectorPair, node: number): boolean {
    const { lazy, eager } = assumed
    const slice = lazy.sliceIn(state, node)
    if (hasDeadMessage(assumed, state, node) || eager.stepFrom(slice)) return true
    return lazy.stepsFrom(slice).some(({ isInvisible, move }) => isInvisible && move.sent.length === 0)
  }

  protected unfold(finding: Finding): ShownRun | undefined {
    return unfold(this.search, this.assumed, finding)
  }

  protected throwRefusal(): void {
    const { reads, symmetry } = this.knowledge
    const refusal = reads.refusal ?? symmetry?.refusal
    if (refusal) throw refusal
  }
}

/** Expands a path of macro steps into a run of single steps. @returns `undefined` if the model has no such run */
function unfold(search: Search, assumed: RoundAssumptions, finding: Finding): ShownRun | undefined {
  const { symmetry } = assumed.lazy.moves
  const [isStart, ...others] = pathTo(search.states, finding.state)
    .map((state) => pairOf(search, state))
    .map((state) => symmetry?.orbitOf(state) ?? isOneOf([state]))
  const successors = new Successors(search.model)
  successors.initialiseAt(() => isStart(successors))
  const start = copyOf(successors)
  if (others.length === 0 && !finding.last) return runOf(unfoldedRunContext(search), [start], finding)
  const steps: SmallStep[] = []
  let state = start
  for (const isNext of others) {
    const next = reducedSuccessors(assumed, state).find(isNext)
    if (!next) return undefined
    steps.push(...next.steps)
    state = next
  }
  for (const ending of finding.last ? reducedSuccessors(assumed, state) : [{ steps: [] }]) {
    const run = runAlong(search, finding.property, start, realSteps(successors, start, [...steps, ...ending.steps]))
    if (run) return run
  }
  return undefined
}

const unfoldedRunContext = ({ model, limits }: Search) => ({ model, limits, shortest: false })

/** Builds a run from the steps, up to the first step that violates the property or reaches its goal. */
function runAlong(
  search: Search,
  property: string,
  start: VectorPair,
  steps: Iterable<Successor>,
): ShownRun | undefined {
  const endings = new RunEndings(search.model, search.limits, property)
  const states = [start]
  for (const next of steps) {
    const judged = endings.judge(endings.numbered(states.at(-1)!), next.action, next)
    if (!judged) break
    if (judged === 'decides' && endings.test.property.decidedBy === 'step')
      return runOf(unfoldedRunContext(search), states, { property, last: next.action })
    states.push(next)
    if (judged === 'decides') return runOf(unfoldedRunContext(search), states, { property })
  }
  return undefined
}

/**
 * Takes the steps in the unreduced model, as far as they are enabled. Dead messages in the same channel go first: those
 * ahead of a delivered message are delivered, and those behind a lost message are lost.
 */
function* realSteps(successors: Successors, start: VectorPair, steps: readonly SmallStep[]): Iterable<Successor> {
  const { envelopes, mailboxes } = successors.model
  let state = start
  for (const { move, copy } of steps) {
    const isInTheWay = ({ kind, a }: CodedAction) =>
      mailboxes.discipline === 'fifo' &&
      (isDelivery(move.kind) ? kind === ActionKind.deliver : move.kind === ActionKind.lose && kind === move.kind) &&
      envelopes.all[a].from === envelopes.all[move.a].from &&
      envelopes.all[a].to === envelopes.all[move.a].to &&
      successors.configuration[move.after.node] === state.configuration[move.after.node]
    let wanted: Successor | undefined
    for (let left = mailboxes.count(state.network[move.after.node]); !wanted; left--) {
      const like = stepsFrom(successors, state, (action) => isLike(action, move))
      // A sender's crash can lose only the last of several equal messages, so fall back to the last match.
      wanted = like[copy] ?? like.at(-1)
      const next = wanted ?? (left > 0 && anyStep(successors, state, isInTheWay))
      if (!next) return
      state = next
      yield next
    }
  }
}
