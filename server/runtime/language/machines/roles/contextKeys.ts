/** All places that name a key of a context whose type `setup` does not declare. To TypeScript, they are unrelated. */
import ts from 'typescript'
import { getOrMake } from '../../../../common/util/collections.js'
import { isIdentifier, nodeAt, nodesIn, valueNode } from '../../syntax.js'
import type { Machine } from '../machine.js'
import type { MachineIndex } from '../machineIndex.js'
import { actionsOf, transitionsOf } from '../messages.js'
import type { Occurrences } from '../names/occurrences.js'
import type { DeclaredProtocol } from '../reading/declaredProtocol.js'
import { isAt } from '../reading/place.js'
import { type Contexts, LibraryFlow } from './libraryFlow.js'
import { type Mention, type Mentioned, ownersIn, renamedMentions } from './mentions.js'
import { Shape } from './shape.js'

/** The key of an untyped context that the word at an offset names. */
export function contextKeyAt(
  index: MachineIndex,
  occurrences: Occurrences,
  source: string,
  offset: number,
): Mentioned | undefined {
  const { reader, protocols, origins, files } = index
  const file = files.get(source)
  const word = file && nodeAt(file, offset)
  if (!word || !isWord(word) || isShorthand(word)) return undefined
  const name = word.text
  const declared = origins.flatMap((machine) => untypedKeysOf(index, machine)).filter(spelling(name))
  if (declared.length === 0) return undefined

  const nodes = [...files.values()].flatMap(nodesIn)
  const roles = protocols.flatMap(({ roles }) => roles)
  const contexts = contextsIn(index)
  const library = new LibraryFlow(nodes, reader.follower, [...new Set(roles.map((role) => role.name.name))], contexts)
  const { flow } = library
  const words = nodes.filter(spelling(name)).flatMap((node) => {
    const place = reader.place(node)
    const quote = ts.isIdentifier(node) ? 0 : 1
    const code = { ...place, node, start: place.start + quote, end: place.end - quote }
    // Words are the same key if they are among the keys of the same class of objects.
    const keys = flow.ownerOf(node)?.keys ?? (quote ? flow.of(node) : undefined)
    for (const { machine, durable } of roles)
      if (machine && durable.some((each) => isAt(each, code))) keys?.join(contexts.around(machine.node).keys)
    return keys && !occurrences.all.some((each) => isAt(each.name, code)) ? [{ ...code, keys }] : []
  })
  const own = words.find(({ node }) => node === word)?.keys
  const defined = words.filter(({ node }) => isEntry(node))
  const mentions = words.flatMap(({ keys, ...code }): Mention[] => {
    const isKnown = own?.is(keys) === true
    const isOther = defined.some((each) => each.keys.is(keys))
    return isKnown || !isOther ? [{ ...code, isKnown, declares: isKnown && declared.includes(code.node) }] : []
  })
  if (!own || !mentions.some(({ declares }) => declares)) return undefined
  return {
    name,
    description: `the key "${name}" of the context`,
    here: mentions.find(({ node }) => node === word)!,
    mentions,
    renamed(to) {
      if (to === name) return renamedMentions([], to)
      if (!isIdentifier(to)) return { refusal: `'${to}' cannot be a name in TypeScript.` }
      const isTaken = nodes.filter(spelling(to)).some((node) => isEntry(node) && flow.ownerOf(node)?.keys.is(own))
      return isTaken ? { refusal: `There is already a key "${to}".` } : renamedMentions(mentions, to)
    },
  }
}

/** The keys in a machine's initial context, at any depth, unless the context has a type. Without `setup`, it is inferred. */
function untypedKeysOf({ reader: { follower } }: MachineIndex, { setup, context }: Machine): ts.Node[] {
  if (!setup || setup.context || !context) return []
  const keys = new Set<ts.Node>()
  const values = new Set([context.node])
  for (const written of values) {
    for (const value of follower.alternatives({ node: written })) {
      const { node } = value
      if (ts.isFunctionLike(node)) for (const result of follower.results(value)) values.add(result.node)
      if (ts.isArrayLiteralExpression(node)) for (const element of node.elements) values.add(element)
      for (const entry of ts.isObjectLiteralExpression(node) ? node.properties : []) {
        if (entry.name) keys.add(entry.name)
        values.add(ts.isSpreadAssignment(entry) ? entry.expression : valueNode(entry))
      }
    }
  }
  return [...keys]
}

/** A context for each machine. Machines that share code, or a role in variants of a protocol, must keep the same keys. */
function contextsIn(index: MachineIndex): Contexts {
  const byCode = new Map<ts.Node, Shape>()
  for (const machine of index.machines) {
    const parts = [
      machine,
      machine.origin,
      ...machine.implementations.map(({ value }) => value),
      ...machine.states.map(({ body }) => body),
      ...transitionsOf(machine).flatMap((transition) => [transition, transition.guard ?? transition]),
      ...actionsOf(machine),
      machine.setup ?? machine,
    ]
    new Shape().join(...parts.map(({ node }) => getOrMake(byCode, node, () => new Shape())))
  }
  const around = (code: ts.Node): Shape => byCode.get(code) ?? (code.parent ? around(code.parent) : new Shape())
  const ownersOf = ownersIn(index)
  return {
    around,
    ofRoles(code) {
      const owners = ownersOf(code)
      const inherits = (each: DeclaredProtocol): boolean =>
        owners.includes(each) || (!!each.base && inherits(each.base))
      const roles = index.protocols.filter(inherits).flatMap(({ roles }) => roles)
      return (role) =>
        new Shape().join(
          ...roles.flatMap(({ name, machine }) => (machine && name.name === role ? around(machine.node) : [])),
        )
    },
  }
}

const isWord = (node: ts.Node): node is ts.Identifier | ts.StringLiteralLike =>
  ts.isIdentifier(node) || ts.isStringLiteralLike(node)

const spelling =
  (text: string) =>
  (node: ts.Node): boolean =>
    isWord(node) && node.text === text

/** True for a key of an object literal or of a type. */
const isEntry = (word: ts.Node): boolean =>
  (ts.isObjectLiteralElement(word.parent) || ts.isPropertySignature(word.parent)) && word.parent.name === word

/** The word in `{ owner }` is also a variable, which TypeScript renames. */
const isShorthand = ({ parent }: ts.Node): boolean =>
  ts.isShorthandPropertyAssignment(parent) || (ts.isBindingElement(parent) && !parent.propertyName)
