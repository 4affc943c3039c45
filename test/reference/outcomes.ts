/** Runs a step of a real actor with every sequence of results that its calls of `choose()` and `toss()` can have. */
import { chooserOfNode } from '../../protocols/model/actions/choice.js'

const global = globalThis as { [chooserOfNode]?: unknown }

/** Runs work in which `pick` decides each choice. @param pick returns an index below the number of options */
export function choosing<T>(pick: (count: number) => number, work: () => T): T {
  global[chooserOfNode] = (options: Iterable<unknown>) => {
    const all = [...options]
    return all[pick(all.length)]
  }
  try {
    return work()
  } finally {
    delete global[chooserOfNode]
  }
}

export const withFirstOptions = <T>(work: () => T): T => choosing(() => 0, work)

/** Results of all outcomes. */
export function outcomes<T>(work: () => T): T[] {
  const results: T[] = []
  const open: number[][] = [[]]
  for (const picks of open) {
    let place = 0
    const pick = (count: number) => {
      if (place === picks.length) {
        for (let other = 1; other < count; other++) open.push([...picks, other])
        picks.push(0)
      }
      return picks[place++]!
    }
    results.push(choosing(pick, work))
  }
  return results
}
