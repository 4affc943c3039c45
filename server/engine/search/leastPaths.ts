/**
 * Keeps the best paths from the initial state to each state: those with the fewest faults, and then the fewest acting
 * nodes.
 */

import { chainTo } from '../../common/util/collections.js'
import {
  ActionKind,
  actorOf,
  type CodedAction,
  isAboutMessage,
  isRejection,
  kindsWith,
  type Model,
} from '../semantics/index.js'

/** A step out of a state of the search. */
export interface CodedStep {
  readonly from: number
  readonly action: CodedAction
}

/** A path to a state, as a linked list: its last step, and the path before that step. */
export interface CandidatePath {
  /** A bit mask of the nodes that act on the path. */
  readonly acted: number
  readonly step?: CodedStep
  readonly before?: CandidatePath
}

/** The paths to a state that have the fewest faults. No path's set of acting nodes is a superset of another's. */
export interface BestPaths {
  faults: number
  paths: CandidatePath[]
}

const isAvoided = kindsWith((traits) => traits.isAvoided)

/** The fault cost of an action: 1 for a fault, a restart or a join, and otherwise 0. */
export const faultCost = (kind: number): number => (isAvoided(kind) ? 1 : 0)

/** Returns the path with one more step. */
export function extendPath(model: Model, path: CandidatePath, step: CodedStep): CandidatePath {
  const { kind, a } = step.action
  const node = kind === ActionKind.lose && !isRejection(step.action) ? -1 : actorOf(model, kind, a)
  return { acted: node < 0 ? path.acted : path.acted | (1 << node), step, before: path }
}

/** Adds a path to the best paths of a state, unless a known path is at least as good. */
export function addPath(labels: Map<number, BestPaths>, state: number, path: CandidatePath, faults: number): void {
  const label = labels.get(state)
  if (label === undefined || faults < label.faults) labels.set(state, { faults, paths: [path] })
  else if (faults === label.faults && label.paths.every(({ acted }) => (acted & path.acted) !== acted)) {
    label.paths = [...label.paths.filter(({ acted }) => (acted & path.acted) !== path.acted), path]
  }
}

/** Steps of a path, from the initial state on. */
export const stepsOf = (path: CandidatePath): CodedStep[] => chainTo(path).flatMap(({ step }) => step ?? [])

export function actingNodeCount({ acted }: CandidatePath): number {
  let count = 0
  for (let rest = acted; rest !== 0; rest &= rest - 1) count++
  return count
}

/**
 * Orders a state's actions deterministically. `Successors` has a fixed order, except that it sorts a node's messages by
 * id, and ids depend on the order of discovery. This class sorts those messages by content instead.
 */
export class ContentOrder {
  readonly #sortKeysByEnvelope: string[] = []

  constructor(readonly model: Model) {}

  /** Sorts a list in place. @param found all or some actions of a state, in the order of `Successors` */
  sorted<T extends { readonly action: CodedAction }>(found: T[]): readonly T[] {
    for (let from = 0; from < found.length;) {
      let to = from + 1
      while (to < found.length && this.#haveSameRecipient(found[from].action, found[to].action)) to++
      if (to - from > 1) {
        const part = found.slice(from, to).sort((a, b) => this.#compareActions(a.action, b.action))
        for (const [index, each] of part.entries()) found[from + index] = each
      }
      from = to
    }
    return found
  }

  #haveSameRecipient(one: CodedAction, other: CodedAction): boolean {
    const { all } = this.model.envelopes
    return isAboutMessage(one.kind) && isAboutMessage(other.kind) && all[one.a].to === all[other.a].to
  }

  #compareActions(one: CodedAction, other: CodedAction): number {
    if (one.a === other.a) return one.kind - other.kind || one.b - other.b
    return this.compareEnvelopes(one.a, other.a)
  }

  compareEnvelopes(one: number, other: number): number {
    const [a, b] = [this.#sortKeyOf(one), this.#sortKeyOf(other)]
    return a < b ? -1 : a > b ? 1 : 0
  }

  #sortKeyOf(envelope: number): string {
    const { envelopes, values } = this.model
    const { from, event, left, arrived } = envelopes.all[envelope]
    this.#sortKeysByEnvelope[envelope] ??= `${from} ${values.of(event).key} ${left} ${arrived}`
    return this.#sortKeysByEnvelope[envelope]
  }
}
