import type { AnyMachineSnapshot, AnyStateMachine, EventObject } from 'xstate'
import { ProtocolError } from '../../../../protocols/model/index.js'
import type { AnyTransition } from '../../confinement/effects/stateNodes.js'
import { restartFor } from '../../confinement/restart.js'
import type { Substitutions } from '../../confinement/substitutions.js'
import { Aliases } from '../../confinement/values/identity/aliases.js'
import { constantsOf } from '../../confinement/values/identity/constants.js'
import { findingConstants } from '../../confinement/values/instances/opaque.js'
import { inAnyOrder } from '../../confinement/values/orders.js'
import type { CanonicalValues } from '../../confinement/values/values.js'
import { isViolation } from '../coverage.js'
import type { OtherIds } from '../ids/otherIds.js'
import { Identities, nothing } from '../locals/identities.js'
import type { LocalStep } from '../machine/localStep.js'
import { LocalStepper } from '../machine/localStepper.js'
import { MachineError, NondeterminismError, origin, refuseInvoke } from '../machine/machineError.js'
import { prepareMachine } from '../machine/preparedMachine.js'
import { snapshotKey } from '../machine/snapshotKey.js'

/** A snapshot with its key. Two snapshots are equal if and only if their keys are. */
export interface Placed {
  readonly key: string
  /** The machine's snapshot. Its context is interned, so equal contexts are the same object. */
  readonly snapshot: AnyMachineSnapshot
}

/** Snapshot after a step, with the transitions that the step took. */
interface Moved extends Placed {
  readonly transitions: readonly AnyTransition[]
}

/**
 * Machine of a property, which takes no part in the protocol: a monitor, or the abstract machine of a refinement. It
 * may only change its own state. Messages, observations and timers are refused. Every step is computed twice and
 * compared.
 */
export class PureMachine {
  /** The prepared machine. Its state nodes are the ones in the transitions of steps. */
  readonly machine: AnyStateMachine
  readonly #stepper: LocalStepper
  #identities: Identities

  /**
   * @param name name of the machine in error messages: `monitor "at most once"`
   * @param ids ids of the protocol's nodes, so that a message to a node gets the right error
   * @throws ProtocolError if the machine invokes actors
   */
  constructor(
    readonly name: string,
    machine: AnyStateMachine,
    /** Table of canonical values. Long simulations replace it, so that the memory of old values is freed. */
    public values: CanonicalValues,
    ids: readonly string[],
    otherIds?: OtherIds,
  ) {
    refuseInvoke(name, machine)
    this.#identities = new Identities(constantsOf(machine), new Aliases(), values)
    this.machine = prepareMachine(machine)
    this.#stepper = new LocalStepper(this.machine, { id: name, peers: [], nodes: {} }, ids)
    if (otherIds) this.#stepper.watchIds(otherIds)
    this.#stepper.time = 'this machine is not a node, so it has no clock: put the time into the event that it observes.'
  }

  get substitutions(): Substitutions {
    return this.#stepper.substitutions
  }

  /** @throws ProtocolError if the machine fails, or does more than change its state */
  start(input: unknown): Moved {
    const after = this.#twice('at its start', () => this.#stepper.start(input))
    this.#identities.note(nothing, nothing, after.snapshot.context)
    return after
  }

  /** @throws ProtocolError as {@link start} does, or if the machine tells equal objects apart */
  step(from: AnyMachineSnapshot, given: EventObject, occasion: string): Moved {
    const where = `in state ${JSON.stringify(from.value)} ${occasion}`
    const { values } = this
    const [context, event] = [from.context, given].map((each) => values.of(each).value as object)
    const run = (context: object, event: object) =>
      this.#stepper.step({ ...from, context } as AnyMachineSnapshot, event as EventObject, [])
    this.#identities = this.#identities.movedTo(values)
    values.newObjects?.clear()
    const after = this.#twice(where, () => run(context, event))
    if (this.#identities.note(context, event, after.snapshot.context)) {
      const isSame = (context: object, event: object) => this.place(run(context, event).snapshot).key === after.key
      this.#identities.verify(
        context,
        event,
        isSame,
        (error) => new MachineError({ text: `${this.name} ${where}` }, error),
      )
      if (!this.#identities.aliases.triesSharings(event)) this.substitutions.note({ kind: 'equalObjects' })
    }
    return after
  }

  /** A monitor is judged between its steps, so a violation that it leaves at once would go unnoticed. */
  #refusePassing({ transitions, snapshot }: LocalStep): void {
    const passed = transitions.flatMap(({ source, target = [] }) => [source, ...target]).find(isViolation)
    if (passed && !snapshot.hasTag('violation'))
      throw new ProtocolError(
        `${this.name} leaves "${passed.path.join('.')}", which is tagged violation, in the step in which it enters it. Let it stay there.`,
      )
  }

  #twice(where: string, run: () => LocalStep): Moved {
    const occasion = `${this.name} ${where}`
    const move = (): Moved => {
      const step = run()
      this.#refuseEffects(step)
      this.#refusePassing(step)
      this.values.hidden.check()
      return { ...this.place(step.snapshot), transitions: step.transitions }
    }
    try {
      const moved = findingConstants(() => inAnyOrder(move, (one, other) => one.key === other.key))
      if (move().key !== moved.key) throw new NondeterminismError({ text: occasion })
      return moved
    } catch (error) {
      if (error instanceof ProtocolError || restartFor(error, 'order')) throw error
      throw new MachineError({ text: occasion }, origin(error))
    }
  }

  /** @throws NotPlainError if the context is not a plain value */
  place(snapshot: AnyMachineSnapshot): Placed {
    const { key, context } = snapshotKey(snapshot, this.values)
    return { key, snapshot: { ...snapshot, context: context.value } as AnyMachineSnapshot }
  }

  #refuseEffects({ sent, observed, timersSet }: LocalStep): void {
    const [message] = sent
    const [event] = observed
    const [timer] = timersSet
    const does = message
      ? `sends "${message.event.type}" to ${message.to}`
      : event
        ? `emits "${event.type}"`
        : timer && 'starts a timer (after, or a delayed raise)'
    if (does) throw new Error(`it ${does}, but the machine of a property may only change its own state.`)
  }
}
