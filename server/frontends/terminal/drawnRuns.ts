/** Remembers the counterexamples that a terminal has drawn, so that a later check can refer to one. */
import { escapeRegExp } from 'es-toolkit'
import type { Trace } from '../../common/report/trace/trace.js'
import { getOrMake } from '../../common/util/collections.js'

/** Equal for runs that differ only in the numbers of their nodes. */
function shapeOf({ property, nodes, steps, rules }: Trace): string {
  const ids = nodes.map(({ id }) => id).sort((one, other) => other.length - one.length)
  const text = JSON.stringify([property, rules, steps.map(({ action, sent, changes }) => [action, sent, changes])])
  const names = new Map<string, string>()
  const roleOf = (id: string) => nodes.find((node) => node.id === id)!.role
  return text.replace(new RegExp(ids.map(escapeRegExp).join('|'), 'g'), (id) =>
    getOrMake(names, id, () => `${roleOf(id)} ${names.size}`),
  )
}

export class DrawnRuns {
  /** The place of each run's check, by the run's notebook and shape. */
  readonly #places = new Map<string, string>()

  /** @param place `file:line` of the check. @returns that of an earlier cell with the same run, if there is one */
  earlierThan(place: string, trace: Trace): string | undefined {
    const first = getOrMake(this.#places, `${place.replace(/:\d+$/, '')} ${shapeOf(trace)}`, () => place)
    return first === place ? undefined : first
  }
}
