import type { AnyMachineSnapshot, AnyStateMachine, EventObject } from 'xstate'
import type { MonitorInput, NodeId } from '../../../../protocols/model/index.js'
import { getOrMake } from '../../../common/util/collections.js'
import { isAskedFor, isSkipped } from '../../confinement/effects/skipped.js'
import { stateNodes } from '../../confinement/effects/stateNodes.js'
import { membersReadBy } from '../../confinement/outside/realClients.js'
import type { CanonicalValues } from '../../confinement/values/values.js'
import type { Coverage } from '../coverage.js'
import { snapshotKey } from '../machine/snapshotKey.js'
import type { Observer, ObserverContent } from './observer.js'
import { type Placed, PureMachine } from './pureMachine.js'

/** Tags that have a meaning on the states of a monitor. */
export const monitorTags = { violation: 'violation', pending: 'pending' } as const

/** The monitor's own description of a violation: its output, if that is a string. */
export const saidByMonitor = ({ output }: AnyMachineSnapshot): string | undefined =>
  typeof output === 'string' && output ? output : undefined

/**
 * Observer of a `monitor(machine)` property. The machine receives every observation in order, with the id of the
 * observing node in `from`. A state tagged `violation` must not be reached; one tagged `pending` must not last forever.
 * It receives a skipped action only if it has a transition on `effect.NAME` or `effect.*`.
 */
export class Monitor implements Observer {
  readonly initial: number
  readonly mayPend: boolean
  readonly #machine: PureMachine
  #members: ReadonlySet<string> | undefined
  readonly #states: Placed[] = []
  readonly #numbers = new Map<string, number>()

  /**
   * @param ids ids of the nodes, by node index
   * @throws ProtocolError if the machine invokes actors, or fails at its start
   */
  constructor(
    readonly property: string,
    machine: AnyStateMachine,
    input: MonitorInput,
    readonly ids: readonly NodeId[],
    readonly values: CanonicalValues,
    readonly coverage: Coverage,
  ) {
    this.#machine = new PureMachine(`monitor "${property}"`, machine, values, ids, coverage.otherIds)
    this.mayPend = stateNodes(this.#machine.machine.root).some(({ tags }) => tags.includes(monitorTags.pending))
    coverage.judging(this.#machine.name, this.#machine.machine, this.#machine.substitutions, true)
    this.initial = this.#intern(this.#machine.start(input))
  }

  after(state: number, node: number, observation: EventObject): number {
    if (isSkipped(observation) && !isAskedFor(observation, this.#machine.machine.events)) return state
    const { snapshot } = this.#states[state]
    if (snapshot.status !== 'active') {
      this.coverage.observed(observation.type, [])
      return state
    }
    const from = this.ids[node]
    if ('from' in observation && observation.from !== from && this.#readsSender(observation.type))
      this.#machine.substitutions.note({ kind: 'replacedSender', names: [observation.type] })
    const event = this.values.of({ ...observation, from }).value as EventObject
    const occasion = `on "${observation.type}" from ${from}`
    const after = this.#machine.step(snapshot, event, occasion)
    this.coverage.observed(observation.type, after.transitions)
    return this.#intern(after)
  }

  #readsSender(type: string): boolean {
    const { config, implementations, events } = this.#machine.machine
    this.#members ??= membersReadBy([config, implementations])
    return this.#members.has('from') && events.includes(type)
  }

  violation(state: number): string | undefined {
    const { snapshot } = this.#states[state]
    if (!snapshot.hasTag(monitorTags.violation)) return undefined
    const place = JSON.stringify(snapshot.value)
    return saidByMonitor(snapshot) ?? `In the last state the monitor is in ${place}, which is tagged violation.`
  }

  hasOwnText(state: number): boolean {
    return saidByMonitor(this.#states[state].snapshot) !== undefined
  }

  pending(state: number): boolean {
    return this.#states[state].snapshot.hasTag(monitorTags.pending)
  }

  shown(state: number): { value: unknown; context: unknown } {
    const { value, context } = this.#states[state].snapshot
    return { value, context }
  }

  content(state: number): ObserverContent {
    const { snapshot } = this.#states[state]
    const { key } = snapshotKey({ ...snapshot, context: {}, output: undefined } as AnyMachineSnapshot, this.values)
    return { place: key, data: { context: snapshot.context, output: snapshot.output } }
  }

  renamed(state: number, rename: (value: unknown) => unknown): number {
    const { snapshot } = this.#states[state]
    const moved = { ...snapshot, context: rename(snapshot.context), output: rename(snapshot.output) }
    return this.#intern(this.#machine.place(moved as AnyMachineSnapshot))
  }

  #intern({ key, snapshot }: Placed): number {
    return getOrMake(this.#numbers, key, () => {
      this.coverage.visited(snapshot._nodes)
      if (this.#states.length > 0) this.coverage.testedObservers.add(this.property)
      return this.#states.push({ key, snapshot }) - 1
    })
  }
}
