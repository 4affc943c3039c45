/**
 * Paths from the initial state to other states. Paths with the fewest faults are kept, and of these the ones with the
 * fewest nodes.
 */

import { ActionKind, actorOf, type CodedAction, isRejection, kindsWith, type Model } from '../../semantics/index.js'

/** A step out of a state of the search. */
export interface CodedStep {
  readonly from: number
  readonly action: CodedAction
}

/** Path to a state, as its last step and the path before that step. */
export interface Path {
  /** Nodes that act on the path, one bit for each. */
  readonly acted: number
  readonly step?: CodedStep
  readonly before?: Path
}

/** The paths to a state that have the fewest faults. No path's set of acting nodes is a superset of another's. */
export interface Label {
  faults: number
  paths: Path[]
}

const isAvoided = kindsWith((traits) => traits.isAvoided)

/** What an action adds to the faults of a path: 1 or 0. Restarts and joins count, too. */
export const faultsOf = (kind: number): number => (isAvoided(kind) ? 1 : 0)

/** Returns the path with one more step. */
export function longerBy(model: Model, path: Path, step: CodedStep): Path {
  const { kind, a } = step.action
  const node = kind === ActionKind.lose && !isRejection(step.action) ? -1 : actorOf(model, kind, a)
  return { acted: node < 0 ? path.acted : path.acted | (1 << node), step, before: path }
}

/** Adds a path to a state, unless a known path is at least as good. */
export function merge(labels: Map<number, Label>, state: number, path: Path, faults: number): void {
  const label = labels.get(state)
  if (label === undefined || faults < label.faults) labels.set(state, { faults, paths: [path] })
  else if (faults === label.faults && label.paths.every(({ acted }) => (acted & path.acted) !== acted)) {
    label.paths = [...label.paths.filter(({ acted }) => (acted & path.acted) !== path.acted), path]
  }
}

/** Steps of a path, from the initial state on. */
export function stepsOf(path: Path): CodedStep[] {
  const steps: CodedStep[] = []
  for (let at: Path | undefined = path; at?.step; at = at.before) steps.push(at.step)
  return steps.reverse()
}

/** Number of nodes that act on a path. */
export function nodesOf({ acted }: Path): number {
  let count = 0
  for (let rest = acted; rest !== 0; rest &= rest - 1) count++
  return count
}
