import type { Finding } from '../../../properties/index.js'
import {
  type CodedAction,
  follow,
  isLike,
  type Successor,
  stepsFrom,
  type VectorPair,
} from '../../../semantics/index.js'
import { Endings } from '../../contentRuns/endings.js'
import { runOf } from '../../contentRuns/runs.js'
import type { ShownRun } from '../../parts.js'
import type { Search } from '../../search.js'
import { shorterLists } from '../../shorterLists.js'
import { TableStore } from '../../storage/tableStore.js'
import { actionBetween, pairOf, pathTo } from '../../vectorPairs.js'

/** Largest number of states that the breadth-first search visits. */
const mostStates = 20_000

/** A path, as its last step and the path before that. */
interface Path {
  readonly state: VectorPair
  readonly action?: CodedAction
  readonly before?: Path
  /** Does the last step, or the state after it, decide the property? */
  readonly decides?: boolean
}

/**
 * Shortens the run to a finding. First it drops actions as long as the rest still leads to such a finding. Then a
 * breadth-first search looks for the shortest run with the remaining actions, in any order. Yields often.
 */
export function* shorterRun(search: Search, finding: Finding): Generator<void, ShownRun> {
  const { model, successors, limits } = search
  const endings = new Endings(model, limits, finding.property)
  const isEnd = ({ state, decides }: Path) =>
    endings.test.isOfStuckStates ? endings.from(state) !== undefined : decides

  /** The path with one more step; `undefined` if a bound excludes it. */
  function extend(before: Path, state: Successor): Path | undefined {
    const judged = endings.judge(endings.numbered(before.state), state.action, state)
    return judged && { state, action: state.action, before, decides: judged === 'decides' }
  }

  /** Takes the actions in order, skipping those that are not enabled. @returns the path up to a finding */
  function attempt(actions: readonly CodedAction[]): Path | undefined {
    let path = start
    const steps = follow(successors, start.state, actions, (next) => {
      path = extend(path, next) ?? path
      return path.state === next
    })
    while (!isEnd(path)) if (steps.next().done) return undefined
    return path
  }

  const found = search.runTo(finding)
  const states = pathTo(found.run.states, found.finding.state).map((state) => pairOf(found.run, state))
  const start: Path = { state: states[0] }
  const actions = states.slice(1).map((state, at) => actionBetween(successors, states[at], state)!)
  let needed = actions.concat(found.finding.last ?? [])
  let best: Path | undefined
  for (const rest of shorterLists(() => needed, 'forward')) {
    const shorter = attempt(rest)
    if (shorter) [best, needed] = [shorter, prefixesOf(shorter).flatMap(({ action }) => action ?? [])]
    yield
  }
  const isNeeded = (action: CodedAction) => needed.some((each) => isLike(action, each))
  const [visited, queue] = [new TableStore(successors), [start]]
  visited.add(start.state)
  for (const path of queue) {
    const longer = stepsFrom(successors, path.state, isNeeded).flatMap((next) => extend(path, next) ?? [])
    const end = longer.find(isEnd)
    best = end ?? best
    if (end || queue.length >= mostStates) break
    queue.push(...longer.filter(({ state }) => visited.add(state)))
    yield
  }
  if (!best) return found
  const last = finding.last && best.action
  const path = prefixesOf(last ? best.before! : best).map(({ state }) => state)
  return runOf(search, path, { property: finding.property, last })
}

function prefixesOf(path: Path): Path[] {
  const all: Path[] = []
  for (let at: Path | undefined = path; at; at = at.before) all.push(at)
  return all.reverse()
}
