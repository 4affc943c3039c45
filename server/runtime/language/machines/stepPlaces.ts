/** Maps the steps of a trace to source locations. */

import { actionTraits } from '../../../common/report/actionKinds.js'
import type { StepPlace } from '../../../common/report/places.js'
import { actionName, messagesOf } from '../../../common/report/trace/actions.js'
import type { NodeId, Trace, TransitionId } from '../../../common/report/trace/trace.js'
import { storedTransition } from '../../../common/wording/storedReports.js'
import { anonymousGuard } from '../../../common/wording/transitions.js'
import { statePaths } from '../../../common/wording/values.js'
import { propertyNamed } from '../syntax.js'
import { type Machine, type StateNode, type Transition, triggerName, triggerText } from './machine.js'
import type { MachineIndex } from './machineIndex.js'
import { transitionsOf } from './messages.js'
import type { DeclaredProtocol, DeclaredRole } from './reading/declaredProtocol.js'
import type { Code, Place } from './reading/place.js'

/** A source location that explains a step of a trace. */
export interface SteppedAt extends Omit<StepPlace, 'uri' | 'range'> {
  readonly place: Place
}

/**
 * Places that explain a step. These are the transitions that the machine took, in their order. If it took none, they
 * are the transition whose guard refused the event, or the states in which the node ignored it. For a step outside the
 * nodes, it is the fault or the setting that allows the step. If the source shows none of them, it is the role or the
 * protocol, so that there is always a place.
 *
 * @param index index of the step in `trace.steps`
 */
export function placesOfStep(
  protocol: DeclaredProtocol,
  trace: Trace,
  index: number,
): readonly [SteppedAt, ...SteppedAt[]] {
  const [first, ...more] = [...environmentPlaces(protocol, trace, index), ...machinePlaces(protocol, trace, index)]
  return first ? [first, ...more] : [{ kind: 'protocol', place: protocol.title ?? protocol }]
}

/** Fault or setting that allows a step outside the nodes. */
function environmentPlaces({ faults, settings }: DeclaredProtocol, trace: Trace, index: number): SteppedAt[] {
  const { action } = trace.steps[index]
  const { option } = actionTraits(actionName(action))
  // A duplicate is shown at the transition that handles it.
  if (!option || 'handled' in action) return []
  const [group, name, key] = option
  if (group === 'faults') {
    return faults
      .filter((each) => each.name.name === name)
      .map((each) => ({ kind: 'fault', place: (key && keyIn(each.value, key)) || each.name }))
  }
  const place = settings.get(group)
  return place ? [{ kind: 'setting', place: (name && keyIn(place, name)) || place }] : []
}

/** Source locations of a step in the machine of the acting node. */
function machinePlaces(protocol: DeclaredProtocol, trace: Trace, index: number): SteppedAt[] {
  const { action, transitions, taken = [] } = trace.steps[index]
  if (!('node' in action) || !('handled' in action || action.type === 'timer' || action.type === 'input')) return []
  const role = roleOf(protocol, trace, action.node)
  if (!role) return []
  const { machine } = role
  const method = role.methods?.find(({ name }) => taken[0]?.on === `on ${name.name}`)
  if (method) return [{ kind: 'transition', place: method.place }]
  if (!machine) return [{ kind: 'role', place: role.name }]
  const found = transitions.flatMap((words, number): SteppedAt[] => {
    const actor = taken[number]?.actor
    const owner = actor === undefined ? machine : childMachine(machine, actor)
    const place = owner && takenTransition(owner, words, taken[number])
    return place ? [{ kind: 'transition', place, words, label: labelOf(place) }] : []
  })
  if (found.length > 0) return found
  const states = statesBefore(machine, trace, index, action.node)
  const refusing = refusingIn(machine, states, trace, index)
  if (refusing) return [{ kind: 'state', place: refusing }]
  if (states.length > 0) return states.map((state) => ({ kind: 'state', place: state.name ?? state.place }))
  return [{ kind: 'machine', place: machine.variable ?? role.name }]
}

/** The guarded transition that has turned the message of a step down. Of several, the innermost. */
function refusingIn(
  machine: Machine,
  states: readonly StateNode[],
  trace: Trace,
  index: number,
): Transition | undefined {
  const { action, refusal } = trace.steps[index]
  if (!refusal || !('message' in action)) return undefined
  const wanted = `on ${messagesOf(trace).get(action.message)?.type}`
  const isActive = ({ path }: StateNode) =>
    path.length === 0 || states.some((state) => path.every((key, depth) => state.path[depth] === key))
  return transitionsOf(machine.origin)
    .filter((each) => each.guard && triggerText(each) === wanted && isActive(each.from))
    .sort((one, other) => other.from.path.length - one.from.path.length)[0]
}

/** Machine of a descendant actor; `undefined` if no `setup` names it. @param name actor path, such as `job.step` */
const childMachine = (machine: Machine, name: string): Machine | undefined =>
  name
    .split('.')
    .reduce<Machine | undefined>(
      (parent, part) => parent?.implementations.find((each) => each.machine && each.name.name === part)?.machine,
      machine,
    )

function roleOf({ roles }: DeclaredProtocol, { nodes }: Trace, id: NodeId): DeclaredRole | undefined {
  const role = nodes.find((node) => node.id === id)?.role
  return roles.find(({ name }) => name.name === role)
}

/** Innermost states of a node before a step. */
function statesBefore({ origin }: Machine, { initial, steps }: Trace, index: number, node: NodeId): StateNode[] {
  const before = steps.slice(0, index).findLast(({ nodes }) => nodes[node])?.nodes ?? initial.nodes
  const paths = statePaths(before[node]?.value ?? {})
  return origin.states.filter(({ path }) => path.length > 0 && paths.includes(path.join('.')))
}

/** Source range of a property's name in an object literal. */
function keyIn({ node, source }: Code, key: string): Place | undefined {
  const name = propertyNamed(node, key)?.name
  return name && { source, start: name.getStart(), end: name.end }
}

/**
 * Finds the source of a transition that a machine took.
 *
 * @param words text of the transition in the report: "follower on requestVote [upToDate] → candidate"
 * @param id identity of the transition. Reports of earlier versions have only the text.
 * @returns `undefined` if the machine has no such transition
 */
export function takenTransition({ origin }: Machine, words: string, id?: TransitionId): Transition | undefined {
  const { guard, target = [] } = id?.target ? id : storedTransition(words)
  const named = transitionsOf(origin).filter((transition) =>
    id ? isOf(transition, id) : wordsOf(transition) === storedTransition(words).site,
  )
  // If a part of the machine cannot be read, unknown transitions may come before the known ones, and `order` is less
  // certain.
  const ordered = origin.unfollowed.length === 0 ? 8 : 1
  const fitness = (transition: Transition) =>
    (transition.order === id?.order ? ordered : 0) +
    (guardOf(transition) === guard ? 4 : 0) +
    (targetOf(transition) === target.join(', ') ? 2 : 0)
  return named.sort((a, b) => fitness(b) - fitness(a))[0]
}

const isOf = (transition: Transition, { state, on }: TransitionId): boolean =>
  transition.from.path.join('.') === state && triggerText(transition) === on

const wordsOf = (transition: Transition): string =>
  `${transition.from.path.join('.') || 'any state'} ${triggerText(transition)}`

function labelOf(transition: Transition): string {
  const trigger = triggerName(transition)?.name ?? triggerText(transition)
  return transition.targets.length > 0 ? `${trigger} → ${targetOf(transition)}` : trigger
}

const guardOf = ({ guard }: Transition): string | undefined =>
  guard === undefined ? undefined : guard.kind === 'named' ? guard.use.name.name : anonymousGuard

const targetOf = ({ targets }: Transition): string =>
  targets.map(({ state, name }) => state?.path.join('.') ?? name.name).join(', ')

/**
 * Protocol that a report is about. Protocols that the cell checks, simulates or declares take precedence over others
 * with the same name.
 *
 * @param name name of the protocol in the report
 * @param property name of a property in the report. A protocol that declares it comes before others.
 */
export function reportedProtocol(
  { checks, simulations, protocols }: MachineIndex,
  cell: string,
  name: string,
  property?: string,
): DeclaredProtocol | undefined {
  const here = [...checks, ...simulations].flatMap(({ source, protocol }) =>
    source === cell && protocol ? [protocol] : [],
  )
  const declaredHere = protocols.filter(({ source }) => source === cell)
  const called = [...here, ...declaredHere, ...protocols].filter(({ title }) => !title || title.name === name)
  const declares = ({ properties }: DeclaredProtocol) => properties.some((each) => each.name.name === property)
  return called.find(declares) ?? called.find(({ title }) => title) ?? called[0]
}
