import { isRejection } from '../../semantics/index.js'
import { StateGraph } from './stateGraph.js'

/** The graph in which loops are sought under `rejections: 'finite'`: a rejection leads nowhere, so no loop has one. */
export class LoopGraph extends StateGraph {
  override expand(state: number): number {
    const count = super.expand(state)
    for (let edge = 0; edge < count; edge++) if (isRejection(this.actionAt(edge))) this.targets[edge] = -1
    return count
  }
}
