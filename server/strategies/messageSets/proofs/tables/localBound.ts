import { excludesWithAnyMessages } from '../../../../engine/search/bounds/upperBound.js'
import type { Model } from '../../../../engine/semantics/index.js'
import type { LocalClass } from '../goals/classes.js'
import { ClassPredicate } from '../goals/classPredicate.js'
import { ProofAbandoned, type Resumable, type WorkMeter } from '../work.js'
import { type LocalStateFilter, localsByNode, type Recording } from './recorder.js'

/**
 * What `within` says about single nodes. A step changes one node, so a local state can be excluded if `within` rejects
 * it with all recorded states of the other nodes, and with any messages. All other local states are kept.
 */
export class LocalBound implements LocalStateFilter {
  readonly #within: ClassPredicate
  readonly #isExcludedWithAnyMessages: (state: object) => boolean

  /** @param start an initial configuration */
  constructor(
    model: Model,
    within: (state: never) => boolean,
    readonly start: Int32Array,
    meter: WorkMeter,
  ) {
    this.#within = new ClassPredicate(model, 'within', within, meter)
    this.#isExcludedWithAnyMessages = excludesWithAnyMessages(within)
  }

  seemsOutside(node: number, local: number): boolean {
    return this.#within.valueAt(this.start.with(node, local)) === false
  }

  *wronglyExcluded(recording: Recording): Resumable<number[]> {
    const locals = localsByNode(recording).map((known, node) => [
      ...new Set([...known, ...recording.nodes[node].outside]),
    ])
    return yield* this.#within.withClasses(locals, (classes) => this.#findAdmittedLocals(recording, classes))
  }

  *#findAdmittedLocals({ nodes }: Recording, classes: readonly LocalClass[][]): Resumable<number[]> {
    const inside = classes.map((own, node) =>
      own.filter(({ locals }) => locals.some((each) => !nodes[node].outside.has(each))),
    )
    const admitted: number[][] = []
    for (const each of classes.flat()) {
      const cut = each.locals.filter((local) => nodes[each.node].outside.has(local))
      if (cut.length > 0 && (yield* this.#admitsAnyTuple(inside.with(each.node, [each]), []))) admitted.push(cut)
    }
    return admitted.flat()
  }

  *#admitsAnyTuple(choices: readonly LocalClass[][], tuple: readonly LocalClass[]): Resumable<boolean> {
    if (tuple.length === choices.length) return this.#mayAdmit(tuple)
    for (const each of choices[tuple.length]) if (yield* this.#admitsAnyTuple(choices, [...tuple, each])) return true
    yield
    return false
  }

  #mayAdmit(tuple: readonly LocalClass[]): boolean {
    const within = this.#within
    const isInside = within.valueIn(tuple)
    if (isInside === undefined) throw new ProofAbandoned('`within` fails.')
    return isInside || (within.hasReadNetwork && !this.#isExcludedWithAnyMessages(within.lastState))
  }
}
