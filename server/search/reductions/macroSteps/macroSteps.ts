/** A round with all three reductions, which the core applies. It also assumes that it knows all that predicates read. */
import type { Finding } from '../../../properties/index.js'
import type { CodedAction, VectorPair } from '../../../semantics/index.js'
import type { ShownRun } from '../../parts.js'
import type { Search } from '../../search.js'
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
    this.knowledge.pictures.noteBound(configuration)
  }

  noteProperties({ configuration }: VectorPair): void {
    this.knowledge.pictures.noteState(configuration)
  }

  verifyStep(before: VectorPair, _: CodedAction, after: VectorPair): boolean {
    this.knowledge.pictures.noteStep(before.configuration, after.configuration)
    return true
  }

  protected get answers(): number {
    return this.lists.size
  }

  protected isRefuted(): boolean {
    const { knowledge, assumed } = this
    return knowledge.looks.isOutdated || assumed.dead.isRefuted() || assumed.eager.isRefuted()
  }

  protected readonly isSkipped = hasForcedMove

  protected saves(assumed: Assumed, state: VectorPair, node: number): boolean {
    const { places, eager } = assumed
    const place = places.in(state, node)
    if (hasDeadMessage(assumed, state, node) || eager.stepFrom(place)) return true
    return places.stepsFrom(place).some(({ isQuiet, move }) => isQuiet && move.sent.length === 0)
  }

  protected unfold(finding: Finding): ShownRun | undefined {
    return unfold(this.search, this.assumed, finding)
  }

  protected throwRefusal(): void {
    const { pictures, symmetry } = this.knowledge
    const refusal = pictures.refusal ?? symmetry?.refusal
    if (refusal) throw refusal
  }
}
