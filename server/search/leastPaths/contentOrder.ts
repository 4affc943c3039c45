import { type CodedAction, isAboutMessage, type Model } from '../../semantics/index.js'

/**
 * Order of the actions of a state that does not depend on the course of the search. `Successors` has a fixed order,
 * with one exception: it orders the messages for a node by their numbers, which depend on the order of discovery. Here
 * the content of the messages decides.
 */
export class ContentOrder {
  /** Content of each envelope as a text that can be compared, by the envelope's number. */
  readonly #keys: string[] = []

  constructor(readonly model: Model) {}

  /** Sorts a list in place. @param found all or some actions of a state, in the order of `Successors` */
  sorted<T extends { readonly action: CodedAction }>(found: T[]): readonly T[] {
    for (let from = 0; from < found.length; ) {
      let to = from + 1
      while (to < found.length && this.#areAlike(found[from].action, found[to].action)) to++
      if (to - from > 1) {
        const part = found.slice(from, to).sort((a, b) => this.#compare(a.action, b.action))
        for (const [index, each] of part.entries()) found[from + index] = each
      }
      from = to
    }
    return found
  }

  /** Do both actions concern messages for the same node? */
  #areAlike(one: CodedAction, other: CodedAction): boolean {
    const { all } = this.model.envelopes
    return isAboutMessage(one.kind) && isAboutMessage(other.kind) && all[one.a].to === all[other.a].to
  }

  #compare(one: CodedAction, other: CodedAction): number {
    if (one.a === other.a) return one.kind - other.kind || one.b - other.b
    return this.compareEnvelopes(one.a, other.a)
  }

  compareEnvelopes(one: number, other: number): number {
    const [a, b] = [this.#key(one), this.#key(other)]
    return a < b ? -1 : a > b ? 1 : 0
  }

  #key(envelope: number): string {
    const { envelopes, values } = this.model
    const { from, event, left, arrived } = envelopes.all[envelope]
    this.#keys[envelope] ??= `${from} ${values.of(event).key} ${left} ${arrived}`
    return this.#keys[envelope]
  }
}
