import type { Obstacle, StrongerSearch } from '../../../common/wire/obstacles.js'

export { unfinished } from '../../../common/wire/obstacles.js'

/** Where rules note why a stronger search is of no help. An `unknown` shows this: see `strategies/sayWhy.ts`. */
export class Obstacles {
  readonly #notes: { search: StrongerSearch; reason: string; names: readonly string[] | undefined }[] = []

  /**
   * The first reason for a search and a property counts.
   *
   * @param reason a clause or a sentence
   * @param names of the properties that it concerns. Default: all.
   */
  note(search: StrongerSearch, reason: string, names?: readonly string[]): void {
    this.#notes.push({ search, reason: reason.replace(/\.$/, ''), names })
  }

  /** @param open names of the undecided properties */
  to(search: StrongerSearch, open: readonly string[]): Obstacle[] {
    const reasonFor = (name: string | undefined) =>
      this.#notes.find((note) => note.search === search && (note.names?.includes(name!) ?? true))?.reason
    const reasons = new Set(open.length > 0 ? open.map(reasonFor) : [reasonFor(undefined)])
    return [...reasons].flatMap((reason) => {
      const properties = open.filter((name) => reasonFor(name) === reason)
      return reason ? { search, reason, ...(properties.length < open.length && { properties }) } : []
    })
  }
}
