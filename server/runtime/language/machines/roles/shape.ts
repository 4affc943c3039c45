import { getOrMake } from '../../../../common/util/collections.js'
/**
 * An equivalence class of unified values, with their members and keys. A list has the shape of its elements, and a
 * function has the shape of its result.
 */
export class Shape {
  #joined: Shape | undefined
  readonly #members = new Map<string | symbol, Shape>()
  #isBlank = true

  constructor(members: { readonly [name: string]: Shape } = {}, keys?: Shape) {
    for (const [name, shape] of Object.entries(members)) this.member(name).join(shape)
    if (keys) this.keys.join(keys)
  }

  /** True until the shape is unified with another, or one of its members is accessed. */
  get isBlank(): boolean {
    return this.#root.#isBlank
  }

  get keys(): Shape {
    return this.member(keys)
  }

  member(name: string | symbol): Shape {
    const root = this.#root
    const member = getOrMake(root.#members, name, () => new Shape())
    root.#isBlank = false
    return member
  }

  is(other: Shape): boolean {
    return this.#root === other.#root
  }

  join(...others: readonly Shape[]): Shape {
    for (const each of others) {
      const [root, other] = [this.#root, each.#root]
      if (root === other) continue
      other.#joined = root
      root.#isBlank = false
      for (const [name, member] of other.#members) {
        const known = this.#root.#members.get(name)
        if (known) known.join(member)
        else this.#root.#members.set(name, member)
      }
    }
    return this
  }

  get #root(): Shape {
    let root: Shape = this
    while (root.#joined) root = root.#joined
    if (root !== this) this.#joined = root
    return root
  }
}

const keys = Symbol('keys')
