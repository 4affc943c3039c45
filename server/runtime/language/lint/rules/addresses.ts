/** Rules about code that names a node or a role in a way that cannot reach it. */
import ts from 'typescript'
import { meantBy } from '../../../../../protocols/model/validation/synonyms.js'
import { appendTo } from '../../../../common/wire/collections.js'
import { plural } from '../../../../common/wire/text/amounts.js'
import type { Machine } from '../../machines/machine.js'
import type { MachineIndex } from '../../machines/machineIndex.js'
import { allSendingsOf } from '../../machines/messages.js'
import { predicatesOf } from '../../machines/names/stateTests.js'
import type { DeclaredProtocol } from '../../machines/reading/declaredProtocol.js'
import { argumentOf } from '../../machines/reading/follow.js'
import type { Name } from '../../machines/reading/place.js'
import { isWrapper, nodesIn } from '../../syntax.js'
import { conversationsIn, knownRoles, roleOfNode } from '../conversation.js'
import { pathFromArgument } from '../functions.js'
import type { Finding, Rule } from '../rule.js'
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
        yield {
          ...index.reader.place(node.expression),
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
    yield {
      ...index.reader.place(node),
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
