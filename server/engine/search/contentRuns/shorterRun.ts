import { chainTo, firstResult } from '../../../common/util/collections.js'
import type { Finding } from '../../properties/index.js'
import {
  ActionKind,
  type CodedAction,
  copyInto,
  copyOf,
  indexIn,
  isAboutMessage,
  isDelivery,
  isLike,
  isSameState,
  type SuccessorSink,
  type Successors,
  type VectorPair,
} from '../../semantics/index.js'
import type { ShownRun } from '../parts.js'
import type { Search } from '../search.js'
import { shorterLists } from '../shorterLists.js'
import { TableStore } from '../storage/tableStore.js'
import { pairOf, pathTo } from '../vectorPairs.js'
import { Counterparts } from './counterparts.js'
import { Endings } from './endings.js'
import { runOf } from './runs.js'

/** Largest number of states that the breadth-first search visits. A walk's run is mostly too long for it anyway. */
const maxStates = { afterWalk: 2000, otherwise: 20_000 }

/** Dropping actions takes quadratic time. It ends after so many steps without a shorter run, or so many in all. */
const maxSteps = { inVain: 50_000, all: 500_000 }

/** A path, as its last step and the path before that. */
interface Path {
  readonly state: VectorPair
  readonly action?: CodedAction
  /** The envelopes that the last step has sent. */
  readonly sent?: readonly number[] | undefined
  readonly before?: Path
  /** Does the last step, or the state after it, decide the property? */
  readonly decides?: boolean
}

/**
 * Shortens the run to a finding. First it drops actions as long as the rest still leads to such a finding. Then a
 * breadth-first search looks for the shortest run with the remaining actions, in any order. Yields often.
 */
export function* shorterRun(
  search: Search,
  finding: Finding,
  onShorter?: (run: ShownRun) => void,
): Generator<void, ShownRun> {
  const { model, successors, limits } = search
  const endings = new Endings(model, limits, finding.property)
  let [taken, takenAtBest] = [0, 0]
  let { computed } = model.localStates
  /** Has a machine run since this was last asked? Cached steps are too fast to be worth a yield. */
  function hasComputed(): boolean {
    const before = computed
    computed = model.localStates.computed
    return computed > before
  }
  const isEnd = ({ state, decides }: Path) =>
    endings.test.isOfStuckStates ? endings.from(state) !== undefined : decides

  /** The path with one more step, for each action like one of some. Machines run only for these. */
  function longer(before: Path, actions: readonly CodedAction[]): Path[] {
    const paths: Path[] = []
    taken++
    copyInto(successors, before.state)
    const sink: SuccessorSink = {
      wants: (kind, a, b) => actions.some((action) => comesOf(action, kind, a, b)),
      successor(kind, a, b, step) {
        const action = { kind, a, b }
        if (actions.some((each) => isLike(action, each)))
          paths.push({ state: copyOf(successors), action, sent: step?.sent, before })
        return true
      },
    }
    if (actions.length === 1) successors.expandNear(actions[0], sink)
    else successors.expand(sink)
    return paths
  }

  /** @returns `undefined` if a bound excludes the last step */
  function judged(path: Path): Path | undefined {
    const verdict = endings.judge(endings.numbered(path.before!.state), path.action!, path.state)
    return verdict && { ...path, decides: verdict === 'decides' }
  }

  /** Takes the last steps of some paths in order, skipping those that are not possible. @returns the path up to a finding */
  function* attempt(steps: readonly Path[]): Generator<void, Path | undefined> {
    // A walk has whole rounds that it does not need. Without one, all later messages have other terms.
    const counterparts = search.sampled ? new Counterparts(model) : undefined
    let path = start
    for (const step of steps) {
      if (isEnd(path)) return path
      const isKept = best && step.before === path
      const action = isKept
        ? undefined
        : (counterparts?.of(step.action!, step.before!.state, path.state) ?? step.action)
      const next = action ? firstResult(longer(path, [action]), judged) : step
      if (next && action) counterparts?.pair(step.sent, next.sent)
      path = next ?? path
      if (hasComputed()) yield
    }
    return isEnd(path) ? path : undefined
  }

  function shown(end: Path): ShownRun {
    const last = finding.last && end.action
    const path = chainTo(last ? end.before! : end).map(({ state }) => state)
    return runOf(search, path, { property: finding.property, last })
  }

  const found = search.runTo(finding)
  const states = pathTo(found.run.states, found.finding.state).map((state) => pairOf(found.run, state))
  const start: Path = { state: states[0] }
  let needed: Path[] = []
  for (let at = 1; at < states.length; at++) {
    needed.push(stepBetween(successors, states[at - 1], states[at]))
    if (hasComputed()) yield
  }
  if (found.finding.last)
    needed.push({ state: states.at(-1)!, action: found.finding.last, before: needed.at(-1) ?? start })
  let best: Path | undefined
  for (const rest of shorterLists(() => needed, search.sampled ? 'thorough' : 'forward')) {
    const shorter = yield* attempt(rest)
    if (shorter) {
      best = shorter
      needed = chainTo(shorter).slice(1)
      takenAtBest = taken
      onShorter?.(shown(shorter))
    }
    if (taken > Math.min(takenAtBest + maxSteps.inVain, maxSteps.all)) break
    yield
  }
  if (needed.length > maxStates[search.sampled ? 'afterWalk' : 'otherwise']) return best ? shown(best) : found
  const actions = needed.map(({ action }) => action!)
  const [visited, queue] = [new TableStore(successors), [start]]
  visited.add(start.state)
  for (const path of queue) {
    const next = longer(path, actions).flatMap((each) => judged(each) ?? [])
    const end = next.find(isEnd)
    best = end ?? best
    if (end || queue.length >= maxStates[search.sampled ? 'afterWalk' : 'otherwise']) break
    queue.push(...next.filter(({ state }) => visited.add(state)))
    yield
  }
  return best ? shown(best) : found
}

/** The step between two states. The search has mostly cached it, so other deliveries are tried last. */
function stepBetween(successors: Successors, before: VectorPair, state: VectorPair): Path {
  const { localStates, envelopes } = successors.model
  const isCheap = (kind: number, a: number) =>
    kind !== ActionKind.deliver ||
    localStates.hasMet(before.configuration[envelopes.all[a].to], envelopes.all[a].content)
  let path: Path | undefined
  const successor: SuccessorSink['successor'] = (kind, a, b, step) => {
    if (!isSameState(successors, state)) return true
    path = { state, action: { kind, a, b }, sent: step?.sent, before: { state: before } }
    return false
  }
  copyInto(successors, before)
  if (successors.expand({ wants: isCheap, successor })) successors.expand({ successor })
  return path!
}

/** May an action come of one about which a sink is asked? See `SuccessorSink.wants`. */
function comesOf(action: CodedAction, kind: number, a: number, b: number): boolean {
  if (action.a !== a || (isDelivery(action.kind) ? ActionKind.deliver : action.kind) !== kind) return false
  return isAboutMessage(kind) || kind === ActionKind.crash || indexIn(action.b) === b
}
