/** The places at which the author's code sees times or growing numbers: steps of machines, and functions of states. */
import { instancesOf } from '../../../protocols/model/forEach.js'
import { type Action, type Property, ProtocolError } from '../../../protocols/model/index.js'
import { evaluate, pure } from '../../engine/confinement/index.js'
import { mixPair, PairMemo } from '../../engine/interning/index.js'
import { NumberedTexts } from '../../engine/search/reductions/numbered.js'
import {
  beyondContext,
  type Cause,
  type Model,
  mayHit,
  slot,
  statesText,
  type VectorPair,
} from '../../engine/semantics/index.js'

type StateFunction = (state: never) => unknown
type StepFunction = (before: never, after: never, action: Action) => unknown
type Named<T> = readonly [name: string, of: T]

const recentCacheSize = 1 << 13

export class ProbeSites {
  /** The user's functions of one state: `within`, the conditions of inputs, and those in properties. */
  readonly stateFunctions: readonly Named<StateFunction>[]
  /** Predicates of `step` properties. */
  readonly transitions: readonly Named<StepFunction>[]
  /** The steps visited so far, keyed by the ids of the machine's state and of the step's trigger. */
  readonly #visitedSteps = new PairMemo()
  /** A direct-mapped cache of the (local state, mailbox) pairs whose steps have all been visited. */
  readonly #recentlyVisited = new Int32Array(2 * recentCacheSize).fill(-1)
  /** Cache of `#machineStateIdOf`, indexed by local state. */
  readonly #machineStateIds: number[] = []
  readonly #textIds = new NumberedTexts()

  /** @param names the properties whose functions are probed. Default: all */
  constructor(
    readonly model: Model,
    names: readonly string[] = Object.keys(model.protocol.properties),
  ) {
    const { properties, within } = model.protocol
    const all = names.flatMap((name) =>
      instancesOf<Property<never>>(properties[name]).map((each) => [name, each] as const),
    )
    this.stateFunctions = [
      ...(within ? [['within', within as StateFunction] as const] : []),
      ...model.conditions.all.map(({ input, predicate }) => [model.inputs[input].event.type, predicate] as const),
      ...all.flatMap(([name, property]) => stateFunctionsOf(property).map((of) => [name, of] as const)),
    ]
    this.transitions = all.flatMap(([name, property]) =>
      property.kind === 'step' ? [[name, property.predicate] as const] : [],
    )
  }

  /** Visits the steps that machines may take in a state, except those that an earlier call has visited. */
  forEachNewStep(state: VectorPair, visit: (local: number, cause: Cause) => void): void {
    const { configuration, network } = state
    const { nodes, localStates } = this.model
    for (let node = 0; node < nodes.length; node++) {
      if (nodes[node].byzantine) continue
      const local = configuration[node]
      const place = 2 * (mixPair(local, network[node]) & (recentCacheSize - 1))
      if (this.#recentlyVisited[place] === local && this.#recentlyVisited[place + 1] === network[node]) continue
      if (!localStates.all[local].up && !this.#mayStart(node, state)) continue
      const machine = this.#machineStateIdOf(local)
      this.#forEachTrigger(local, network[node], (cause, number) => {
        if (this.#visitedSteps.get(machine, number) >= 0) return
        this.#visitedSteps.add(machine, number, 0)
        visit(local, cause)
      })
      this.#recentlyVisited[place] = local
      this.#recentlyVisited[place + 1] = network[node]
    }
  }

  /** The event that triggers a step (a timer is given by its index); `'restart'` for a restart. */
  eventOf(local: number, cause: Cause): Exclude<Cause, number> {
    return typeof cause === 'number' ? this.model.localStates.all[local].timers[cause].event : cause
  }

  /** Calls a user's function. An error is returned as a value, since the search may never reach the probed state. */
  outcomeOf(name: string, run: () => unknown): unknown {
    try {
      return evaluate(name, run, () => true)
    } catch (error) {
      if (error instanceof ProtocolError) return 'fails'
      throw error
    }
  }

  /** Whether a node that is down can restart, join or be booted in a state. */
  #mayStart(node: number, { configuration, network }: VectorPair): boolean {
    const { protocol, nodes, localStates, environment, mailboxes, envelopes } = this.model
    for (let position = 0; position < mailboxes.count(network[node]); position++) {
      if (envelopes.all[mailboxes.at(network[node], position)].order === 'boot') return true
    }
    if (!localStates.all[configuration[node]].isAbsent) return protocol.faults.crash?.restart !== false
    const join = protocol.membership?.join
    return Boolean(
      join?.max && mayHit(join.nodes, nodes[node]) && environment.at(configuration[nodes.length], slot.join),
    )
  }

  /** Visits everything that can trigger a step of a node. @param visit also gets a unique id of the trigger */
  #forEachTrigger(local: number, mailbox: number, visit: (cause: Cause, number: number) => void): void {
    const { localStates, mailboxes, envelopes, inputs, nodes, protocol, values, queues } = this.model
    const { up, timers, node } = localStates.all[local]
    if (!up) {
      visit('restart', -1)
      return
    }
    for (let position = 0; position < mailboxes.count(mailbox); position++) {
      const { content } = envelopes.all[mailboxes.at(mailbox, position)]
      // If the node rejects the message, its machine may get another event instead.
      for (const each of [content, queues?.refusedBy(content) ?? content]) {
        if (!localStates.ignores(local, each)) visit(envelopes.all[each].event, each)
      }
    }
    for (const [index, { role, event }] of inputs.entries()) {
      if (role === nodes[node].role && localStates.accepts(local, event)) visit(event, -2 - index)
    }
    const isExact = protocol.timing.kind === 'synchronous'
    for (const [index, { to, held, left, event, id }] of timers.entries()) {
      if (to !== undefined || held !== undefined || (isExact && left!.earliest > 0)) continue
      visit(index, -2 - inputs.length - this.#textIds.of(`${id} ${values.of(event).name}`))
    }
  }

  /** Id of the part of a local state that its machine can see: node, states, context, clock and input. */
  #machineStateIdOf(local: number): number {
    let number = this.#machineStateIds[local]
    if (number === undefined) {
      const { node, chart, context, timerList, shape } = this.model.localStates.all[local]
      const { values } = this.model
      const states = chart && [statesText(chart._nodes), chart.status, values.of(beyondContext(chart)).name]
      number = this.#textIds.of(`${node} ${states} ${values.of(context).name} ${timerList.clock} ${shape.input}`)
      this.#machineStateIds[local] = number
    }
    return number
  }
}

function stateFunctionsOf(property: Property<never>): StateFunction[] {
  const found: StateFunction[] = []
  if ('antecedent' in property) found.push(property.antecedent)
  if ('value' in property) found.push(property.value)
  if ('map' in property && property.map) found.push(property.map as StateFunction)
  if ('predicate' in property && property.kind !== 'step') found.push(property.predicate)
  return found
}

/** Number of items between two yields. Setting up the guard of `pure` costs more than visiting a state. */
const batchSize = 64

/** Visits items under the guard against side effects, until `visit` returns `false`. Yields often. */
export function* inBatches<T>(items: Iterable<T>, visit: (item: T) => boolean): Generator<void, void> {
  const iterator = items[Symbol.iterator]()
  const visitBatch = (): boolean => {
    for (let left = batchSize; left > 0; left--) {
      const next = iterator.next()
      if (next.done || !visit(next.value)) return false
    }
    return true
  }
  while (pure(visitBatch)) yield
}
