/** Rules about the receiver of a message: names that reach no node or role, and the action `reply`. */

import ts from 'typescript'
import { meantBy } from '../../../../../protocols/model/validation/nearest.js'
import { plural } from '../../../../common/util/amounts.js'
import { appendTo } from '../../../../common/util/collections.js'
import type { Effect, Machine, StateNode } from '../../machines/machine.js'
import type { MachineIndex } from '../../machines/machineIndex.js'
import { allSendingsOf, implementationOf, transitionsOf } from '../../machines/messages.js'
import { predicatesOf } from '../../machines/names/stateTests.js'
import type { DeclaredProtocol } from '../../machines/reading/declaredProtocol.js'
import { argumentOf } from '../../machines/reading/follow.js'
import { encloses, type Name } from '../../machines/reading/place.js'
import { isWrapper, nodesIn } from '../../syntax.js'
import { importing, replacing, wrapping } from '../../textChanges.js'
import { readsOf } from '../context.js'
import { conversationsIn, knownRoles, roleOfNode } from '../conversation.js'
import { pathFromArgument } from '../functions.js'
import { type Finding, fixIn, type Rule } from '../rule.js'
import { unknownName } from '../unknown.js'

/** XState's `sendTo` with the name of a node, in a machine without children. */
export const sendToNode: Rule = {
  code: 'PN135',
  name: 'send-to-node',
  severity: 'error',
  *find({ index }) {
    for (const { roles, sent } of conversationsIn(index)) {
      for (const { sending } of sent) {
        const { how, receiver, node } = sending
        if (how !== 'sendTo' || !receiver || !roleOfNode(roles, receiver.name) || !ts.isCallExpression(node)) continue
        const call = `send('${receiver.name}', ...)`
        const code = node.expression.getText() === 'enqueue.sendTo' ? `enqueue(${call})` : call
        const place = index.reader.place(node.expression)
        const changes =
          code === call
            ? [replacing(node.expression, 'send')]
            : [replacing(node.expression, 'enqueue(send'), ...wrapping(node, '', ')')]
        yield {
          ...place,
          // `send` has no options, such as a delay.
          ...(node.arguments.length === 2 && fixIn(place, `Write \`${code}\``, importing(node, 'send'), changes)),
          message: `\`sendTo\` finds only child actors by name. To send to a node, write \`${code}\`, with \`send\` from 'protocol-notebook'.`,
          // The action may never run.
          harm: 'possible',
        }
      }
    }
  },
}

/** A predicate that reads a member of `server[2]`, although none of its protocols has three servers. */
export const nodeOutOfRange: Rule = {
  code: 'PN136',
  name: 'node-out-of-range',
  severity: 'error',
  *find({ index }) {
    const users = new Map<ts.Node, DeclaredProtocol[]>()
    for (const protocol of index.protocols) for (const node of ofGlobalState(protocol)) appendTo(users, node, protocol)
    for (const [predicate, protocols] of users) yield* outOfRangeIn(index, predicate, protocols)
  },
}

/** Other kinds of properties, such as `causally`, pass something else to their functions. */
const kindsOfStates =
  /^(?:always|step|reachable|quiescent|eventually|leadsTo|infinitelyOften|stabilizes|settles|converges)$/

function ofGlobalState(protocol: DeclaredProtocol): ts.Node[] {
  const properties = protocol.properties.filter(({ kind = '' }) => kindsOfStates.test(kind))
  return predicatesOf({ ...protocol, properties }).map(({ node }) => node)
}

function* outOfRangeIn(
  index: MachineIndex,
  predicate: ts.Node,
  protocols: readonly DeclaredProtocol[],
): Iterable<Finding> {
  const reads = nodesIn(predicate).flatMap((node) => {
    const path = pathFromArgument(node, predicate)
    return path?.length === 2 && !isWrapper(node) ? [{ node, role: path[0], key: path[1] }] : []
  })
  for (const role of new Set(reads.map((each) => each.role))) {
    const count = Math.max(...protocols.map((protocol) => countOf(protocol, role)))
    const own = reads.filter((each) => each.role === role)
    const beyond = own.filter(({ key }) => typeof key === 'number' && key >= count)
    // A predicate for any number of nodes tests first whether the node is there.
    const isTested = own.some(({ key }) => key === 'length') || beyond.some(({ node }) => !isDereferenced(node))
    if (beyond.length === 0 || count === 0 || isTested) continue
    const [{ node, key }] = beyond
    const place = index.reader.place(node)
    const changes = ts.isElementAccessExpression(node) ? replacing(node.argumentExpression, `${count - 1}`) : []
    yield {
      ...place,
      ...fixIn(place, `Write \`${role}[${count - 1}]\``, changes),
      message: `There is no \`${role}[${key}]\`: the role has ${plural(count, 'node')}, and they count from 0. Write \`${role}[${count - 1}]\` for the last, or raise \`count\`.`,
      // Another notebook may import the protocol, and give it more nodes.
      harm: 'possible',
    }
  }
}

/** The number of nodes of a role, or infinity if the source does not show it. */
function countOf({ roles, complete }: DeclaredProtocol, role: string | number): number {
  const { count, body } = roles.find(({ name }) => name.name === role) ?? {}
  return complete && count !== undefined && isSpelledOut(body?.node) ? count : Number.POSITIVE_INFINITY
}

const isSpelledOut = (node: ts.Node | undefined): node is ts.ObjectLiteralExpression =>
  !!node && ts.isObjectLiteralExpression(node) && !node.properties.some(ts.isSpreadAssignment)

const isDereferenced = ({ parent }: ts.Node): boolean =>
  isWrapper(parent)
    ? isDereferenced(parent)
    : (ts.isPropertyAccessExpression(parent) || ts.isElementAccessExpression(parent)) && !parent.questionDotToken

/** A role in `input.nodes` or in the `to` of a broadcast that no protocol of the machine has. */
export const unknownRole: Rule = {
  code: 'PN137',
  name: 'unknown-role',
  severity: 'error',
  *find({ index }) {
    for (const machine of index.origins) {
      const protocols = index.protocolsWith(machine)
      const isKnown = (each: DeclaredProtocol) => knownRoles(each) && isSpelledOut(each.settings.get('nodes')?.node)
      if (protocols.length === 0 || !protocols.every(isKnown)) continue
      const roles = protocols.flatMap((protocol) => knownRoles(protocol) ?? [])
      const known = roles.map(({ name }) => name.name)
      const hasDefaultInput = roles
        .filter((role) => role.machine.origin === machine)
        .every(
          ({ body: { node } }) =>
            isSpelledOut(node) && !node.properties.some(({ name }) => name?.getText() === 'input'),
        )
      const names = [
        ...receiversOfBroadcasts(index, machine).filter(({ name }) => !roleOfNode(roles, name)),
        ...(hasDefaultInput ? rolesOfInput(index, machine) : []),
      ]
      for (const name of names) {
        if (name.name === '' || known.includes(name.name)) continue
        const problem = `This protocol has no role "${name.name}".`
        yield { ...unknownName(index, name, problem, known, meantBy(name.name, known)), harm: 'possible' }
      }
    }
  },
}

const receiversOfBroadcasts = ({ reader }: MachineIndex, machine: Machine): Name[] =>
  allSendingsOf(machine).flatMap(({ how, node }) => {
    const to = how === 'broadcast' && reader.definition(reader.follower.part(argumentOf({ node }, 1), 'to'))?.node
    if (!to) return []
    return (ts.isArrayLiteralExpression(to) ? to.elements : [to]).flatMap((each) => reader.name({ node: each }) ?? [])
  })

/** The roles that the initial context reads from `input.nodes`, unless it allows for their absence. */
function rolesOfInput({ reader }: MachineIndex, { context }: Machine): Name[] {
  if (!context) return []
  const reads = nodesIn(context.node)
    .filter(ts.isPropertyAccessExpression)
    .filter(({ expression }) => pathFromArgument(expression, context.node)?.join('.') === 'input.nodes')
  const isRequired = (node: ts.Node) =>
    isDereferenced(node) || ts.isPropertyAssignment(node.parent) || ts.isSpreadElement(node.parent)
  const optional = new Set(reads.filter((each) => !isRequired(each)).map(({ name }) => name.text))
  return reads.flatMap(({ name }) => (ts.isIdentifier(name) && !optional.has(name.text) ? reader.identifier(name) : []))
}

/** Names of fields that distinguish one request of a sender from the next. */
const identifying =
  /^(id|number|seq|sequence|request|requestId|ballot|round|view|epoch|term|attempt|op|operation|slot|index|version)$/i

/** A reply without any field that identifies its request. */
export const uncorrelatedReply: Rule = {
  code: 'PN108',
  name: 'reply-without-correlation',
  severity: 'hint',
  *find({ index, functions }) {
    for (const { roles, sent } of conversationsIn(index)) {
      const unprompted = new Set(
        sent.flatMap(({ sending, message }) => (sending.how === 'reply' ? [] : message.type.name)),
      )
      for (const transition of roles.flatMap(({ machine }) => transitionsOf(machine))) {
        const { trigger } = transition
        if (trigger.kind !== 'event') continue
        const requests = sent.filter(({ message }) => message.type.name === trigger.type.name)
        const marks = requests
          .flatMap(({ message }) => message.fields.map(({ name }) => name))
          .filter((name) => identifying.test(name))
        if (marks.length === 0) continue
        // A `reply` to an answer may be the next request.
        const isAnswer = !unprompted.has(trigger.type.name)
        for (const { sending, message } of sent) {
          if (sending.how !== 'reply' || message.open || !encloses(transition, sending)) continue
          if (isAnswer && unprompted.has(message.type.name)) continue
          const carried = new Set([...message.fields.map(({ name }) => name), ...readsOf(functions, message.body.node)])
          if (message.fields.some(({ name }) => identifying.test(name)) || marks.some((mark) => carried.has(mark)))
            continue
          const text = `This reply does not say which "${trigger.type.name}" it answers, so a late reply to an earlier one looks the same. Send \`${marks[0]}\` back, and compare it.`
          yield { ...message.type, message: text }
        }
      }
    }
  },
}

/** A `reply` when a machine starts or a timer fires. XState's types do not know which event is handled there. */
export const nobodyToAnswer: Rule = {
  code: 'PN134',
  name: 'nobody-to-answer',
  severity: 'error',
  *find({ index }) {
    for (const machine of index.machines) {
      const isReply = (effect: Effect) => effect.kind === 'send-message' && effect.how === 'reply'
      const isOrNamesReply = (effect: Effect) =>
        effect.kind === 'named'
          ? implementationOf(machine, 'action', effect.use.name.name)?.effects.some(isReply)
          : isReply(effect)
      const replies = (effects: readonly Effect[], when: string) =>
        effects.filter(isOrNamesReply).map(({ source, start, end }) => ({
          source,
          start,
          end,
          message: `\`reply\` has nobody to answer when ${when}. Use \`send\`, and name the receiver.`,
        }))
      for (const state of machine.states) {
        if (isInitial(state)) yield* replies(state.entry, 'the machine starts')
        for (const { trigger, actions } of state.transitions)
          if (trigger.kind === 'after') yield* replies(actions, 'a timer fires')
      }
    }
  },
}

function isInitial(state: StateNode): boolean {
  const { parent } = state
  return !parent || ((parent.type === 'parallel' || parent.initial?.state === state) && isInitial(parent))
}
