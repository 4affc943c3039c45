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
import { ActionTranslator } from './actionTranslator.js'
import { RunEndings } from './endings.js'
import { runOf } from './runs.js'

/** State limits for the breadth-first search. Lower after a random walk, whose trace is usually too long anyway. */
const maxStates = { afterWalk: 2000, otherwise: 20_000 }

/** Removing actions takes quadratic time, so shrinking has two step limits: since the last progress, and in total. */
const maxSteps = { withoutProgress: 50_000, all: 500_000 }

/** A path as a linked list: its last step, and the path before it. */
interface LinkedPath {
  readonly state: VectorPair
  readonly action?: CodedAction
  /** Ids of the envelopes that the last step sent. */
  readonly sent?: readonly number[] | undefined
  readonly before?: LinkedPath
  /** Whether the last step, or the state after it, violates or witnesses the property. */
  readonly decides?: boolean
}

/**
 * Shrinks a counterexample or witness. First it removes actions as long as the rest gives the same verdict. Then a
 * breadth-first search looks for the shortest trace made of the remaining actions, in any order. Yields often.
 */
export function* shorterRun(
  search: Search,
  finding: Finding,
  onShorter?: (run: ShownRun) => void,
): Generator<void, ShownRun> {
  const { model, successors, limits } = search
  const endings = new RunEndings(model, limits, finding.property)
  let [taken, takenAtBest] = [0, 0]
  let { computed } = model.localStates
  /** Whether a machine has run since the last call. Cached steps are too fast to be worth a yield. */
  function hasComputed(): boolean {
    const before = computed
    computed = model.localStates.computed
    return computed > before
  }
  const isEnd = ({ state, decides }: LinkedPath) =>
    endings.test.isAboutDeadlocks ? endings.from(state) !== undefined : decides

  /** Extends a path by each enabled action that matches one of `actions`. No other step is computed. */
  function extendedPaths(before: LinkedPath, actions: readonly CodedAction[]): LinkedPath[] {
    const paths: LinkedPath[] = []
    taken++
    copyInto(successors, before.state)
    const sink: SuccessorSink = {
      wants: (kind, a, b) => actions.some((action) => isOutcomeOf(action, kind, a, b)),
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

  /** Evaluates the property on a path's last step. @returns `undefined` if a bound excludes that step */
  function withVerdict(path: LinkedPath): LinkedPath | undefined {
    const verdict = endings.judge(endings.numbered(path.before!.state), path.action!, path.state)
    return verdict && { ...path, decides: verdict === 'decides' }
  }

  /** Replays the given steps in order, skipping disabled ones. @returns the path up to a finding, if any */
  function* replaySteps(steps: readonly LinkedPath[]): Generator<void, LinkedPath | undefined> {
    // Random walks contain needless protocol rounds. Removing a round changes the term numbers in all later messages.
    const counterparts = search.sampled ? new ActionTranslator(model) : undefined
    let path = start
    for (const step of steps) {
      if (isEnd(path)) return path
      const isKept = best && step.before === path
      const action = isKept
        ? undefined
        : (counterparts?.of(step.action!, step.before!.state, path.state) ?? step.action)
      const next = action ? firstResult(extendedPaths(path, [action]), withVerdict) : step
      if (next && action) counterparts?.matchSent(step.sent, next.sent)
      path = next ?? path
      if (hasComputed()) yield
    }
    return isEnd(path) ? path : undefined
  }

  function toShownRun(end: LinkedPath): ShownRun {
    const last = finding.last && end.action
    const path = chainTo(last ? end.before! : end).map(({ state }) => state)
    return runOf(search, path, { property: finding.property, last })
  }

  const found = search.runTo(finding)
  const states = pathTo(found.run.states, found.finding.state).map((state) => pairOf(found.run, state))
  const start: LinkedPath = { state: states[0] }
  let needed: LinkedPath[] = []
  for (let at = 1; at < states.length; at++) {
    needed.push(stepBetween(successors, states[at - 1], states[at]))
    if (hasComputed()) yield
  }
  if (found.finding.last)
    needed.push({ state: states.at(-1)!, action: found.finding.last, before: needed.at(-1) ?? start })
  let best: LinkedPath | undefined
  for (const rest of shorterLists(() => needed, search.sampled ? 'thorough' : 'forward')) {
    const shorter = yield* replaySteps(rest)
    if (shorter) {
      best = shorter
      needed = chainTo(shorter).slice(1)
      takenAtBest = taken
      onShorter?.(toShownRun(shorter))
    }
    if (taken > Math.min(takenAtBest + maxSteps.withoutProgress, maxSteps.all)) break
    yield
  }
  if (needed.length > maxStates[search.sampled ? 'afterWalk' : 'otherwise']) return best ? toShownRun(best) : found
  const actions = needed.map(({ action }) => action!)
  const [visited, queue] = [new TableStore(successors), [start]]
  visited.add(start.state)
  for (const path of queue) {
    const next = extendedPaths(path, actions).flatMap((each) => withVerdict(each) ?? [])
    const end = next.find(isEnd)
    best = end ?? best
    if (end || queue.length >= maxStates[search.sampled ? 'afterWalk' : 'otherwise']) break
    queue.push(...next.filter(({ state }) => visited.add(state)))
    yield
  }
  return best ? toShownRun(best) : found
}

/** Finds the step between two states. That step is usually cached, so uncached deliveries are tried last. */
function stepBetween(successors: Successors, before: VectorPair, state: VectorPair): LinkedPath {
  const { localStates, envelopes } = successors.model
  const isCheap = (kind: number, a: number) =>
    kind !== ActionKind.deliver ||
    localStates.hasMet(before.configuration[envelopes.all[a].to], envelopes.all[a].content)
  let path: LinkedPath | undefined
  const successor: SuccessorSink['successor'] = (kind, a, b, step) => {
    if (!isSameState(successors, state)) return true
    path = { state, action: { kind, a, b }, sent: step?.sent, before: { state: before } }
    return false
  }
  copyInto(successors, before)
  if (successors.expand({ wants: isCheap, successor })) successors.expand({ successor })
  return path!
}

/** Whether `action` can be an outcome of the action passed to `SuccessorSink.wants`. */
function isOutcomeOf(action: CodedAction, kind: number, a: number, b: number): boolean {
  if (action.a !== a || (isDelivery(action.kind) ? ActionKind.deliver : action.kind) !== kind) return false
  return isAboutMessage(kind) || kind === ActionKind.crash || indexIn(action.b) === b
}
