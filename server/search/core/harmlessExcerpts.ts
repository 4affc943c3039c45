import type { RoleViews } from '../../semantics/index.js'
import type { CoreMemory } from './coreMemory.js'

/**
 * Lets the core skip judging a state if, in all roles that predicates read, it equals a state that decided no property.
 * See assembly/tables/harmless.ts.
 */
export class HarmlessExcerpts {
  /** This cache is worth its memory only from this many configurations on. Tests set a smaller number. */
  static worth = 1 << 14
  /** Number of roles that no predicate had read when the core's cache was created; `undefined` if there is none yet. */
  #unread: number | undefined

  constructor(
    readonly memory: CoreMemory,
    readonly views: RoleViews,
  ) {}

  /** Records that a configuration decides no property. The predicates must have read it through `views`. */
  add(configuration: number): void {
    const { size } = this.views.unread
    if (size === 0 || (this.#unread === undefined && configuration < HarmlessExcerpts.worth)) return
    // A predicate has read another role, so start a new cache whose keys include that role.
    if (size !== this.#unread) this.#begin()
    this.memory.core.markHarmless(configuration)
  }

  #begin(): void {
    const { memory } = this
    const { model, unread } = this.views
    const read = model.nodes.flatMap(({ role }, node) => (unread.has(role) ? [] : [node]))
    // In a timed model, predicates can also read whether the network is stable, which is in the surroundings.
    const components = model.clock ? [...read, model.nodes.length] : read
    const address = memory.allocateWords(components.length + 1)
    memory.write(address, components)
    memory.core.beginHarmless(address, components.length)
    this.#unread = unread.size
  }
}
