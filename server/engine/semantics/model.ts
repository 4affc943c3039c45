/**
 * A protocol that is prepared to run. Its nodes, inputs and partitions have numbers, and equal local states, messages
 * and environment states share one id. A global state is two vectors of these numbers, and {@link Successors} finds its
 * successors.
 */
import type { EventObject } from 'xstate'
import { nodesOf, type Property, type Protocol, type RunStep } from '../../../protocols/model/index.js'
import type { Assumption } from '../../common/report/assumptions.js'
import { traitsOf } from '../../common/report/propertyKinds.js'
import { workDone } from '../../common/util/workDone.js'
import { takeWritesBack } from '../confinement/outside/machines.js'
import type { ForgottenOrders } from '../confinement/values/forgottenOrders.js'
import { needsTraps } from '../confinement/values/inPlace/needsTraps.js'
import { given } from '../confinement/values/instances/opaque.js'
import { watchKeptSources } from '../confinement/values/keptSources.js'
import { pure } from '../confinement/values/purity.js'
import { CanonicalValues } from '../confinement/values/values.js'
import { CallNumbers, carriersOf } from './actors/callNumbers.js'
import { Coverage } from './coverage.js'
import { type Relative, RelativeNumbers } from './displacement/relative.js'
import { Connections, connectedPeers, overlapsOf } from './environment/connections.js'
import { budgetsOf, EnvironmentStates, type InputEntry, inputsOf } from './environment/environmentStates.js'
import { InputConditions } from './environment/inputConditions.js'
import { Losses, modelledLosses } from './environment/losses.js'
import { type Discipline, Envelopes, Mailboxes } from './environment/network.js'
import { Queues } from './environment/queues.js'
import { Starts } from './environment/starts.js'
import { mayHit, type Partition, partitionsOf, Topology } from './environment/topology.js'
import { callCarriersOf, idModeOf, idModesFor, withCallCarriers, withIds } from './ids/modes.js'
import { LocalStates } from './locals/localStates.js'
import { haveMadeIds, type Node } from './locals/nodes.js'
import { nothingElse, Step } from './locals/steps.js'
import type { Observer } from './observers/observer.js'
import { Observations, Observers, observersOf } from './observers/observers.js'
import type { Prefixed, PrefixRun } from './prefix.js'
import { type Clock, clockOf } from './timers/clock.js'
import { PrematureTimeouts } from './timers/prematureTimeouts.js'
import { RelativeTimes } from './timers/relativeTimes.js'
import { budgetedTimers, TimerBudgets } from './timers/timerBudgets.js'

export class Model {
  readonly values: CanonicalValues
  readonly coverage: Coverage
  readonly envelopes: Envelopes
  readonly mailboxes: Mailboxes
  readonly localStates: LocalStates
  readonly starts: Starts
  readonly environment: EnvironmentStates
  readonly timerBudgets: TimerBudgets
  /** `undefined` if any number of timers may fire prematurely. */
  readonly premature: PrematureTimeouts | undefined
  readonly topology: Topology
  readonly observers: Observers
  readonly observations: Observations
  readonly losses: Losses
  /** Must an observer learn which of several equal messages on a FIFO link is lost? */
  readonly observesLosses: boolean
  /** `undefined` if no node has a bounded queue. */
  readonly queues: Queues | undefined
  /** `undefined` if the network has none. */
  readonly connections: Connections | undefined
  readonly inputs: readonly InputEntry[]
  readonly conditions: InputConditions
  /** Messages that Byzantine nodes may send. */
  readonly lies: readonly ByzantineMessage[]
  /** `undefined` in an asynchronous model. */
  readonly clock: Clock | undefined
  /** `undefined` if machines do not read clocks. */
  readonly times: RelativeTimes | undefined
  /** Normal forms in which a search compares states; `undefined` if it compares the states themselves. */
  readonly relative: Relative | undefined
  /** `undefined` if the numbers of calls never come again. */
  readonly callNumbers: CallNumbers | undefined
  /** What is assumed about clocks and sources of chance that the code may have kept. */
  readonly unwatchedSources: readonly Assumption[]
  /** Is absolute time part of the state? Then a tick leads to a new state even if nothing else changes. */
  datesMatter: boolean
  /** Does a jump over idle time take the place of its first tick? The plan of a search decides that. */
  jumps = false
  #partitions: readonly Partition[] | undefined
  #prefixRuns: readonly PrefixRun[] | undefined
  #isFollowingPrefix = false

  /**
   * @param earlier model of the same protocol. The new model reuses its machines and its coverage, and starts with
   *   empty tables.
   * @param forgotten orders of collections that do not make states different. `undefined` if every order is part of the
   *   state. Default: those of `earlier`
   * @param seeksDeadlocks may deadlocks be asked for, even if no property does?
   * @throws ProtocolError if the declaration and the machines do not fit together
   */
  constructor(
    readonly protocol: Protocol,
    earlier?: Model,
    forgotten: ForgottenOrders | undefined = earlier?.values.forgotten,
    seeksDeadlocks = false,
    coverage = earlier?.coverage ?? new Coverage(),
  ) {
    workDone.models++
    this.unwatchedSources = watchKeptSources(protocol)
    takeWritesBack(protocol)
    forgotten?.serve(protocol)
    this.values = new CanonicalValues(forgotten, earlier?.values.trapsWrites ?? needsTraps(protocol))
    this.coverage = coverage
    this.inputs = inputsOf(protocol).map(({ event, ...entry }) => ({
      ...entry,
      event: this.values.of(given(event), `input "${event.type}"`).value as EventObject,
    }))
    this.conditions = new InputConditions(protocol)
    const ids = nodesOf(protocol).map(({ id }) => id)
    const isDeaf = nodesOf(protocol).map((node) => mayHit(protocol.faults.byzantine?.nodes ?? [], node))
    this.clock = clockOf(protocol)
    this.topology = new Topology(protocol)
    const arrives = (from: number, to: number) => !isDeaf[to] && this.topology.has(from, to)
    const overlaps = overlapsOf(protocol)
    this.envelopes = new Envelopes(this.values, ids, arrives, this.clock?.delta, connectedPeers(protocol), overlaps)
    this.connections = protocol.network.connections && new Connections(protocol, this.envelopes)
    const observers = observersOf(protocol, this.values, this.coverage, this.envelopes)
    const followsMessages = observers.some(({ received, sent }) => received || sent)
    const observations = new Observations(this.values, followsMessages)
    this.observations = observations
    this.observers = new Observers(observers, ids.length + 1, observations)
    const discipline = disciplineOf(protocol)
    const awaitsRest = protocol.prematureTimeouts !== undefined
    const awaitsDeliveries = seeksDeadlocks || awaitsRest || hasDeadlockOrLivenessProperty(protocol, observers)
    const marksArrivals = discipline === 'set' && (this.clock !== undefined || awaitsDeliveries)
    this.mailboxes = new Mailboxes(discipline, this.envelopes, marksArrivals)
    this.localStates = new LocalStates(
      protocol,
      this.values,
      this.envelopes,
      this.coverage,
      this.inputs,
      observers.length ? observations : undefined,
      this.clock,
      earlier?.localStates,
    )
    this.starts = new Starts(this.localStates, this.clock)
    this.times =
      this.clock?.timing.skew === undefined
        ? undefined
        : new RelativeTimes(this, this.clock.unit, this.clock.timing.horizon)
    this.relative = this.times ?? (protocol.growing && new RelativeNumbers(this, protocol.growing))
    const carriers = callCarriersOf(protocol)
    this.callNumbers = carriers && new CallNumbers(this, carriers)
    this.datesMatter = earlier?.datesMatter ?? false
    // This starts the machines of the Byzantine nodes, and a caller may not have its guard against effects on yet.
    const findLies = () => byzantineMessagesOf(protocol, this.localStates, this.envelopes, this.topology)
    this.lies = protocol.faults.byzantine ? pure(findLies) : []
    const losses = modelledLosses(protocol, awaitsDeliveries)
    const budgets = [...budgetsOf(this.inputs), ...budgetedTimers(protocol).map(({ max }) => max)]
    this.environment = new EnvironmentStates(protocol, budgets, losses.byCrash ? ids.length : 0)
    this.timerBudgets = new TimerBudgets(protocol, this.localStates, this.environment)
    this.losses = new Losses(protocol, losses, this.envelopes, this.environment, () => this.partitions)
    this.observesLosses = followsMessages && discipline === 'fifo' && this.losses.areAny
    const queues = new Queues(protocol, this.nodes, this.localStates, this.mailboxes, this.envelopes)
    this.queues = queues.areLimited ? queues : undefined
    const { prematureSlot } = this.environment
    this.premature = prematureSlot === undefined ? undefined : new PrematureTimeouts(this, prematureSlot)
  }

  /**
   * They are listed on first use, because they may be very many, and a simulation makes its own.
   * @throws TooManyPartitions
   */
  get partitions(): readonly Partition[] {
    return (this.#partitions ??= partitionsOf(this.protocol, this.topology))
  }

  /** The ways to take the prefix, whose ends replace the initial states; `undefined` if there is no prefix. */
  get prefixRuns(): readonly PrefixRun[] | undefined {
    const { prefix }: Prefixed<Model> = this.protocol
    // The prefix itself begins in an initial state.
    if (!prefix || this.#isFollowingPrefix) return undefined
    this.#isFollowingPrefix = true
    try {
      return (this.#prefixRuns ??= prefix.follow(this))
    } finally {
      this.#isFollowingPrefix = false
    }
  }

  /** Does any input have a `when` condition? Then what a node may do also depends on the other nodes. */
  get hasConditions(): boolean {
    return this.conditions.count > 0
  }

  get nodes(): readonly Node[] {
    return this.localStates.nodes
  }

  /** Number of components of a configuration: one for each node, one for the environment, one for each observer. */
  get width(): number {
    return this.nodes.length + 1 + this.observers.all.length
  }

  /** Bytes held by the tables of the semantics. */
  get bytes(): number {
    return this.mailboxes.bytes + this.localStates.bytes + this.observers.bytes + (this.premature?.bytes ?? 0)
  }
}

/** Is any property about deadlocks or fair paths? */
const hasDeadlockOrLivenessProperty = ({ properties }: Protocol, observers: readonly Observer[]): boolean =>
  observers.some(({ mayPend }) => mayPend) ||
  Object.values<Property<never>>(properties).some(({ kind }) => {
    const { decidedBy } = traitsOf(kind)
    return decidedBy === 'deadlock' || decidedBy === 'path'
  })

const disciplineOf = ({ network }: Protocol): Discipline =>
  network.order === 'fifo' ? 'fifo' : network.duplication === 'unbounded' ? 'set' : 'multiset'

/** Is a local state that of a crashed node that cannot restart? Only an order to `boot` or `retire` still reaches it. */
export const isDownForever = ({ protocol, localStates }: Model, local: number): boolean =>
  protocol.faults.crash?.restart === false && !localStates.all[local].isReachable

/** Variants of a protocol that number ids or calls in another way. A run that `model` cannot follow may be of one. */
export function otherNumberings<P extends Protocol>(protocol: P, { nodes }: Model, steps?: readonly RunStep[]): P[] {
  const modes = haveMadeIds(nodes) ? idModesFor(steps).filter((mode) => mode !== idModeOf(protocol)) : []
  const others = modes.map((mode) => withIds(protocol, mode))
  const carriers = nodes.some(({ stepper }) => stepper.names.maxCall > 0) && carriersOf(protocol)
  return carriers ? [...others, ...[protocol, ...others].map((each) => withCallCarriers(each, [...carriers]))] : others
}

/** One message that one Byzantine node may send to one correct node. */
interface ByzantineMessage {
  readonly node: number
  readonly to: number
  readonly envelope: number
  readonly step: Step
}

/** All messages that the protocol's Byzantine nodes may send, without duplicates, sorted by receiver. */
function byzantineMessagesOf(
  { faults }: Protocol,
  localStates: LocalStates,
  envelopes: Envelopes,
  topology: Topology,
): ByzantineMessage[] {
  const { nodes } = localStates
  const lies = new Map<number, ByzantineMessage>()
  for (const [to, receiver] of nodes.entries()) {
    if (receiver.byzantine) continue
    for (const [node, { byzantine }] of nodes.entries()) {
      if (!byzantine || !topology.has(node, to)) continue
      const { next } = localStates.initial(node)
      for (const message of faults.byzantine?.messages ?? []) {
        const envelope = envelopes.intern(node, to, message as EventObject)
        const step = new Step(next, { ...nothingElse, sent: [envelope] })
        lies.set(envelope, { node, to, envelope, step })
      }
    }
  }
  return [...lies.values()]
}
