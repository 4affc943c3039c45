/** The steps of single nodes that the search has seen so far, each with the round in which it was first seen. */
import { PairMemo } from '../../engine/interning/index.js'
import type { Permutation } from '../../engine/search/symmetry/symmetricNodes.js'
import type { Symmetry } from '../../engine/search/symmetry/symmetry.js'
import type { Model } from '../../engine/semantics/index.js'

/** A round number that makes a query of the local graph include what all rounds have learnt. */
export const allRounds = Number.POSITIVE_INFINITY

type Rename = (value: number, to: Permutation) => number

/** A relation between ids that is closed under the permutations of symmetric nodes. */
class RenamingClosedRelation {
  size = 0
  readonly #roundByPair = new PairMemo()
  readonly #targetsBySource: (number[] | undefined)[] = []

  constructor(
    readonly generators: readonly Permutation[],
    readonly renameSource: Rename,
    readonly renameTarget = renameSource,
  ) {}

  add(source: number, target: number, round: number): void {
    if (this.#roundByPair.get(source, target) >= 0) return
    const open = [[source, target]]
    for (const [a, b] of open) {
      if (this.#roundByPair.get(a, b) >= 0) continue
      this.size++
      this.#roundByPair.add(a, b, round)
      ;(this.#targetsBySource[a] ??= []).push(b)
      for (const to of this.generators) open.push([this.renameSource(a, to), this.renameTarget(b, to)])
    }
  }

  has(source: number, target: number, before: number): boolean {
    const round = this.#roundByPair.get(source, target)
    return round >= 0 && round < before
  }

  targetsOf(source: number, before: number): number[] {
    return this.#targetsBySource[source]?.filter((target) => this.has(source, target, before)) ?? []
  }
}

/** The transition graph of the nodes' local states. A query sees only the rounds before its parameter `before`. */
export class LocalGraph {
  round = 0
  /** Steps other than crashes. A self-loop marks a local state as expanded. */
  readonly #steps: RenamingClosedRelation
  readonly #crashes: RenamingClosedRelation
  /** Relates each request to its replies. A message that is related to itself has been delivered. */
  readonly #replies: RenamingClosedRelation
  /** Relates each node to the messages sent to it, except the replies to that node's own messages. */
  readonly #unsolicitedMessages: RenamingClosedRelation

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
    this.#unsolicitedMessages = new RenamingClosedRelation(generators, (node, to) => to[node], envelope)
  }

  get size(): number {
    return this.#steps.size + this.#crashes.size + this.#replies.size + this.#unsolicitedMessages.size
  }

  addExpanded(local: number): void {
    this.#steps.add(local, local, this.round)
  }

  addStep(local: number, next: number, isCrash: boolean): void {
    ;(isCrash ? this.#crashes : this.#steps).add(local, next, this.round)
  }

  /** Records the messages that a step sent. @param cause the message that the step delivered, if any */
  addSent(sent: readonly number[], cause: number | undefined): void {
    const { all } = this.model.envelopes
    if (cause !== undefined) this.#replies.add(cause, cause, this.round)
    for (const envelope of sent) {
      const { to } = all[envelope]
      if (cause !== undefined && all[cause].from === to) this.#replies.add(cause, envelope, this.round)
      else this.#unsolicitedMessages.add(to, envelope, this.round)
    }
  }

  isExpanded(local: number, before: number): boolean {
    return this.#steps.has(local, local, before)
  }

  /** The successors of a local state, except unexpanded ones, which are outside the bound or not yet reached. */
  successorsOf(local: number, mayCrash: boolean, before: number): number[] {
    const all = this.#steps.targetsOf(local, before).concat(mayCrash ? this.#crashes.targetsOf(local, before) : [])
    return all.filter((next) => next !== local && this.isExpanded(next, before))
  }

  /** The known replies to a request; `undefined` if the request was never delivered. */
  repliesTo(request: number, before: number): number[] | undefined {
    if (!this.#replies.has(request, request, before)) return undefined
    return this.#replies.targetsOf(request, before).filter((reply) => reply !== request)
  }

  unsolicitedFor(node: number, before: number): number[] {
    return this.#unsolicitedMessages.targetsOf(node, before)
  }
}
