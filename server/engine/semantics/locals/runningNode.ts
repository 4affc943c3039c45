/**
 * A node that runs for real, outside any model. The host program provides its network, clock and disk. On each event,
 * the machine does the same as in a check.
 */

import type { AnyMachineSnapshot, EventObject } from 'xstate'
import { drawnIndex } from '../../../../protocols/model/actions/choice.js'
import {
  choicesOf,
  type Delay,
  type Distribution,
  type NodeId,
  type NodeInput,
  type Protocol,
  ProtocolError,
} from '../../../../protocols/model/index.js'
import { refuseHandlers } from '../../../../protocols/model/roles/asyncRoles.js'
import { stateText } from '../../../common/wording/values.js'
import { isTrapped } from '../../code/objects.js'
import { EffectRules } from '../../confinement/effects/effectRules.js'
import { Aliases } from '../../confinement/values/identity/aliases.js'
import { constantsOf } from '../../confinement/values/identity/constants.js'
import { valuesFor } from '../../confinement/values/inPlace/needsTraps.js'
import { trapped } from '../../confinement/values/inPlace/traps.js'
import { findingConstants, given } from '../../confinement/values/instances/opaque.js'
import { withoutClocks } from '../../confinement/values/nodeClock.js'
import { pure, unguarded } from '../../confinement/values/purity.js'
import { CanonicalValues } from '../../confinement/values/values.js'
import type { Sending } from '../actors/system.js'
import { mayPass } from '../choices/everyOutcome.js'
import { beginRun, type Picker, Tape } from '../choices/tape.js'
import { refuseConnections } from '../environment/connections.js'
import { mayHit } from '../environment/topology.js'
import { checkAfter, timerName } from '../machine/delays.js'
import { ignores } from '../machine/descriptors.js'
import type { LocalStep } from '../machine/localStep.js'
import { LocalStepper } from '../machine/localStepper.js'
import { MachineError, missingDurable, refuseInvoke } from '../machine/machineError.js'
import { prepareMachine } from '../machine/preparedMachine.js'
import { snapshotKey } from '../machine/snapshotKey.js'
import { firstRange, namedDelays } from '../timers/clock.js'
import { computedDistribution } from '../timers/randomDelays.js'
import { afterFiring, type Pending, pendingBefore, type Timer } from '../timers/timers.js'
import { Identities, nothing, type Rerun } from './identities.js'

/** Content of the node's disk. */
export interface Disk {
  /** Durable keys of the context, as they survive a crash. */
  readonly durable: object
  /** By how much the machine has adjusted its clock, in microseconds. */
  readonly turned: number
}

/** A pending timer of a running node. It stays the same object as long as it is pending. */
export interface Alarm {
  /** Name that the user gave the timer. */
  readonly name: string
  /** In milliseconds. */
  readonly delay: Distribution
}

/** What the host program must do after a step, in the order of the fields. */
export interface Reaction {
  /** To be written before any message leaves; `undefined` if it is written already. */
  readonly disk: Disk | undefined
  readonly sent: readonly Pick<Sending, 'to' | 'event'>[]
  /** Message or input that the machine has handled; `undefined` at the start, and after a timer. */
  readonly event: EventObject | undefined
}

/** A message from another node, or from a client. An input has no `from`. */
export type Arrival = EventObject & { readonly from?: NodeId }

interface SetAlarm extends Alarm {
  timer: Timer
}

/** The value table never frees anything, so it is replaced once it holds this many parts. */
const maxParts = 1_000_000

/** Attaches the message's ids so that the machine can read them, but a copy of the message does not inherit them. */
function withNumbers(event: Arrival, id: unknown, repliesTo: unknown): Arrival {
  const copy = Object.defineProperties({ ...event }, { msg_id: { value: id }, in_reply_to: { value: repliesTo } })
  return isTrapped(event) ? trapped(copy) : Object.freeze(copy)
}

/** Captured here, because the global is replaced by one that throws while a machine runs. */
const { random } = Math
const atRandom: Picker = ({ length }, probability) => drawnIndex(random(), length, probability)

export class RunningNode {
  readonly #stepper: LocalStepper
  readonly #delays: readonly Delay[]
  readonly #durable: readonly string[]
  /** True if only `sync()` writes to the disk. */
  readonly #syncs: boolean
  readonly #ids: NodeId[]
  #values: CanonicalValues
  #identities: Identities
  #snapshot: AnyMachineSnapshot | undefined
  #alarms: readonly SetAlarm[] = []
  /** Messages that wait until the machine handles them. */
  #waiting: Arrival[] = []
  #disk: Disk | undefined

  /**
   * @param clock time on the computer's clock, in milliseconds. `undefined`: the machine has no clock, as in a check without
   *   `skew`
   * @throws ProtocolError if the machine of the role cannot run
   */
  constructor(
    readonly protocol: Protocol,
    readonly role: string,
    readonly own: NodeInput,
    readonly clock: (() => number) | undefined,
  ) {
    const { machine, durable = [] } = protocol.nodes[role]
    const { storage } = protocol.faults
    refuseHandlers({ nodes: { [role]: { machine } } }, 'A node that runs as a program')
    refuseConnections(protocol, 'a running node')
    refuseInvoke(role, machine)
    checkAfter(role, machine)
    this.#ids = Object.values(own.nodes).flat()
    const effects = new EffectRules(role, protocol.nodes[role], 'program')
    this.#stepper = new LocalStepper(prepareMachine(machine, namedDelays(protocol), effects), own, this.#ids)
    this.#delays = Object.values(protocol.delays)
    this.#durable = durable
    this.#values = valuesFor(protocol.nodes[role])
    this.#identities = new Identities(constantsOf(machine), new Aliases(), this.#values)
    this.#syncs = storage?.sync === 'explicit' && mayHit(storage.nodes, { id: own.id, role })
  }

  /** All pending timers. */
  get alarms(): readonly Alarm[] {
    return this.#alarms
  }

  /** Snapshot of the machine; `undefined` before its start. */
  get snapshot(): AnyMachineSnapshot | undefined {
    return this.#snapshot
  }

  /**
   * Starts the machine.
   *
   * @param disk what the node finds on its disk; `undefined` at its first start
   * @param choice index of its input, if it may start with several
   */
  start(disk: Disk | undefined, choice = 0): Reaction {
    const { id, peers, nodes } = this.own
    const { input } = this.protocol.nodes[this.role]
    this.#disk = disk && { ...disk, durable: this.#values.of(disk.durable).value as object }
    return this.#run('at its start', undefined, () => {
      const inputs = choicesOf(input ? input(id, peers, nodes) : this.own)
      beginRun()
      const step = this.#stepper.start(given(inputs[choice]), disk?.durable)
      this.#identities.note(nothing, nothing, this.#values.of(step.snapshot.context, 'context').value as object)
      return step
    })
  }

  /**
   * A message or an input arrives.
   *
   * @returns reactions to it, and to messages that have waited for the new state; none if the message has to wait
   */
  receive({ msg_id, in_reply_to, ...content }: Arrival & { readonly [field: string]: unknown }): Reaction[] {
    const { from } = content
    // Clients are not nodes of the protocol, but the machine can answer them.
    if (from !== undefined && !this.#ids.includes(from)) this.#ids.push(from)
    const event = this.#values.of(content, `message "${content.type}"`).value as Arrival
    this.#waiting.push(withNumbers(event, msg_id, in_reply_to))
    return this.#deliver()
  }

  /** A timer fires. A timer that is no longer pending does nothing. */
  fire(alarm: Alarm): Reaction[] {
    const place = this.#alarms.indexOf(alarm as SetAlarm)
    if (place < 0) return []
    const timers = this.#alarms.map(({ timer }) => timer)
    const { event, to } = timers[place]
    const left = afterFiring(timers, place)
    if (to !== undefined) {
      this.#arrange(left)
      return [{ disk: undefined, sent: [{ to, event }], event: undefined }]
    }
    const { snapshot } = this
    const step = () => this.#step(snapshot as AnyMachineSnapshot, event, left)
    return [this.#run(`when timer "${alarm.name}" fires`, undefined, step), ...this.#deliver()]
  }

  /** Lets the machine handle the messages that it can handle. */
  #deliver(): Reaction[] {
    const reactions: Reaction[] = []
    const isFifo = this.protocol.network.order === 'fifo'
    for (let at = 0; at < this.#waiting.length;) {
      const event = this.#waiting[at]
      const isBehind = isFifo && this.#waiting.slice(0, at).some(({ from }) => from === event.from)
      const reaction = isBehind ? undefined : this.#handle(event)
      if (reaction) {
        this.#waiting.splice(at, 1)
        reactions.push(reaction)
        at = 0
      } else at++
    }
    return reactions
  }

  /** @returns `undefined` if the message has no effect, and has to wait until it has one */
  #handle(event: Arrival): Reaction | undefined {
    const { snapshot, protocol } = this
    const before = this.#alarms
    const waits = protocol.network.unhandled === 'keep' && event.from !== undefined
    const none = waits ? undefined : { disk: undefined, sent: [], event }
    if (snapshot?.status !== 'active' || ignores(snapshot, event)) return none
    const occasion = `on ${event.from === undefined ? 'input' : 'message'} "${event.type}"`
    let isSilent = false
    const reaction = this.#run(occasion, event, ({ choices }) => {
      const run = () => this.#step(snapshot, event, pendingBefore(before.map(({ timer }) => timer)))
      const step = run()
      // As in a check, a message waits only if no outcome of its choices has an effect.
      const mayHaveEffect = () => choices.length > 0 && mayPass(() => !this.#isSilent(snapshot, run()))
      isSilent = waits && this.#isSilent(snapshot, step) && !mayHaveEffect()
      return step
    })
    return isSilent ? undefined : reaction
  }

  /** @throws IdentityError if the step tells equal objects apart, as in a check */
  #step(snapshot: AnyMachineSnapshot, event: EventObject, timers: readonly Pending[]): LocalStep {
    this.#values.newObjects?.clear()
    beginRun()
    const whole = this.#stepper.step(snapshot, event, timers)
    const after = this.#values.of(whole.snapshot.context, 'context').value as object
    const step = { ...whole, snapshot: { ...whole.snapshot, context: after } as AnyMachineSnapshot }
    if (!this.#identities.note(snapshot.context, event, after)) return step
    const resultOf = ({ snapshot, sent, observed, timersSet }: LocalStep) =>
      snapshotKey(snapshot, this.#values).key + this.#values.of([sent, observed, timersSet]).name
    const result = resultOf(step)
    const { msg_id, in_reply_to } = event as { msg_id?: unknown; in_reply_to?: unknown }
    const rerun: Rerun = (context, other, restore) => {
      const copy = other === event ? event : withNumbers(other as Arrival, msg_id, in_reply_to)
      beginRun()
      const again = this.#stepper.step({ ...snapshot, context } as AnyMachineSnapshot, copy, timers)
      const restored = { ...again.snapshot, context: restore(again.snapshot.context) } as AnyMachineSnapshot
      return resultOf({ ...again, snapshot: restored }) === result
    }
    this.#identities.verify(snapshot.context, event, rerun, (error) => error)
    return step
  }

  /** Has the step changed, sent and emitted nothing, and set no timer? */
  #isSilent(before: AnyMachineSnapshot, { snapshot, sent, observed, timersSet, timers }: LocalStep): boolean {
    if (sent.length + observed.length + timersSet.length > 0 || timers.length !== this.#alarms.length) return false
    return snapshotKey(before, this.#values).key === snapshotKey(snapshot, this.#values).key
  }

  /** @param event see {@link Reaction.event} */
  #run(occasion: string, event: Arrival | undefined, work: (tape: Tape) => LocalStep): Reaction {
    const { id } = this.own
    const state = this.#snapshot && stateText(this.#snapshot.value)
    this.#stepper.time = this.clock ? this.clock() + (this.#disk?.turned ?? 0) / 1000 : withoutClocks
    try {
      const tape = new Tape(atRandom)
      const step = pure(() => unguarded(() => findingConstants(() => tape.play(() => work(tape)))), true)
      const context = this.#values.of(step.snapshot.context, 'context').value
      this.#snapshot = { ...step.snapshot, context } as AnyMachineSnapshot
      this.#arrange(step.timers)
      const disk = this.#written(step)
      if (this.#values.size > maxParts) this.#renew()
      return { disk, sent: step.sent, event }
    } catch (error) {
      if (error instanceof ProtocolError) throw error
      throw new MachineError({ text: `${id}${state ? ` in state "${state}"` : ''} ${occasion}` }, error)
    }
  }

  #arrange(pending: readonly Pending[]): void {
    const before = this.#alarms
    this.#alarms = pending.map(({ timer, from }) => {
      if (from < 0) {
        return { name: timerName(timer, this.#stepper.machine), delay: this.#delayOf(timer.delay), timer }
      }
      before[from].timer = timer
      return before[from]
    })
  }

  /** @param delay as XState reports it; values from `firstRange` up encode a named delay or a range */
  #delayOf(delay: number): Distribution {
    return computedDistribution(delay) ?? (delay >= firstRange ? this.#delays[delay - firstRange] : delay)
  }

  /** What the step has changed on the disk; `undefined` if nothing. */
  #written({ synced, turned }: LocalStep): Disk | undefined {
    const context = this.#syncs ? synced : this.#snapshot?.context
    const { durable, turned: before = 0 } = this.#disk ?? {}
    const kept = context && this.#durable.length > 0 ? this.#durableOf(context) : durable
    if (kept === durable && turned === 0) return undefined
    this.#disk = { durable: kept ?? {}, turned: before + turned }
    return this.#disk
  }

  #durableOf(context: object): object {
    const missing = this.#durable.find((key) => !(key in context))
    if (missing !== undefined) throw missingDurable(this.own.id, missing, context)
    const kept = this.#durable.map((key) => [key, (context as Record<string, unknown>)[key]])
    return this.#values.of(Object.fromEntries(kept)).value as object
  }

  #renew(): void {
    this.#values = new CanonicalValues(undefined, this.#values.trapsWrites)
    this.#identities = this.#identities.movedTo(this.#values)
    const { context } = this.#snapshot as AnyMachineSnapshot
    this.#snapshot = { ...this.#snapshot, context: this.#values.of(context).value } as AnyMachineSnapshot
    if (this.#disk) this.#disk = { ...this.#disk, durable: this.#values.of(this.#disk.durable).value as object }
  }
}
