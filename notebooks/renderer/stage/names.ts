/** Texts and marks that tell the nodes and messages of the stage apart. */
import { type Mark, markOf } from '../plots/charts/markStyles.js'

/** The distinct pairs of a colour and a shape. Red is left to violations and losses. */
const marks = Array.from({ length: 42 }, (_, index) => markOf(index)).filter(({ colour }) => !colour.includes('red'))

/** A mark depends on the name alone, so it is the same in every run, unless an earlier type has taken it. */
export function marksOfTypes(types: Iterable<string>): ReadonlyMap<string, Mark> {
  const given = new Map<string, Mark>()
  for (const type of types) {
    const hash = [...type].reduce((sum, char) => (31 * sum + char.charCodeAt(0)) % 65_521, 0) % marks.length
    const taken = new Set(given.values())
    given.set(type, [...marks.slice(hash), ...marks].find((mark) => !taken.has(mark)) ?? marks[hash])
  }
  return given
}

/** Short names that keep the number: `s12` for `server12`, but `se1` and `st1` for `server1` and `store1`. */
export function shortNamesOf(ids: readonly string[]): string[] {
  const parts = ids.map((id) => /^(.*?)(\d*)$/s.exec(id)!.slice(1))
  const stems = [...new Set(parts.map(([stem]) => stem))]
  const shortOf = (stem: string): string => {
    const rivals = stems.filter((other) => other !== stem && other[0] === stem[0])
    if (rivals.length === 0) return stem.slice(0, 1)
    const family = [stem, ...rivals]
    const isTelling = (at: number) => new Set(family.map((each) => each[at])).size === family.length
    const at = [...Array(Math.max(...family.map(({ length }) => length))).keys()].find(isTelling)
    return at === undefined ? stem : stem[0] + (stem[at] ?? '')
  }
  return parts.map(([stem, number]) => shortOf(stem) + number)
}
