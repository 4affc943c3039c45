/** Looks for a real run to a violation or witness of the link search. Only real steps are taken, so it is valid. */
import { appendTo, chainTo, countIn } from '../../../common/util/collections.js'
import { RunEndings } from '../../../engine/search/contentRuns/endings.js'
import { runOf } from '../../../engine/search/contentRuns/runs.js'
import type { ShownRun } from '../../../engine/search/parts.js'
import type { Search } from '../../../engine/search/search.js'
import { envelopesIn } from '../../../engine/search/vectorPairs.js'
import { stepsFrom, type VectorPair } from '../../../engine/semantics/index.js'
import type { LinkConfiguration } from './configurations.js'
import type { LinkStore } from './linkStore.js'

const maxExpansions = 1000
/** More copies of a message in flight seldom help, and retries would add them forever. */
const maxCopiesInFlight = 4
/** The weight of the A* heuristic: a move towards the goal may take this many steps, such as a retry and delivery. */
const heuristicWeight = 4

interface SearchPath {
  readonly state: VectorPair
  readonly steps: number
  readonly before?: SearchPath
}

/**
 * A best-first search of real states, by the distance of their configurations from the goal (weighted A*).
 *
 * @param goal the configuration that violates or witnesses the property, or the source of a violating step
 */
export function guidedRun(
  search: Search,
  store: LinkStore,
  property: string,
  goal: LinkConfiguration,
): ShownRun | undefined {
  const distances = distancesTo(goal, store.graph.all)
  const endings = new RunEndings(search.model, search.limits, property)
  const { isAboutDeadlocks, property: known } = endings.test
  const seen = new Set<string>()
  /** The open list, bucketed by estimated cost. */
  const open: SearchPath[][] = []
  const add = (path: SearchPath): void => {
    const { configuration, network } = path.state
    const distance = distances.get(String(configuration))
    const key = `${configuration} ${network}`
    if (distance === undefined || seen.has(key)) return
    seen.add(key)
    if (network.some((mailbox) => hasTooManyCopies(envelopesIn(search.model, mailbox)))) return
    open[path.steps + heuristicWeight * distance] ??= []
    open[path.steps + heuristicWeight * distance].push(path)
  }
  const statesOf = (path: SearchPath) => chainTo(path).map(({ state }) => state)
  for (const state of store.starts) add({ state, steps: 0 })
  for (let count = 0; count < maxExpansions; count++) {
    const path = open.find((paths) => paths?.length > 0)?.pop()
    if (!path) break
    if (isAboutDeadlocks && endings.from(path.state)) return runOf(search, statesOf(path), { property })
    const before = endings.numbered(path.state)
    for (const next of stepsFrom(search.successors, path.state, () => true)) {
      search.generated++
      const judged = endings.judge(before, next.action, next)
      if (judged === 'harmless') add({ state: next, steps: path.steps + 1, before: path })
      if (judged !== 'decides') continue
      return known.decidedBy === 'step'
        ? runOf(search, statesOf(path), { property, last: next.action })
        : runOf(search, [...statesOf(path), next], { property })
    }
  }
  return undefined
}

function hasTooManyCopies(messages: readonly number[]): boolean {
  const counts = new Map<number, number>()
  return messages.some((message) => countIn(counts, message) > maxCopiesInFlight)
}

/** The number of moves from each configuration to the goal, keyed by its vector as a string. */
function distancesTo(goal: LinkConfiguration, all: readonly LinkConfiguration[]): Map<string, number> {
  const sources = new Map<LinkConfiguration, LinkConfiguration[]>()
  for (const source of all.filter(Boolean))
    for (const moves of [...source.moves.values(), ...source.losses.values()])
      for (const { target } of moves) appendTo(sources, target, source)
  const distances = new Map([[goal, 0]])
  for (const [target, distance] of distances)
    for (const source of sources.get(target) ?? []) if (!distances.has(source)) distances.set(source, distance + 1)
  return new Map([...distances].map(([{ vector }, distance]) => [String(vector), distance]))
}
