/**
 * Loops in which counters rise or messages pile up never come back to their first state. The reference knows no shifts
 * and no gaps, so it goes round such a loop several more times with real numbers, and judges that run.
 */
import assert from 'node:assert/strict'
import type { Action, Property, Protocol } from '../../../../protocols/model/index.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { isOverdrawn, successors } from '../actions.js'
import { type GlobalState, keyOfState } from '../globalState.js'
import { followed } from '../replay.js'
import type { Successor } from '../successor.js'
import { keyOf } from '../values.js'
import { type AnyView, viewOf } from '../view.js'
import { owedBy, settledBy } from './fairness.js'
import { fairnessFor, missesGoal } from './fairPaths.js'

/** A gap that narrows in each round is used up by then. */
const rounds = 12
/** Actions that look alike may have several outcomes. */
const mostRuns = 40

/**
 * @param keys of the counters
 * @throws AssertionError unless the loop can be taken again and again, fairly and without the goal
 */
export function assertRepeats(protocol: Protocol, trace: Trace, keys: readonly string[]): void {
  const property = protocol.properties[trace.property] as unknown as Property<AnyView>
  const isGoal = (state: GlobalState) =>
    (property.kind === 'eventually' || property.kind === 'leadsTo' || property.kind === 'infinitelyOften') &&
    !property.instances &&
    property.predicate(viewOf(protocol, state))
  const counters = new RegExp(`\\b(${keys.join('|')})\\W+\\d+`, 'g')
  const kindOf = (action: Action) => keyOf(action).replace(counters, '$1')
  const repeats = followed(protocol, trace).some(({ state, path, actions }) => {
    const loop = actions.slice(trace.loop).map(kindOf)
    let runs: Successor[][] = [[]]
    for (const kind of Array.from({ length: rounds }, () => loop).flat()) {
      const fits = (step: Successor) => kindOf(step.action) === kind && !isOverdrawn(step) && !isGoal(step.state)
      const longer = runs.flatMap((run) =>
        successors(protocol, run.at(-1)?.state ?? state).flatMap((step) => (fits(step) ? [[...run, step]] : [])),
      )
      const distinct = new Map(longer.map((run) => [keyOfState(protocol, run.at(-1)!.state), run]))
      runs = [...distinct.values()].slice(0, mostRuns)
    }
    return runs.some((run) => {
      const whole = [...path, ...run.map((step) => step.state)]
      const lastRound = whole.length - 1 - loop.length
      return (
        missesGoal(protocol, trace.property, whole, lastRound) &&
        isFair(protocol, trace.property, state, run, loop.length)
      )
    })
  })
  assert.ok(repeats, `the loop of "${trace.property}" does not repeat, is not fair, or reaches the goal`)
}

/** What is owed all the time, or strongly in the first and in the last round, must be settled. */
function isFair(protocol: Protocol, name: string, start: GlobalState, run: readonly Successor[], length: number) {
  const fairness = fairnessFor(protocol, name)
  const settled = new Set(run.flatMap((step) => settledBy(protocol, fairness, step)))
  const states = [start, ...run.map(({ state }) => state)]
  const owed = states.map((state) => owedBy(protocol, fairness, successors(protocol, state)))
  const isPutOff = (label: string, level: string) =>
    level === 'weak' ? owed.every((here) => here.has(label)) : owed.slice(-length - 1).some((here) => here.has(label))
  return owed
    .slice(0, length + 1)
    .flatMap((here) => [...here])
    .every(([label, level]) => settled.has(label) || !isPutOff(label, level))
}
