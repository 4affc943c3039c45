/**
 * Finds the nearest equivalent of a counterexample in a protocol that has been edited since. A renamed field, one more
 * call or a longer timeout makes the old steps impossible, and leaves the bug in place. So a step may be replaced by one
 * with other values, may wait for the steps that it now needs, and is left out only if neither helps.
 */
import { ProtocolError, type RunStep } from '../../../protocols/model/index.js'
import { messagesOf, writtenStep } from '../../common/report/trace/actions.js'
import type { TraceStep } from '../../common/report/trace/trace.js'
import { chainTo } from '../../common/util/collections.js'
import { unlessThrown } from '../../common/util/errors.js'
import { fromJson } from '../../common/util/json.js'
import { StateSpace } from '../properties/index.js'
import type { Model } from '../semantics/index.js'
import { Replay } from '../traces/writer.js'
import type { GivenRun } from './alongTrace.js'
import { narrowStartsToSteps } from './likeTrace.js'
import { type CandidateStep, SimilarSteps, type Way } from './similarSteps.js'

export interface NearestRun {
  readonly space: StateSpace
  readonly start: number
  /** The `seen` steps that describe its start. */
  readonly seen: readonly RunStep[]
  readonly moves: readonly CandidateStep[]
  /** Does the run violate a property? Steps alone violate no liveness property. */
  readonly isViolation: boolean
}

/** A run that has dealt with the first `index` steps. */
interface Branch {
  readonly before?: Branch
  readonly moves: readonly CandidateStep[]
  readonly state: number
  readonly index: number
  readonly skipped: number
}

/**
 * Yields often.
 * @param maxWork the expansions of states that a search may spend on other runs than its first
 * @returns a run that violates one of the model's properties, or else the one that leaves out the fewest steps
 */
export function* nearestRun(model: Model, written: readonly RunStep[], maxWork: number): Generator<void, NearestRun> {
  narrowStartsToSteps(model, written)
  const space = new StateSpace(model)
  const steps = written.filter((step) => !('seen' in step))
  const similar = new SimilarSteps(space)
  const seen = written.slice(0, steps.length > 0 ? written.indexOf(steps[0]) : undefined)
  const fitting = space.initial.filter((state) => seen.every((step) => similar.paths.all(state, step).length > 0))
  const search = () => searchFrom(fitting.length > 0 ? fitting : space.initial, steps, similar, maxWork)
  let end = yield* search()
  // The first search has inserted steps as late as possible, but a race may need them sooner.
  if (space.findings.length === 0 && similar.hasten(chainTo(end).flatMap(({ moves }) => moves))) {
    const other = yield* search()
    if (space.findings.length > 0) end = other
  }
  const chain = chainTo(end)
  const moves = chain.flatMap((branch) => branch.moves)
  const isViolation = space.findings.length > 0
  return { space, start: chain[0].state, seen: fitting.length > 0 ? seen : [], moves, isViolation }
}

/** The run in the form in which a trace describes it. */
export function asGivenRun({ space, start, moves }: NearestRun): GivenRun {
  const replay = new Replay(space, '')
  return { initial: replay.initial(start), steps: moves.map(({ from, action, end }) => replay.step(from, action, end)) }
}

export const asRunStep = (step: TraceStep, run: GivenRun, withChoices: boolean): RunStep =>
  fromJson({
    ...writtenStep(step, messagesOf(run)),
    ...(withChoices && step.chosen && { chosen: step.chosen }),
  }) as RunStep

/** A limited discrepancy search (Harvey, Ginsberg 1995): runs that depart from the likeliest way least often come first. */
function* searchFrom(
  starts: readonly number[],
  steps: readonly RunStep[],
  similar: SimilarSteps,
  maxWork: number,
): Generator<void, Branch> {
  const { space } = similar
  const workLimit = similar.work + maxWork
  const queue: Branch[] = starts.map((state) => ({ moves: [], state, index: 0, skipped: 0 }))
  const visited = new Set<string>()
  let best: Branch | undefined
  for (const first of queue) {
    if (best && similar.work > workLimit) break
    if (!first.before && space.initialCount > 1) space.judgeStart(first.state)
    for (let branch = first; ;) {
      const { state, index, skipped, moves } = branch
      if (violates(space, moves)) return branch
      if (visited.has(`${state} ${index}`)) break
      visited.add(`${state} ${index}`)
      const after = (way: Way, next: number): Branch => ({
        before: branch,
        moves: way,
        state: way.at(-1)?.end ?? state,
        index: next,
        skipped: skipped + Number(way.length === 0),
      })
      if (index === steps.length) {
        if (!best || skipped < best.skipped) best = branch
        // The last step may have become several, so the messages in flight arrive.
        const rest = after(similar.deliveries(state), index)
        if (violates(space, [], state)) return branch
        if (violates(space, rest.moves, rest.state)) return rest
        break
      }
      const ways = yield* similar.waysTo(state, steps[index], workLimit)
      const [likeliest, ...others] = ways.map((way) => after(way, index + 1))
      const isLastTick = 'tick' in steps[index] && !('tick' in (steps[index + 1] ?? {}))
      const longer = isLastTick && !best ? yield* similar.longerWaits(state) : []
      queue.push(...others, ...longer.map((way) => after(way, index + 1)))
      queue.push(...similar.earlySteps(state).map((way) => after(way, index)))
      branch = likeliest
      yield
    }
  }
  return best!
}

/** @param last the state in which the run ends, if it does */
function violates(space: StateSpace, moves: readonly CandidateStep[], last?: number): boolean {
  unlessThrown(() => {
    for (const { from, action, end } of moves) space.judgeMove(from, action, end)
    if (last !== undefined) space.judgeEnd(last)
  }, ProtocolError)
  return space.findings.length > 0
}
