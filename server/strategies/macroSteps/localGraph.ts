/** The steps of single nodes that have been seen so far. Each entry records the round in which it was learnt. */
import { PairMemo } from '../../engine/interning/index.js'
import type { Permutation } from '../../engine/search/symmetry/symmetricNodes.js'
import type { Symmetry } from '../../engine/search/symmetry/symmetry.js'
import type { Model } from '../../engine/semantics/index.js'

/** Pass this as a round to get everything that is known so far. */
export const allRounds = Number.POSITIVE_INFINITY

type Rename = (value: number, to: Permutation) => number

/** A set of number pairs, closed under the renamings of nodes. */
class RenamingClosedRelation {
  /** Number of pairs. */
  size = 0
  readonly #rounds = new PairMemo()
  readonly #targets: (number[] | undefined)[] = []

  constructor(
    readonly generators: readonly Permutation[],
    readonly renameSource: Rename,
    readonly renameTarget = renameSource,
  ) {}

  add(source: number, target: number, round: number): void {
    if (this.#rounds.get(source, target) >= 0) return
    const open = [[source, target]]
    for (const [a, b] of open) {
      if (this.#rounds.get(a, b) >= 0) continue
      this.size++
      this.#rounds.add(a, b, round)
      ;(this.#targets[a] ??= []).push(b)
      for (const to of this.generators) open.push([this.renameSource(a, to), this.renameTarget(b, to)])
    }
  }

  has(source: number, target: number, before: number): boolean {
    const round = this.#rounds.get(source, target)
    return round >= 0 && round < before
  }

  targetsOf(source: number, before: number): number[] {
    return this.#targets[source]?.filter((target) => this.has(source, target, before)) ?? []
  }
}

/** The transition graph of local states. The parameter `before` limits a query to what earlier rounds learnt. */
export class LocalGraph {
  round = 0
  /** Steps other than crashes. A self-loop marks a local state as expanded. */
  readonly #steps: RenamingClosedRelation
  readonly #crashes: RenamingClosedRelation
  /** From requests to replies. A self-loop marks a message as delivered. */
  readonly #replies: RenamingClosedRelation
  /** By node: the messages sent to it that are not replies to its own. */
  readonly #unsolicited: RenamingClosedRelation

  constructor(
    readonly model: Model,
    symmetry: Symmetry | undefined,
  ) {
    const generators = symmetry?.nodes.minimalGenerators ?? []
    const local: Rename = (value, to) => symmetry!.renaming.local(value, to)
    const envelope: Rename = (value, to) => symmetry!.renaming.envelope(value, to)
    this.#steps = new RenamingClosedRelation(generators, local)
    this.#crashes = new RenamingClosedRelation(generators, local)
    this.#replies = new RenamingClosedRelation(generators, envelope)
    this.#unsolicited = new RenamingClosedRelation(generators, (node, to) => to[node], envelope)
  }

  /** Number of entries. */
  get size(): number {
    return this.#steps.size + this.#crashes.size + this.#replies.size + this.#unsolicited.size
  }

  addExpanded(local: number): void {
    this.#steps.add(local, local, this.round)
  }

  addStep(local: number, next: number, isCrash: boolean): void {
    ;(isCrash ? this.#crashes : this.#steps).add(local, next, this.round)
  }

  /** @param cause the message whose delivery sent them, if any */
  addSent(sent: readonly number[], cause: number | undefined): void {
    const { all } = this.model.envelopes
    if (cause !== undefined) this.#replies.add(cause, cause, this.round)
    for (const envelope of sent) {
      const { to } = all[envelope]
      if (cause !== undefined && all[cause].from === to) this.#replies.add(cause, envelope, this.round)
      else this.#unsolicited.add(to, envelope, this.round)
    }
  }

  isExpanded(local: number, before: number): boolean {
    return this.#steps.has(local, local, before)
  }

  /** The expanded local states after one step. Unexpanded ones are outside the bound, or not yet reached. */
  successorsOf(local: number, mayCrash: boolean, before: number): number[] {
    const all = this.#steps.targetsOf(local, before).concat(mayCrash ? this.#crashes.targetsOf(local, before) : [])
    return all.filter((next) => next !== local && this.isExpanded(next, before))
  }

  /** @returns `undefined` if the request was never delivered */
  repliesTo(request: number, before: number): number[] | undefined {
    if (!this.#replies.has(request, request, before)) return undefined
    return this.#replies.targetsOf(request, before).filter((reply) => reply !== request)
  }

  unsolicitedFor(node: number, before: number): number[] {
    return this.#unsolicited.targetsOf(node, before)
  }
}
