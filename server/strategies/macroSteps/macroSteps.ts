/** A round with all three reductions, which the core applies. It also assumes that it knows all that predicates read. */
import type { Finding } from '../../engine/properties/index.js'
import type { ShownRun } from '../../engine/search/parts.js'
import type { Search } from '../../engine/search/search.js'
import type { CodedAction, VectorPair } from '../../engine/semantics/index.js'
import type { Assumed } from './knowledge.js'
import type { MacroLists } from './macroLists.js'
import { hasDeadMessage, hasForcedMove } from './reducedSteps.js'
import { Round } from './round.js'
import type { MacroTask } from './task.js'
import { unfold } from './unfold.js'

export class MacroSteps extends Round {
  constructor(
    search: Search,
    readonly lists: MacroLists,
    task: MacroTask,
  ) {
    super(search, lists.knowledge, lists.assumed, task)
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

  protected get answers(): number {
    return this.lists.size
  }

  protected isRefuted(): boolean {
    const { knowledge, assumed } = this
    return knowledge.projections.isOutdated || assumed.dead.isRefuted() || assumed.eager.isRefuted()
  }

  protected readonly isSkipped = hasForcedMove

  protected saves(assumed: Assumed, state: VectorPair, node: number): boolean {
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
