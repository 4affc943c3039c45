/**
 * Finds the functions of the state that depend on a reused id: properties, mappings, `when` and `within`. With reuse,
 * one id stands for endlessly many. So a function whose value changes with the substitutes for an id cannot be trusted.
 *
 * Monitors need no probe, because an id that is observed has left its node, and never comes again.
 */
import { getOrMake } from '../../../common/util/collections.js'
import { floorsOf } from '../actors/callNumbers.js'
import { treeOf } from '../actors/tree.js'
import type { Model } from '../model.js'
import { backInTime } from './formats.js'
import { idModeOf } from './modes.js'
import { foundIn, type Id, idsKey, type Substitute, substitutesPerStep } from './nodeIds.js'

const variants = [backInTime, ...Array.from({ length: substitutesPerStep }, (_, turn) => turn + 1)]
const maxCachedSubstitutes = 250

/** Probes one function. */
export class IdProbe {
  /** Reusable ids by local state. */
  readonly #ids: (readonly Id[])[] = []
  readonly #substitutes = new Map<string, readonly Substitute[]>()
  #hasFound = false

  private constructor(readonly model: Model) {}

  /** `undefined` unless a check reuses the model's ids. */
  static of(model: Model): IdProbe | undefined {
    return idModeOf(model.protocol) === 'unsorted' ? new IdProbe(model) : undefined
  }

  /**
   * Records the assumption `dependsOnIds` if the function gives another value with substitutes.
   *
   * @param states the configuration of one state, or those before and after a step
   * @param isSameWith runs the function with one substitute for each of the states
   */
  probe(states: readonly Int32Array[], isSameWith: (substitutes: readonly Substitute[]) => boolean): void {
    if (this.#hasFound) return
    const byNode = this.model.nodes.map((_, node) => [...new Set(states.flatMap((state) => this.#in(state[node])))])
    if (byNode.every((ids) => ids.length === 0)) return
    const renewed = byNode.map((_, node) => this.#renewed(states[0][node], states.at(-1)![node]))
    const anew = renewed.some((ids) => ids.length > 0) && this.#substitutesFor(renewed, variants.length + 1)
    this.#hasFound = !this.#substitutesFor(byNode, 0).every((before, at) =>
      isSameWith([before, anew ? (value) => before(anew[at](value)) : before]),
    )
    if (this.#hasFound) this.model.coverage.substitutionsOfCondition().note({ kind: 'dependsOnIds' })
  }

  #in(local: number): readonly Id[] {
    const state = this.model.localStates.all[local]
    const floor = floorsOf(state)?.[idsKey] ?? 1
    this.#ids[local] ??= this.#source(state.node)?.reusableIn([state.context, treeOf(state.chart)], floor) ?? []
    return this.#ids[local]
  }

  /** A node that goes down shows the context of its next start. An id in it is new, even if it looks like the old one. */
  #renewed(before: number, after: number): readonly Id[] {
    const { all } = this.model.localStates
    if (!all[before].up || all[after].up) return []
    const { node, survivors } = all[after]
    const kept = this.#source(node)?.reusableIn(survivors![0].value, floorsOf(all[after])?.[idsKey] ?? 1) ?? []
    return this.#in(after).filter(({ variants }) => !kept.some((id) => id.variants[0] === variants[0]))
  }

  /** One for each variant. @param offset is added to each variant */
  #substitutesFor(byNode: readonly (readonly Id[])[], offset: number): readonly Substitute[] {
    if (this.#substitutes.size > maxCachedSubstitutes) this.#substitutes.clear()
    const key = `${offset} ${byNode.flat().map(({ variants }) => variants[0])}`
    return getOrMake(this.#substitutes, key, () => variants.map((each) => this.#substitute(byNode, each + offset)))
  }

  /** Remembers its copies, so that an object keeps its identity. */
  #substitute(byNode: readonly (readonly Id[])[], variant: number): Substitute {
    const copies = new WeakMap<object, unknown>()
    const copy: Substitute = (value) =>
      byNode.reduce(
        (changed, ids, node) =>
          foundIn(value, ids).length > 0 ? this.#source(node)!.substituteFor(ids, variant)(changed) : changed,
        value,
      )
    return <T>(value: T) =>
      typeof value === 'object' && value !== null ? (getOrMake(copies, value, () => copy(value)) as T) : copy(value)
  }

  #source(node: number) {
    return this.model.nodes[node].stepper.generatedIds
  }
}
