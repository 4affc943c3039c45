/** The liveness properties that a single fair run can violate. */
import { instancesOf } from '../../../../protocols/model/forEach.js'
import type { Fairness } from '../../../../protocols/model/index.js'
import { fairnessFor, propertiesOf } from '../../properties/index.js'
import { ActionKind, anyTime, type Model, type Step } from '../../semantics/index.js'
import type { StateTest } from './fairGraph.js'
import { FairLabels } from './fairLabels.js'
import { type ViolatingPaths, violatingPathsOf } from './violatingPaths.js'

/** A liveness property, or one instance of its `forEach`. */
export interface LivenessGoal {
  readonly property: string
  readonly instance: number
  readonly fairness: Fairness
  readonly labels: FairLabels
  /** The paths that violate the goal. Their state tests read the run's current state. */
  readonly forbidden: ViolatingPaths
  readonly isPendingAtStart: boolean
}

/**
 * @param holds turns a property's predicate into a test
 * @param numberOf turns a state function into one that returns value ids
 * @param configuration returns the configuration of the current state
 */
export function goalsOf(
  model: Model,
  holds: (name: string, predicate: (state: never) => boolean) => StateTest,
  numberOf: (name: string, value: (state: never) => unknown) => (state: number) => number,
  configuration: () => Int32Array,
): LivenessGoal[] {
  const { observers, protocol } = model
  return propertiesOf(protocol).flatMap(([name, property]) => {
    if (!property.demand || property.demand === 'possible') return []
    const observer = observers.all.findIndex((each) => each.property === name && each.mayPend)
    if (property.decidedBy === 'observations' && observer < 0) return []
    const observed = {
      isPending: () => observers.pending(observer, configuration()),
      mistake: () => observers.mistake(observer, configuration()),
    }
    const fairness = fairnessFor(protocol, property)
    const labels = new FairLabels(model, fairness)
    return instancesOf(property).map((each, instance): LivenessGoal => {
      const forbidden = violatingPathsOf(each, holds.bind(null, name), numberOf.bind(null, name), observed, () => false)
      return { property: name, instance, fairness, labels, forbidden, isPendingAtStart: property.demand === 'once' }
    })
  })
}

/** Whether the goal must eventually hold forever, as for `stabilizes`, rather than just be reached. */
export const mustHoldForever = ({ forbidden }: LivenessGoal): boolean => forbidden.visiting !== undefined

/** The indices of the goals that are pending before a run begins. @param start one of `Successors.starts` */
export function pendingAtStart({ prefixRuns }: Model, goals: readonly LivenessGoal[], start: number): number[] {
  const prefix = prefixRuns?.[start]
  return goals.flatMap(({ property, instance, isPendingAtStart }, index) =>
    (prefix?.awaits(property, instance) ?? isPendingAtStart) ? index : [],
  )
}

/**
 * Whether a goal is pending after a run enters a state. If it {@link mustHoldForever}, any bad state leaves it pending.
 *
 * @param hasChanged whether the step changed a value that has to converge
 */
export function isPendingAfter(
  forbidden: ViolatingPaths,
  wasPending: boolean,
  state: number,
  hasChanged: boolean,
): boolean {
  const { among, entered, visiting } = forbidden
  if (visiting) return wasPending || hasChanged || visiting(state)
  return among(state) && (wasPending || !entered || entered(state))
}

/** Whether a step made a random choice, or a random delay decides whether a timer fires in the configuration after it. */
export function dependsOnChance({ nodes, localStates }: Model, step: Step | undefined, after: Int32Array): boolean {
  const timers = nodes.flatMap((_, node) => localStates.all[after[node]].timers)
  const isOpen = timers.some(({ left }) => left?.earliest === 0 && left.latest > 0 && left.latest !== anyTime)
  return isOpen || (step?.choices?.some(({ isChance }) => isChance) ?? false)
}

/** The actions, other than deliveries and timers, that the goal's fairness assumptions force when enabled. */
export function fairActionsOf(model: Model, { labels }: LivenessGoal): { kind: number; a?: number; b?: number }[] {
  const { nodes, inputs, protocol, partitions } = model
  const { stabilise, heal, restart, join, input } = ActionKind
  const all: ReturnType<typeof fairActionsOf> = [
    ...(protocol.timing.kind === 'partially synchronous' ? [{ kind: stabilise }] : []),
    ...(partitions.length > 0 ? [{ kind: heal }] : []),
    ...nodes.flatMap(({ role }, a) => [
      { kind: restart, a },
      { kind: join, a },
      ...inputs.flatMap((each, b) => (each.role === role ? { kind: input, a, b } : [])),
    ]),
  ]
  return all.filter(({ kind, a = 0, b = 0 }) => labels.ofOther(kind, a, b).length > 0)
}
