/**
 * A **dead letter** is a message to a node that has crashed for good. That it is dead needs no assumption, and it has no
 * deadline. So a search can drop it without rounds, and with a timing.
 */
import type { Finding } from '../../engine/properties/index.js'
import { runOf } from '../../engine/search/contentRuns/runs.js'
import type { RealPath, Reduction, ShownRun, StoredPath } from '../../engine/search/parts.js'
import type { Search } from '../../engine/search/search.js'
import { pathTo } from '../../engine/search/vectorPairs.js'
import {
  copyInto,
  copyOf,
  emptyMailbox,
  isDownForGood,
  isSameState,
  type VectorPair,
} from '../../engine/semantics/index.js'
import { RealPaths } from './realPaths.js'
import { noRealRun } from './round.js'
import { MacroStepsRefused, type MacroTask } from './task.js'

export class DeadLetters implements Reduction {
  readonly report = { macroSteps: { rounds: 1 } }
  readonly finishesLevels = true
  readonly #represented: VectorPair
  readonly #paths: RealPaths

  constructor(
    readonly search: Search,
    readonly task: MacroTask,
  ) {
    this.#represented = copyOf(search.successors)
    this.#paths = new RealPaths(search, () => true)
  }

  get work(): number {
    return this.task.work
  }

  represent(state: VectorPair): VectorPair {
    const { configuration, network } = state
    let result = state
    for (let node = 0; node < network.length; node++) {
      if (network[node] === emptyMailbox || !isDownForGood(this.search.model, configuration[node])) continue
      if (result === state) {
        // What the steps of `from` still owe is looked up by the state in which they end.
        if (this.search.model.prefixRuns?.some(({ states }) => isSameState(states.at(-1)!, state))) return state
        result = this.#represented
        copyInto(result, state)
      }
      result.network[node] = emptyMailbox
    }
    return result
  }

  afterLevel(): void {
    const { search, task } = this
    const { envelopes, observations, times } = search.model
    if (envelopes.all.some(({ order }) => order))
      task.refusal ??= new MacroStepsRefused('a `boot` may start a node again')
    if (times || observations.followsMessages)
      task.refusal ??= new MacroStepsRefused('more than the network depends on the messages in flight')
    if (task.refusal) throw task.refusal
    task.work = search.generated
  }

  runTo(finding: Finding): ShownRun {
    const states = this.#paths.statesAlong(pathTo(this.search.states, finding.state))
    if (!states) throw noRealRun(finding.property)
    return runOf(this.search, states, finding)
  }

  realPathOf(property: string, path: StoredPath): RealPath {
    const real = this.#paths.along(path)
    if (!real) throw noRealRun(property)
    return real
  }
}
