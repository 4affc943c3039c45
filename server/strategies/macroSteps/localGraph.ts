/** What the steps of single nodes have shown so far. Each entry has the round in which it was learnt. */
import { PairMemo } from '../../engine/interning/index.js'
import type { Permutation } from '../../engine/search/symmetry/symmetricNodes.js'
import type { Symmetry } from '../../engine/search/symmetry/symmetry.js'
import type { Model } from '../../engine/semantics/index.js'

/** Instead of a round: all that is known by now. */
export const everything = Number.POSITIVE_INFINITY

type Rename = (value: number, to: Permutation) => number

/** Pairs of numbers, together with all their renamings. */
class Relation {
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

/** The parameter `before` asks for what was known before that round. */
export class LocalGraph {
  round = 0
  /** A local state that is expanded has a step to itself. */
  readonly #steps: Relation
  readonly #crashes: Relation
  /** A message that was delivered is its own reply. */
  readonly #replies: Relation
  /** By node: the messages that it was sent other than in reply to its own. */
  readonly #unsolicited: Relation

  constructor(
    readonly model: Model,
    symmetry: Symmetry | undefined,
  ) {
    const generators = symmetry?.nodes.minimalGenerators ?? []
    const local: Rename = (value, to) => symmetry!.renaming.local(value, to)
    const envelope: Rename = (value, to) => symmetry!.renaming.envelope(value, to)
    this.#steps = new Relation(generators, local)
    this.#crashes = new Relation(generators, local)
    this.#replies = new Relation(generators, envelope)
    this.#unsolicited = new Relation(generators, (node, to) => to[node], envelope)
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

  /** @param cause the message whose delivery has sent them, if any */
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

  /** The local states after one step. Those that are not expanded lie beyond the bound, or are yet to come. */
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
