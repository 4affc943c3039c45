/** Finds what the runs of a protocol can do one after the other: all of them, or only some, in any order. */
import { asynchronous, type Protocol, type Role } from '../../../../protocols/model/index.js'
import { asyncTraitsOf } from '../../../../protocols/model/roles/asyncRoles.js'
import { failedNodes } from '../../../../protocols/model/roles/failedNodes.js'
import { reconfigured } from '../../../../protocols/model/roles/serialRuns.js'
import { getOrMake } from '../../../common/util/collections.js'
import { ActionKind, indexIn, Model, Successors, type VectorPair, Views } from '../../../engine/semantics/index.js'
import { GeneratedIds } from './generated.js'
import { type ExecutionOutcome, outcomeOf, type Run, type State } from './outcome.js'

export interface SerialOutcome extends ExecutionOutcome {
  /** The node of each run, in their order. */
  readonly order: readonly string[]
  /** When the last run began. `undefined` if there is no run. */
  readonly before: ExecutionOutcome | undefined
}

/** Its runs, in their order. */
export function turnsOf({ runs, order }: SerialOutcome): Run[] {
  const left = Map.groupBy(runs, ({ node }) => node)
  return order.flatMap((node) => left.get(node)?.shift() ?? [])
}

export interface SerialOrders {
  readonly outcomes: readonly SerialOutcome[]
  readonly ids: GeneratedIds
  readonly isComplete: boolean
}

/** The beginning of a run. */
interface Turn {
  readonly from: Found
  readonly node: number
  readonly input: number
}

interface Found extends VectorPair {
  readonly number: number
  readonly turns: readonly Turn[]
}

export const maxSerialStates = 200_000

const startEvent = { type: 'start' }

/**
 * The protocol in which any run may begin at any time: without deadlines, bounds or conditions, and with an input in
 * place of `atStart`. So what counts as serial does not depend on what a check leaves out.
 */
function inAnyOrder(protocol: Protocol): Protocol {
  const nodes = { ...protocol.nodes }
  const inputs = { ...protocol.inputs }
  for (const [name, role] of Object.entries<Role>(protocol.nodes)) {
    inputs[name] = inputs[name]?.map(({ event, max }) => ({ event, max })) ?? []
    if (!asyncTraitsOf(role.machine)?.handler?.atStart) continue
    nodes[name] = { ...role, machine: reconfigured(role.machine, { entry: [] }) }
    inputs[name] = [...inputs[name], { event: startEvent, max: role.count ?? 1 }]
  }
  const { name, identity, declaredAt, network, faults, timers, fairness, delays } = protocol
  const kept = { name, identity, declaredAt, network, faults, timers, fairness, delays }
  return { ...kept, nodes, inputs, timing: asynchronous, properties: {} } as Protocol
}

/** Yields after each state. @param mayGoOn gets the number of states so far */
export function* searchSerially(
  protocol: Protocol,
  mayGoOn: (states: number) => boolean,
): Generator<void, SerialOrders> {
  const model = new Model(inAnyOrder(protocol))
  const { atRest, isComplete } = yield* statesAtRest(model, mayGoOn)
  const ids = new GeneratedIds(model)
  const views = new Views(model)
  const stateOf = ({ configuration, network }: Found) => views.of(configuration, network) as State
  const known = new Map<Found, ExecutionOutcome>()
  const outcomeAt = (found: Found) => getOrMake(known, found, () => outcomeOf(protocol, stateOf(found), ids))
  const outcomes: SerialOutcome[] = []
  for (const found of atRest) {
    yield
    if (failedNodes(stateOf(found)).length > 0) continue
    const last = found.turns.at(-1)
    const order = found.turns.map(({ node }) => model.nodes[node].id)
    outcomes.push({ ...outcomeAt(found), order, before: last && outcomeAt(last.from) })
  }
  return { outcomes, ids, isComplete }
}

/** Takes an input only while no run is under way. @returns the states in which nothing else can happen */
function* statesAtRest(model: Model, mayGoOn: (states: number) => boolean) {
  const successors = new Successors(model)
  const handlers = [...model.nodes.keys()].filter((node) => asyncTraitsOf(model.nodes[node].stepper.machine)?.handler)
  const found = new Map<string, Found>()
  const add = (turns: readonly Turn[]) => {
    const { configuration, network } = successors
    // Two runs that lead to one state stay apart, because each may have changed something.
    const key = `${configuration} ${network} ${turns.at(-1)?.from.number} ${turns.at(-1)?.node}`
    if (found.has(key)) return
    found.set(key, { configuration: configuration.slice(), network: network.slice(), number: found.size, turns })
  }
  /** The nodes of a role share the budget of an input, but each starts only once. */
  const isSecondStart = ({ from, node, input }: Turn) =>
    model.inputs[input].declared.event === startEvent &&
    from.turns.some((turn) => turn.node === node && turn.input === input)
  successors.initialise()
  add([])
  const atRest: Found[] = []
  for (const from of found.values()) {
    yield
    if (!mayGoOn(found.size)) return { atRest, isComplete: false }
    const isBusy = handlers.some((node) => Object(model.localStates.all[from.configuration[node]].context).runs?.length)
    let isAtRest = !isBusy
    successors.configuration.set(from.configuration)
    successors.network.set(from.network)
    successors.expand({
      wants: (kind) => kind !== ActionKind.input || !isBusy,
      successor(kind, node, operand) {
        const turn = kind === ActionKind.input && { from, node, input: indexIn(operand) }
        if (!turn) isAtRest = false
        if (!turn || !isSecondStart(turn)) add(turn ? [...from.turns, turn] : from.turns)
        return true
      },
    })
    if (isAtRest) atRest.push(from)
  }
  return { atRest, isComplete: true }
}
