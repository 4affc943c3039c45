/** The *box* of a frontier: all combinations of budgets (*points*), from no fault to the largest (the *corner*). */

import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { actionTraits } from '../../common/report/actionKinds.js'
import { type Budgets, budgetEntries, budgetText } from '../../common/report/frontier.js'
import { actionName } from '../../common/report/trace/actions.js'
import type { Trace, TraceAction } from '../../common/report/trace/trace.js'
import { number } from '../../common/util/amounts.js'
import type { Scope } from '../../common/wording/scope.js'
import { allows } from '../../engine/checker/declared/impossibleFaults.js'

/** One budget for each kind of fault, input or timer, in the order of the box's `#kinds`. */
export type Point = readonly number[]

const faultKinds = ['crash', 'loss', 'duplication', 'partition', 'byzantine'] as const
type FaultKind = (typeof faultKinds)[number]

/** Fault, input or timer that a budget limits. */
type Kind =
  { readonly fault: FaultKind } | { readonly role: string; readonly event: string } | { readonly timer: string }

/** Default largest budget of each fault that the protocol declares. */
const defaultMost = 2
/** Largest number of points in a box. A larger box is taken for a mistake. */
const maxPoints = 1000

export class Box {
  readonly #kinds: readonly Kind[]
  readonly #corner: Point

  /**
   * @throws ProtocolError if the box has no budgets or too many points, or if the protocol does not declare one of them
   */
  constructor(
    readonly protocol: Protocol,
    upTo: Budgets | undefined,
  ) {
    const wanted = upTo ?? defaultBox(protocol)
    const { inputs = {}, timers = {}, ...faults } = wanted
    const entries: [Kind, number][] = Object.entries(faults).flatMap(([fault, most]): [Kind, number][] =>
      most === undefined ? [] : [[{ fault: fault as FaultKind }, most]],
    )
    for (const [role, events] of Object.entries(inputs)) {
      for (const [event, most] of Object.entries(events)) entries.push([{ role, event }, most])
    }
    for (const [timer, most] of Object.entries(timers)) if (most !== undefined) entries.push([{ timer }, most])
    if (entries.length === 0) {
      throw new ProtocolError(
        `"${protocol.name}" declares no faults that a frontier can vary. Name the faults to vary, as in frontier(p, { upTo: { crash: 1, loss: 2 } }).`,
      )
    }
    this.#kinds = entries.map(([kind]) => kind)
    this.#corner = entries.map(([, most]) => most)
    for (const kind of this.#kinds) this.#validate(kind)
    if (this.size > maxPoints) {
      throw new ProtocolError(
        `frontier's upTo has ${number(this.size)} combinations of budgets, but at most ${number(maxPoints)} can be checked. Lower a budget, or leave one out.`,
      )
    }
  }

  get size(): number {
    return this.#corner.reduce((product, most) => product * (most + 1), 1)
  }

  get upTo(): Budgets {
    return this.budgets(this.#corner)
  }

  /** All points, those with fewer faults first, so that every point comes after all smaller ones. */
  get points(): Point[] {
    let all: Point[] = [[]]
    for (const most of this.#corner) {
      all = all.flatMap((point) => Array.from({ length: most + 1 }, (_, amount) => [...point, amount]))
    }
    return all.sort((a, b) => total(a) - total(b))
  }

  /**
   * For each budget: does it limit inputs? A larger budget of inputs allows more runs, but it can also end a deadlock.
   */
  get inputs(): readonly boolean[] {
    return this.#kinds.map((kind) => 'role' in kind)
  }

  budgets(point: Point): Budgets {
    const faults: { [fault: string]: number } = {}
    const inputs: { [role: string]: { [event: string]: number } } = {}
    const timers: { [name: string]: number } = {}
    for (const [index, kind] of this.#kinds.entries()) {
      if ('fault' in kind) faults[kind.fault] = point[index]
      else if ('timer' in kind) timers[kind.timer] = point[index]
      else inputs[kind.role] = { ...inputs[kind.role], [kind.event]: point[index] }
    }
    return {
      ...faults,
      ...(Object.keys(inputs).length > 0 && { inputs }),
      ...(Object.keys(timers).length > 0 && { timers }),
    }
  }

  /**
   * Converts budgets as an author writes them to a point. A budget that is left out is 0.
   * @throws ProtocolError if the point is not in the box
   */
  pointOf(budgets: Budgets): Point {
    const point = this.#kinds.map((kind) =>
      'fault' in kind
        ? (budgets[kind.fault] ?? 0)
        : 'timer' in kind
          ? (budgets.timers?.[kind.timer] ?? 0)
          : (budgets.inputs?.[kind.role]?.[kind.event] ?? 0),
    )
    const named = budgetEntries(budgets).map(({ max }) => max)
    if (total(point) !== total(named) || point.some((amount, index) => amount > this.#corner[index])) {
      throw new ProtocolError(
        `frontier expects ${budgetText(budgets)}, which upTo does not include. Raise upTo, or expect less.`,
      )
    }
    return point
  }

  /** The protocol with the budgets of a point. */
  at(point: Point): Protocol {
    const { protocol } = this
    const amounts = this.budgets(point)
    const { crash, loss, duplication, partition, byzantine } = amounts
    const inputs = Object.entries(amounts.inputs ?? {}).map(([role, events]) => [
      role,
      protocol.inputs[role].map((input) => ({ ...input, max: events[input.event.type] ?? input.max })),
    ])
    const timers = Object.entries(amounts.timers ?? {}).map(([name, max]) => [name, { max }])
    const faults = {
      ...(crash !== undefined && { crash: { max: crash } }),
      ...(partition !== undefined && { partition: { max: partition } }),
      ...(byzantine !== undefined && { byzantine: { max: byzantine } }),
    }
    const variant = protocol.with({
      name: `${protocol.name} with ${budgetText(amounts)}`,
      network: {
        ...(loss !== undefined && { loss: { max: loss } }),
        ...(duplication !== undefined && { duplication: { max: duplication } }),
      },
      ...(Object.keys(faults).length > 0 && { faults }),
      inputs: Object.fromEntries(inputs),
      ...(timers.length > 0 && { timers: Object.fromEntries(timers) }),
    } as Parameters<Protocol['with']>[0])
    // A variant is made from the declaration, which lacks the implied property.
    return { ...variant, properties: protocol.properties }
  }

  /** Budgets that a run used up. The run is possible with these budgets. */
  usedBy({ steps, nodes }: Trace): Point {
    const roles = new Map(nodes.map(({ id, role }) => [id, role]))
    const isOf = (kind: Kind, action: TraceAction) =>
      'fault' in kind
        ? spends(action, kind.fault)
        : 'timer' in kind
          ? action.type === 'timer' && action.timer === kind.timer && !action.isOutcome
          : action.type === 'input' &&
            roles.get(action.node) === kind.role &&
            (action.event as { readonly type: string }).type === kind.event
    return this.#kinds.map((kind) => steps.filter(({ action }) => isOf(kind, action)).length)
  }

  #validate(kind: Kind): void {
    const { protocol } = this
    if ('role' in kind) {
      if (protocol.inputs[kind.role]?.some(({ event }) => event.type === kind.event)) return
      const name = `inputs.${kind.role}.${kind.event}`
      throw new ProtocolError(`frontier's upTo.${name}: "${protocol.name}" declares no such input.`)
    }
    if ('fault' in kind && kind.fault === 'byzantine' && !protocol.faults.byzantine) {
      throw new ProtocolError(
        `frontier's upTo.byzantine: "${protocol.name}" must declare which nodes may send what, in faults.byzantine.`,
      )
    }
  }
}

/** Does an action spend the budget of a fault? A loss to a full queue, a crash or a partition spends none. */
function spends(action: TraceAction, fault: FaultKind): boolean {
  if (action.type === 'lose' && ('node' in action || action.byCrash || action.byPartition)) return false
  const { budget, option } = actionTraits(actionName(action))
  return budget !== undefined && option?.[1] === fault
}

const total = (point: Point): number => point.reduce((sum, amount) => sum + amount, 0)

function defaultBox({ network, faults }: Protocol): Budgets {
  const { loss, duplication } = network
  const { crash, partition, byzantine } = faults
  return {
    ...(allows(crash) && { crash: defaultMost }),
    ...(allows(loss) && { loss: defaultMost }),
    ...(allows(duplication) && { duplication: defaultMost }),
    ...(allows(partition) && { partition: defaultMost }),
    ...(byzantine && { byzantine: defaultMost }),
  }
}

/**
 * A run that decides the property at a point: it violates the property, or reaches the state of a `reachable` property.
 */
export interface Hit {
  readonly point: Point
  readonly text: string
  readonly trace: Trace
}

/**
 * Results for one property at the points of a box. A run that is possible with some budgets is possible with
 * larger ones. So budgets that break a property break it at every larger point, and a property that holds at a
 * point holds at every smaller one.
 */
export class Known {
  readonly hits: Hit[] = []
  /** The fault budgets with which a complete search found no run that decides the property. */
  readonly misses: Point[] = []
  /** How far the verdict of each miss goes. */
  readonly scopes = new Map<Point, Scope>()

  /** @param fixed budgets that must be equal before a miss at one point counts at a smaller point */
  constructor(readonly fixed: readonly boolean[]) {}

  isHit(point: Point): boolean {
    return this.hits.some((hit) => isBelow(hit.point, point))
  }

  isMiss(point: Point): boolean {
    return this.misses.some((miss) => this.#follows(point, miss))
  }

  isKnown(point: Point): boolean {
    return this.isHit(point) || this.isMiss(point)
  }

  /** The deciding runs with minimal fault budgets: no other one needs less. At most one per combination of budgets. */
  get least(): Hit[] {
    return this.hits.filter(
      ({ point }, index) =>
        !this.hits.some((other, at) => isBelow(other.point, point) && (at < index || !isBelow(point, other.point))),
    )
  }

  /** The maximal fault budgets with which no run decides the property. Budgets whose result they imply are left out. */
  get greatestMisses(): Point[] {
    return this.misses.filter(
      (point, index) =>
        !this.misses.some((other, at) => this.#follows(point, other) && (at < index || !this.#follows(other, point))),
    )
  }

  #follows(point: Point, miss: Point): boolean {
    return isBelow(point, miss) && this.fixed.every((fixed, index) => !fixed || point[index] === miss[index])
  }
}

/** Is each fault budget in `point` at most the same budget in `other`? */
export const isBelow = (point: Point, other: Point): boolean => point.every((amount, index) => amount <= other[index])
