/** Rules that compare the messages that roles send with those that they handle. */
import ts from 'typescript'
import type { Machine, StateNode } from '../../machines/machine.js'
import type { MachineIndex } from '../../machines/machineIndex.js'
import { allSendingsOf, eventsOf, handledTypes, matchesType, transitionsOf } from '../../machines/messages.js'
import { lineageOf } from '../../machines/names/targets.js'
import type { Name } from '../../machines/reading/place.js'
import { bySyntax, nodesIn } from '../../syntax.js'
import {
  areAllMessagesKnown,
  conversationsIn,
  handles,
  hasActors,
  knownRoles,
  messagesSentBy,
  type RoleMessage,
  raisedBy,
  receiversOf,
} from '../conversation.js'
import type { Finding, Rule } from '../rule.js'
import { requestsIn } from '../simulated.js'
import { haveSameLetters, isBetterSpelt, meantType, unknownName } from '../unknown.js'
import { unstartedHandlers } from './handlers.js'
import { unknownKeysOf } from './unknownKey.js'
import { isDeclared } from './unknownNames.js'

/** A message that no receiver has a transition for. */
export const unheardMessage: Rule = {
  code: 'PN104',
  name: 'message-nobody-handles',
  severity: 'warning',
  *find({ index }) {
    for (const { roles, sent } of conversationsIn(index)) {
      for (const each of sent) {
        const { type } = each.message
        if (isBroadcastToNobody(index, each)) {
          const advice = `${each.role.name.name} is the only node of its role. Name the receivers with \`{ to: ... }\`.`
          yield { ...type, message: `The broadcast "${type.name}" reaches nobody, because ${advice}` }
          continue
        }
        const receivers = receiversOf(roles, each)
        const machines = receivers.map(({ machine }) => machine)
        if (machines.length === 0 || machines.some((machine) => handles(machine, type.name) || hasActors(machine)))
          continue
        const who = each.sending.receiver ? `"${receivers[0].name.name}"` : 'any role'
        const handled = machines.flatMap(handledTypes)
        const meant = meantType(type.name, handled)
        const isDeclaredBy = (name: string) => machines.some((machine) => isDeclared(machine, name))
        // If the sent type is declared and the similar handled one is not, the typo is the receiver's. PN126 reports
        // it.
        if (meant !== undefined && !isDeclaredBy(meant) && isDeclaredBy(type.name)) continue
        const problem = `The message "${type.name}" is not handled by ${who}`
        if (meant === undefined) {
          yield { ...type, message: `${problem}: add \`${type.name}\` to \`on\` in a state that should receive it.` }
        } else yield misspelt(index, type, meant, machines, `${problem}.`)
      }
    }
    yield* unheardFromOutside(index)
  },
}

/** Without `to` or `context.peers`, a broadcast goes to the other nodes of the sender's role. */
function isBroadcastToNobody(
  { files, protocols }: MachineIndex,
  { sending: { how, node }, role }: RoleMessage,
): boolean {
  if (how !== 'broadcast' || !ts.isCallExpression(node) || node.arguments.length > 1) return false
  const isAlone = protocols.every(({ roles }) =>
    roles.every((each) => each.machine !== role.machine || each.count === 1),
  )
  return isAlone && ![...files.values()].some(({ text }) => /\bpeers\b/.test(text))
}

/** A finding for a sent type that resembles a handled one. The editor marks the one that is more likely the typo. */
function misspelt(
  index: MachineIndex,
  sent: Name,
  handled: string,
  receivers: readonly Machine[],
  problem: string,
): Finding {
  const isUsed = [
    ...index.machines.flatMap((machine) => allSendingsOf(machine)),
    ...index.protocols.flatMap(({ inputs }) => inputs),
  ].some(({ messages }) => messages.some(({ type }) => type.name === handled))
  const isEvident = !isUsed || haveSameLetters(sent.name, handled)
  const finding = { ...unknownName(index, sent, problem, [], handled), isEvident }
  const handler = receivers
    .filter(({ setup }) => !setup?.events)
    .flatMap((machine) => eventsOf(transitionsOf(machine)))
    .find(({ name }) => name === handled)
  if (!handler || isUsed) return finding
  if (!isBetterSpelt(index, sent.name, handled))
    return { ...finding, message: `${finding.message} If not, correct \`${handled}\` in the receiver's \`on\`.` }
  return { ...finding, cause: unknownName(index, handler, `Nobody sends "${handled}".`, [], sent.name) }
}

/** Events of inputs and workloads. A variant may have another machine for them, so any machine counts. */
function* unheardFromOutside(index: MachineIndex): Iterable<Finding> {
  const { files, machines, protocols, reader } = index
  if (protocols.length === 0 || !protocols.every(knownRoles)) return
  const ofInputs = protocols.flatMap(({ inputs, roles }) =>
    inputs.flatMap(({ role, messages }) => {
      // PN126 compares an input with the declared events.
      const isTyped = roles.find(({ name }) => name.name === role.name)?.machine?.setup?.events?.complete
      return isTyped ? [] : messages.map(({ type }) => type)
    }),
  )
  const ofWorkloads = [...files.values()].flatMap(requestsIn).flatMap((node) => reader.name({ node }) ?? [])
  const handled = machines.flatMap((machine) => handledTypes(machine))
  for (const type of [...ofInputs, ...ofWorkloads]) {
    if (handled.some((descriptor) => matchesType(descriptor, type.name))) continue
    // An `always` transition may read an event that has no handler, so only a probable typo is reported.
    const meant = meantType(type.name, handled)
    const problem = `The event "${type.name}" is not handled by any role.`
    if (meant) yield { ...misspelt(index, type, meant, machines, problem), harm: 'possible' }
  }
}

/** A message that a machine handles in all states but one. */
export const ignoredInState: Rule = {
  code: 'PN105',
  name: 'message-ignored-in-state',
  severity: 'hint',
  *find({ index }) {
    for (const { protocol, roles, sent } of conversationsIn(index)) {
      // Such a network keeps the message for a later state.
      if (/\bunhandled: ['"]keep['"]/.test(protocol.settings.get('network')?.node.getText() ?? '')) continue
      for (const { machine } of roles) {
        const types = new Set(
          sent
            .filter((each) => receiversOf(roles, each).some((role) => role.machine === machine))
            .map(({ message }) => message.type.name)
            .filter((type) => handles(machine, type)),
        )
        const states = machine.states.filter(isAlone)
        for (const type of types) {
          const ignoring = states.filter((state) => !isHandledIn(state, type))
          // Report a message only if exactly one state ignores it. If several do, that is probably intended.
          const [state] = ignoring
          if (ignoring.length !== 1 || states.length < 3 || !state.name) continue
          yield {
            ...state.name,
            message: `"${state.path.join('.')}" ignores \`${type}\`, which every other state handles. Is this intended?`,
          }
        }
      }
    }
  },
}

/**
 * True for a state that is expected to handle messages: it has no children and no parallel regions around it, and it
 * can be left.
 */
const isAlone = (state: StateNode): boolean =>
  state.children.length === 0 &&
  state.transitions.length > 0 &&
  state.type !== 'final' &&
  state.type !== 'history' &&
  !isParallel(state)

/** True if a state is within a parallel state. Another region may handle a message that this one ignores. */
const isParallel = ({ parent }: StateNode): boolean => lineageOf(parent).some(({ type }) => type === 'parallel')

const isHandledIn = (state: StateNode, type: string): boolean =>
  lineageOf(state).some(({ transitions }) => eventsOf(transitions).some(({ name }) => matchesType(name, type)))

/** A transition for an event that nothing sends. */
export const unsentMessage: Rule = {
  code: 'PN106',
  name: 'message-nobody-sends',
  severity: 'warning',
  *find({ index }) {
    yield* unstartedHandlers(index)
    const simulated = [...index.files.values()].flatMap(givenInSimulations)
    for (const machine of index.origins) {
      // The machines that one function makes share their transitions.
      const protocols = index.origins.flatMap((each) => (each.node === machine.node ? index.protocolsWith(each) : []))
      // A machine may get any event if it is in no protocol, or in one that is not fully known.
      const receivable = protocols.map((protocol) => {
        const roles = knownRoles(protocol)
        if (!roles || !areAllMessagesKnown(roles) || protocol.inputs.some(({ complete }) => !complete)) return undefined
        return [
          // Forwarding makes no new type, but it may pass on an event that the forwarding machine has raised.
          ...messagesSentBy(roles).flatMap(({ sending, message }) => (sending.forwarded ? [] : message.type.name)),
          ...roles
            .filter((role) => allSendingsOf(role.machine).some(({ forwarded }) => forwarded))
            .flatMap((role) => raisedBy(role.machine).map(({ name }) => name)),
          ...[...protocol.inputs, ...protocol.faults].flatMap(({ messages }) => messages.map(({ type }) => type.name)),
          // Any declared network may have connections, because its value need not be a literal.
          ...(protocol.settings.has('network') && handles(machine, 'disconnected') ? ['disconnected'] : []),
        ]
      })
      if (receivable.length === 0 || receivable.includes(undefined)) continue
      const raised = raisedBy(machine).map(({ name }) => name)
      const types = [...receivable.flatMap((each) => each ?? []), ...raised, ...simulated]
      // A misspelt key or message type would explain the missing message, and other rules report those.
      const peers = protocols.flatMap(({ roles }) => roles.flatMap((role) => role.machine ?? []))
      if (peers.some((peer) => unknownKeysOf(index, peer).some(({ harm }) => harm !== 'none'))) continue
      const unheard = types.filter((type) => !simulated.includes(type) && !peers.some((peer) => handles(peer, type)))
      for (const { trigger, order } of transitionsOf(machine)) {
        if (trigger.kind !== 'event' || order > 0) continue
        const { name } = trigger.type
        if (name === '' || name === '*' || name.startsWith('xstate.') || !isDeclared(machine, name)) continue
        if (types.some((type) => matchesType(name, type)) || unheard.some((type) => meantType(type, [name]))) continue
        yield {
          ...trigger.type,
          message: `Nobody sends "${name}": no role, no input and no \`raise\`. Send it, or remove this transition.`,
          isUnusedOption: isInput(machine, name),
        }
      }
    }
  },
}

/** True for an event that a machine declares, but not as a `Message`: it comes from outside, if a protocol says so. */
const isInput = ({ setup }: Machine, name: string): boolean =>
  setup?.events?.members.some(({ type, message }) => type.name === name && !message) === true

/** All strings in calls that simulate, because workloads and timelines name events there. */
const givenInSimulations = bySyntax((file: ts.SourceFile): readonly string[] =>
  nodesIn(file)
    .filter(ts.isCallExpression)
    .filter(({ expression }) => /^(simulate|sweep|scenario|workload\b.*)$/s.test(expression.getText(file)))
    .flatMap(nodesIn)
    .filter(ts.isStringLiteralLike)
    .map(({ text }) => text),
)
