/** Runs a step of a real actor with every sequence of results that its calls of `choose()` and `toss()` can have. */
import { chooserOfNode } from '../../../protocols/model/actions/choice.js'

const global = globalThis as { [chooserOfNode]?: unknown }

/** Runs work in which `pick` decides each choice. @param pick returns an index below the number of options */
export function choosing<T>(pick: (count: number, isChance: boolean) => number, work: () => T): T {
  global[chooserOfNode] = (options: Iterable<unknown>, _probability?: number, isChance = false) => {
    const all = [...options]
    return all[pick(all.length, isChance)]
  }
  try {
    return work()
  } finally {
    delete global[chooserOfNode]
  }
}

export const withFirstOptions = <T>(work: () => T): T => choosing(() => 0, work)

/** The choices that have led to an outcome. All outcomes of one step have the same `step`. */
export interface Picked {
  readonly step: object
  readonly picks: readonly { readonly index: number; readonly isChance: boolean }[]
}

export const pickedFor = new WeakMap<object, Picked>()

/** Results of all outcomes. */
export function outcomes<T>(work: () => T): T[] {
  const results: T[] = []
  const open: number[][] = [[]]
  for (const picks of open) {
    let place = 0
    const byChance: boolean[] = []
    const pick = (count: number, isChance: boolean) => {
      byChance.push(isChance)
      if (place === picks.length) {
        for (let other = 1; other < count; other++) open.push([...picks, other])
        picks.push(0)
      }
      return picks[place++]!
    }
    const result = choosing(pick, work)
    results.push(result)
    if (typeof result === 'object' && result)
      pickedFor.set(result, { step: results, picks: byChance.map((isChance, at) => ({ index: picks[at]!, isChance })) })
  }
  return results
}
