/**
 * A fix makes a step of a counterexample impossible, but so does a renaming, which leaves the bug in place. This file
 * tells the two apart.
 */
import { about } from '../../../protocols/model/errorSubject.js'
import { type EventPattern, ProtocolError, type RunStep } from '../../../protocols/model/index.js'
import { eventsOf, timersOf, withDescendants } from '../../../protocols/model/validation/machineNames.js'
import { capital } from '../../common/util/amounts.js'
import { unlessThrown } from '../../common/util/errors.js'
import { messageOf } from '../../engine/following/index.js'
import type { StateSpace } from '../../engine/properties/index.js'
import type { Model } from '../../engine/semantics/index.js'
import type { LoggedStep } from './logSteps.js'

/** Number of states around the run that are expanded to find the names that no machine declares. */
const maxExpandedStates = 2000

/**
 * @param states of the part of the run that could be taken
 * @param untaken the other steps
 * @throws ProtocolError for the first step that names a message type, a timer or an input that does not exist
 */
export function refuseMissingNames(states: StateSpace, untaken: readonly LoggedStep[]): void {
  const { model } = states
  if (!untaken.some(({ step }) => missingIn(step, model))) return
  // An error in these states is the concern of a check. The names found until then still count.
  unlessThrown(() => expandNearby(states))
  for (const { step, place, index } of untaken) {
    const missing = missingIn(step, model)
    if (!missing) continue
    const problem = `${capital(place)} of the run names the ${missing}, which "${model.protocol.name}" does not have.`
    const advice = 'If it was renamed, rename it here, too. If the fix has removed it, delete this regression test.'
    throw about(new ProtocolError(`${problem} ${advice}`), { runStep: index })
  }
}

/** Lets the model encounter more messages and timers. A message may be sent, although no machine handles it. */
function expandNearby(space: StateSpace): void {
  for (let state = 0; state < Math.min(space.states.size, maxExpandedStates); state++) {
    space.load(state)
    space.successors.expand({ successor: () => space.add(state) >= 0 })
  }
}

/** The name in a step that the model lacks, such as `timer "retry" of client1`. */
function missingIn(step: RunStep, model: Model): string | undefined {
  if ('timer' in step) return hasTimer(model, step.at, step.timer) ? undefined : `timer "${step.timer}" of ${step.at}`
  if ('input' in step) {
    const type = typeOf(step.input)
    const isDeclared = model.inputs.some(({ event, declared }) => event.type === type && !('steps' in declared))
    return isDeclared || handles(model, step.at, type) ? undefined : `input "${type}"`
  }
  const message = 'byzantine' in step ? step.byzantine : messageOf(step)
  if (message === undefined || !('to' in step)) return undefined
  return hasMessage(model, step.to, typeOf(message)) ? undefined : `message type "${typeOf(message)}"`
}

const typeOf = (event: EventPattern): string => (typeof event === 'string' ? event : event.type)

const roleOf = ({ nodes, protocol }: Model, node: string) => protocol.nodes[nodes.find(({ id }) => id === node)!.role]

function hasTimer(model: Model, node: string, timer: string): boolean {
  const known = model.localStates.all.flatMap((local) => (model.nodes[local.node].id === node ? local.timers : []))
  if (known.some(({ name }) => name === timer)) return true
  // An error that is missing from the list of a running actor cannot be added, because the step has only its text.
  const [, actor, value] = /^(\S+) (?:rejects|fails)( with .*)?$/s.exec(timer) ?? []
  const outcomes = known.flatMap(({ name, outcome }) => (name.startsWith(`${actor} `) && outcome) || [])
  const isComputed = Object.values(roleOf(model, node).actors ?? {}).some((each) => typeof each?.rejects === 'function')
  if (actor && outcomes.length > 0 && !isComputed)
    return !value && (outcomes.includes('rejects') || outcomes.includes('fails'))
  // Other names with a space are generated, for the outcome of a promise or for a message that waits to leave.
  return timer.includes(' ') || (timersOf(roleOf(model, node).machine)?.includes(timer) ?? true)
}

const handles = (model: Model, node: string, type: string): boolean =>
  withDescendants(roleOf(model, node).machine).some((each) => eventsOf(each)?.includes(type) ?? true)

const hasMessage = (model: Model, receiver: string, type: string): boolean =>
  handles(model, receiver, type) || model.envelopes.all.some(({ event }) => event.type === type)
