/**
 * Runs steps with all times (or terms) in the local state and the event shifted. Nothing is added to the model's
 * tables, so many shifts can be tried cheaply.
 */
import type { AnyMachineSnapshot, EventObject } from 'xstate'
import type { Fairness } from '../../../../protocols/model/index.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { keysIn } from '../../confinement/values/orders.js'
import { everyOutcome, type Played } from '../choices/everyOutcome.js'
import { LocalState } from '../locals/localStateTable.js'
import type { LocalStep } from '../machine/localStep.js'
import { beyondContext, statesText } from '../machine/snapshotKey.js'
import type { Model } from '../model.js'
import { watchObject } from '../reads.js'
import { afterFiring, pendingBefore, type Timer } from '../timers/timers.js'
import type { Displacement, MovableNumbers } from './movableNumbers.js'

/** Cause of a step: an event from outside, the index of a timer, or the restart after a crash. */
export type Cause = EventObject | number | 'restart'

/** Results of all outcomes of a step as plain values; `undefined` if the machine fails. */
export type Result = readonly unknown[] | undefined

type WithFairness = { readonly options?: { readonly fairness?: Fairness } }

const unmoved: Displacement = () => 0

export class DisplacedSteps {
  /** A coin whose odds shrink as a counter grows may be unlucky forever with a positive probability. */
  readonly #doOddsMatter: boolean

  constructor(
    readonly model: Model,
    readonly numbers: MovableNumbers,
  ) {
    const { fairness, properties } = model.protocol
    const own = Object.values<object>(properties).map((each) => (each as WithFairness).options?.fairness)
    this.#doOddsMatter = [fairness, ...own].some((each) => each?.chance === 'fair')
  }

  /** Runs a step. @param by shift applied to all times (or terms) before the step. Default: none */
  run(local: number, cause: Cause, by: Displacement = unmoved): Result {
    const { storage } = this.model.nodes[this.model.localStates.all[local].node]
    // Without explicit storage, `sync()` means nothing.
    return this.#played(local, cause, by)?.map(({ result, choices }) => {
      const own = resultOf(result, storage && result.synced)
      return this.#doOddsMatter ? [own, choices.map(({ probability }) => probability).join()] : own
    })
  }

  /** Like {@link run}, but returns the steps themselves: one for each outcome of its choices. */
  take(local: number, cause: Cause, by: Displacement = unmoved): readonly LocalStep[] | undefined {
    return this.#played(local, cause, by)?.map(({ result }) => result)
  }

  #played(local: number, cause: Cause, by: Displacement): readonly Played<LocalStep>[] | undefined {
    return unlessThrown(() => [...everyOutcome(() => this.#take(local, cause, by))])
  }

  /** May a step on an event read a field of it that holds a time (or term)? */
  readsNumbersOf(local: number, event: EventObject): boolean {
    const fields = keysIn(event).filter((key) => this.numbers.in({ [key]: event[key as never] }).length > 0)
    if (fields.length === 0) return this.numbers.in(event).length > 0
    let isRead = false
    const watched = watchObject(event, (key) => (isRead ||= key === undefined || fields.includes(key as string)))
    const outcomes = unlessThrown(() => Array.from(everyOutcome(() => this.#take(local, watched, undefined))))
    return outcomes === undefined || isRead
  }

  /** @param by `undefined` to leave the values as they are */
  #take(local: number, cause: Cause, by: Displacement | undefined): LocalStep {
    const { localStates, nodes } = this.model
    const before = localStates.all[local]
    const { context, shape, survivors, timerList } = before
    const node = nodes[before.node]
    const moved = <T>(value: T) => (by ? this.numbers.moved(value, by) : value)
    node.stepper.time = moved(localStates.table.timeAt(timerList))
    if (cause === 'restart') {
      return node.stepper.start(node.inputs[shape.input], moved(survivors?.[0].value) as object | undefined)
    }
    const timers = timerList.timers.map((timer): Timer => {
      const event = moved(timer.event)
      return event === timer.event ? timer : { ...timer, event }
    })
    const [event, pending] =
      typeof cause === 'number'
        ? [timers[cause].event, afterFiring(timers, cause)]
        : [moved(cause), pendingBefore(timers)]
    const rest = beyondContext(shape.snapshot)
    const own = rest ? { ...shape, snapshot: { ...shape.snapshot, ...moved(rest) } as AnyMachineSnapshot } : shape
    const there = new LocalState(before.node, own, moved(context), timerList, undefined)
    const fired = typeof cause === 'number' ? timers[cause] : undefined
    return node.stepper.step(there.snapshot as AnyMachineSnapshot, event, pending, fired)
  }
}

function resultOf(
  { snapshot, sent, observed, timersSet, timers, handled, savePoints, turned }: LocalStep,
  synced: object | undefined,
): Result {
  const history = Object.entries(snapshot.historyValue as Record<string, { id: string }[]>)
  return [
    snapshot.status,
    statesText(snapshot._nodes),
    history.map(([id, nodes]) => [id, nodes.map((child) => child.id)]),
    snapshot.context,
    beyondContext(snapshot),
    sent.map(({ to, event }) => [to, event]),
    observed,
    timersSet.map(({ id, event, delay, to }) => [id, event, delay, to]),
    timers.map(({ from, timer }) => [from, timer.forgotten]),
    handled,
    synced,
    savePoints,
    turned,
  ]
}
