import type { CoreMemory } from './coreMemory.js'
import type { RoleViews } from './roleViews.js'

/** Tells the core which states are harmless by the roles that predicates read; see assembly/tables/harmless.ts. */
export class HarmlessExcerpts {
  /** Number of configurations from which on excerpts are worth their memory. Tests set a smaller one. */
  static worth = 1 << 14
  /** Number of unread roles when the core's set began; `undefined` if it has not begun. */
  #unread: number | undefined

  constructor(
    readonly memory: CoreMemory,
    readonly views: RoleViews,
  ) {}

  /** Records that no predicate decides a property in a configuration, by evaluations that had the `views`. */
  add(configuration: number): void {
    const { size } = this.views.unread
    if (size === 0 || (this.#unread === undefined && configuration < HarmlessExcerpts.worth)) return
    // The excerpts so far stay true, but they lack a role that a predicate has read in another state.
    if (size !== this.#unread) this.#begin()
    this.memory.core.markHarmless(configuration)
  }

  #begin(): void {
    const { memory } = this
    const { model, unread } = this.views
    const read = model.nodes.flatMap(({ role }, node) => (unread.has(role) ? [] : [node]))
    // A view has one fact of the surroundings: whether the network is stable.
    const components = model.clock ? [...read, model.nodes.length] : read
    const address = memory.allocateWords(components.length + 1)
    memory.write(address, components)
    memory.core.beginHarmless(address, components.length)
    this.#unread = unread.size
  }
}
