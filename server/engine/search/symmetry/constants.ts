/**
 * *Constants* are keys of a machine's context that keep their initial value, and whose value is a list of nodes, such
 * as `peers`. Renaming the ids in such a list would give them an order that no node starts with. So a renamed local
 * state gets the constants of the node to which it is renamed.
 */
import { valueText } from '../../../common/wording/values.js'
import type { Model } from '../../semantics/index.js'
import { ReductionRefused } from '../reductions/refusal.js'
import { sortIdLists } from './renamedValues.js'
import type { Permutation, SymmetricNodes } from './symmetricNodes.js'

export type MachineContext = Readonly<Record<string, unknown>>

/** Renaming of ids in values. */
interface IdRenamer {
  value(value: unknown, to: Permutation): unknown
  numberOf(text: string): number | undefined
}

export class ContextConstants {
  /** Initial context of each node, and the keys that are constants in it. */
  readonly #initialContexts: readonly MachineContext[]
  readonly #constantKeys: readonly ReadonlySet<string>[]

  /**
   * @param initial id of each node's initial local state
   * @throws ReductionRefused if the nodes of a role start with different data
   */
  constructor(
    readonly model: Model,
    readonly nodes: SymmetricNodes,
    names: IdRenamer,
    initial: ArrayLike<number>,
  ) {
    this.#initialContexts = model.nodes.map((_, node) => model.localStates.all[initial[node]].context as MachineContext)
    this.#constantKeys = this.#findConstants(names)
  }

  /** Whether a key of a node's context is a constant, such as a list of peers. */
  has(node: number, key: string): boolean {
    return this.#constantKeys[node].has(key)
  }

  /** Value of a node's constant. */
  of(node: number, key: string): unknown {
    return this.#initialContexts[node][key]
  }

  /** Returns a node's context, or a part of it, without the constants. */
  without(node: number, context: object): object {
    const keys = this.#constantKeys[node]
    if (keys.size === 0) return context
    return Object.fromEntries(Object.entries(context).filter(([key]) => !keys.has(key)))
  }

  /** @throws ReductionRefused if a constant has changed in the context */
  verify(node: number, context: MachineContext): void {
    const { nodes, values } = this.model
    const initial = this.#initialContexts[node]
    for (const key of this.#constantKeys[node]) {
      const value = context[key]
      if (value === initial[key] || values.of(value).name === values.of(initial[key]).name) continue
      throw new ReductionRefused(
        'symmetry',
        `${nodes[node].id} changes "${key}", a list of nodes in an order that cannot be renamed ` +
          `(${valueText(initial[key])}, then ${valueText(value)}). Keep it as a Set.`,
      )
    }
  }

  /** Finds each node's constants: keys whose renamed initial value differs from a peer's only in the order of ids. */
  #findConstants(names: IdRenamer): ReadonlySet<string>[] {
    const { model, nodes } = this
    const found = model.nodes.map(() => new Set<string>())
    const key = (value: unknown) => model.values.of(value).name
    const isId = (text: string) => names.numberOf(text) !== undefined
    for (const to of nodes.generators) {
      this.#initialContexts.forEach((context, node) => {
        const other = this.#initialContexts[to[node]]
        for (const name of new Set([...Object.keys(context), ...Object.keys(other)])) {
          const renamed = names.value(context[name], to)
          if (key(renamed) === key(other[name])) continue
          if (key(sortIdLists(renamed, isId)) !== key(sortIdLists(other[name], isId))) this.#refuseStart(node, to, name)
          for (let peer = 0; peer < found.length; peer++) {
            if (model.nodes[peer].role === model.nodes[node].role) found[peer].add(name)
          }
        }
      })
    }
    return found
  }

  #refuseStart(node: number, to: Permutation, key: string): never {
    const { nodes } = this.model
    const [a, b] = to.flatMap((other, index) => (other === index ? [] : [index]))
    const text = (of: number) => `${nodes[of].id}'s is ${valueText(this.#initialContexts[of][key])}`
    const whose = to[node] === node ? text(node) : `${text(node)}, ${text(to[node])}`
    throw new ReductionRefused(
      'symmetry',
      `${nodes[a].id} and ${nodes[b].id} differ at the start: with the two exchanged, "${key}" in the context ` +
        `would be different (${whose}).`,
    )
  }
}
