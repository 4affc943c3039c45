import { getOrMake } from '../../common/wire/collections.js'
import { PairMemo } from '../../engine/interning/index.js'
import type { VectorPair } from '../../engine/semantics/index.js'
import type { Permutation } from '../symmetry/symmetricNodes.js'
import type { Symmetry } from '../symmetry/symmetry.js'
import type { MessageBits } from './messageBits.js'

/** Renames a configuration to its representative, and messages with it. Renamings have numbers; 0 changes nothing. */
export class SetSymmetry {
  readonly permutations: Permutation[] = []
  readonly #numbers = new Map<string, number>()
  readonly #bits = new PairMemo()
  readonly #lists = new PairMemo()

  constructor(
    readonly proofs: Symmetry,
    readonly bits: MessageBits,
  ) {
    this.#numberOf(proofs.model.nodes.map((_, node) => node))
  }

  /** @param state has no messages */
  represent(state: VectorPair): { configuration: Int32Array; renaming: number } {
    const { canonical } = this.proofs
    canonical.of(state.configuration, state.network)
    return { configuration: canonical.configuration.slice(), renaming: this.#numberOf(canonical.permutation) }
  }

  bit(bit: number, renaming: number): number {
    let image = this.#bits.get(bit, renaming)
    if (image < 0) {
      const { bits } = this
      const envelope = bits.envelopes[bit]
      image = bits.of(this.proofs.renaming.envelope(envelope, this.permutations[renaming])) + bit - bits.of(envelope)
      this.#bits.add(bit, renaming, image)
    }
    return image
  }

  list(list: number, renaming: number): number {
    if (this.#lists.get(list, renaming) < 0)
      this.#lists.add(list, renaming, this.bits.intern(this.bits.lists[list].map((bit) => this.bit(bit, renaming))))
    return this.#lists.get(list, renaming)
  }

  #numberOf(to: Permutation): number {
    return getOrMake(this.#numbers, to.join(), () => this.permutations.push([...to]) - 1)
  }
}
