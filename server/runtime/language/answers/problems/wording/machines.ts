/** Errors about something that a machine uses, but does not declare. */

import ts from 'typescript'
import { hasInnerTypes } from '../../../abridged.js'
import { calledName, nodesIn, plainName } from '../../../syntax.js'
import { importing, wrapping } from '../../../textChanges.js'
import { advice } from './examples.js'
import { adding, offer } from './fixes.js'
import { ancestorsOf, type Found, isKey, keyOf, quoted, valueAt, type Worded } from './found.js'

export function missingInput(found: Found): Worded {
  const { types, node } = found
  const used = ts.isPropertyAccessExpression(node.parent) ? node.parent.expression : bindingAround(node)
  if (!used || !/^(?:\w+\.)?input$/.test(used.getText())) return undefined
  const type = types.typeAt(ts.isBindingElement(used.parent) ? used.parent.name : used)
  if (!/^(?:NonReducibleUnknown|unknown|\{\})$/.test(types.checker.typeToString(type))) return undefined
  const declared = declaredAround(node, 'types')
  const entry = 'input: {} as NodeInput'
  const changes = adding(declared, entry).flatMap((each) => [...importing(node, 'type NodeInput'), each])
  return {
    at: (declared && keyOf(declared)) ?? used,
    message: `The machine reads its input, which has no type. ${offer(found, `Add \`${entry}\``, changes)} to \`types\` in \`setup\`.`,
  }
}

/** The key of the enclosing destructuring pattern: given `id` in `{ input: { id } }`, returns `input`. */
function bindingAround({ parent }: ts.Node): ts.Node | undefined {
  const outer = ts.isBindingElement(parent) ? parent.parent.parent : undefined
  return outer && ts.isBindingElement(outer) ? outer.propertyName : undefined
}

/** An event that a node sends, but that its receiver declares without `Message`. The slip is in that declaration. */
export function missingSender(found: Found): Worded {
  const { cells, node, cause } = found
  if (!/^Property 'from' (?:is missing.*'Sender'|does not exist on type '\{ type: )/.test(cause)) return undefined
  const entries = ancestorsOf(node).filter(ts.isPropertyAssignment)
  const handler = entries.find(({ parent }) => keyOf(parent)?.getText() === 'on')
  const type = handler && plainName(handler.name)
  const isType = (each: ts.Node) => ts.isStringLiteralLike(each) && each.text === type
  const isSent = cells
    .flatMap((cell) => nodesIn(cell))
    .filter(ts.isCallExpression)
    .some((call) => /^(?:send|reply|broadcast)$/.test(calledName(call)) && nodesIn(call).some(isType))
  const events = isSent && declaredAround(node, 'events')
  const at = events && ts.findAncestor(nodesIn(events).find(isType), ts.isTypeLiteralNode)
  if (!at) return undefined
  return {
    at,
    message: `'${type}' needs a sender, for \`reply\` or \`event.from\`. ${offer(found, `Declare it as \`Message<${quoted(at)}>\``, importing(at, 'type Message'), wrapping(at, 'Message<', '>'))}.`,
  }
}

/** Rewords the error for an action that needs something, such as a sender, that is unavailable there. */
export function misplacedAction({ types, node, lines, cause }: Found): Worded {
  const text = lines.join('\n')
  const first = (type: RegExp) =>
    nodesIn(valueAt(node)).find(
      (each) =>
        (ts.isCallExpression(each) || (ts.isIdentifier(each) && !isKey(each))) &&
        type.test(types.checker.typeToString(types.typeAt(each))),
    )
  if (text.includes('Reply<') && /'from' is missing.*'Sender'/.test(cause)) {
    const message =
      '`reply` needs a message, and this event has no sender. Declare it as `Message<...>` in `types.events`, or use `send`.'
    return { at: first(/^Reply</), message }
  }
  const loose = /^ActionFunction<MachineContext, AnyEventObject, EventObject/
  const at = text.includes('ActionFunction<MachineContext, AnyEventObject, EventObject') && first(loose)
  if (at && !ts.isCallExpression(at)) {
    return {
      at,
      message: `XState cannot type '${at.getText()}' outside of its machine. Move it into \`setup({ actions })\`.`,
    }
  }
  const needed = /(?:KitAction|Reply)</.test(lines[0]) && /^Property '(.+?)' is missing/.exec(cause)?.[1]
  const part = lines.some((line) => line.includes("property 'context'")) ? 'context' : 'event'
  if (!needed || !text.includes(`property '${part}'`)) return undefined
  return {
    at: first(/^(?:KitAction|Reply)</),
    message: `This action reads \`${part}.${needed}\`, which does not exist here.`,
  }
}

const implementations: { readonly [key: string]: string | undefined } = {
  guard: 'guard',
  src: 'actor',
  actions: 'action',
  entry: 'action',
  exit: 'action',
}

export function unknownImplementation({ node, lines, cause }: Found): Worded {
  if (!lines.some(hasInnerTypes)) return undefined
  const names = lines.flatMap((line) => /^Type '"(.+?)"' is not assignable/.exec(line)?.[1] ?? [])
  for (const at of nodesIn(valueAt(node)).filter(ts.isStringLiteralLike)) {
    const key = ts.findAncestor(at.parent, (each) => !ts.isArrayLiteralExpression(each))
    const kind = key && ts.isPropertyAssignment(key) && implementations[plainName(key.name) ?? '']
    const known = kind && implementedAround(at, `${kind}s`)
    // If `setup` declares no guards (or no actions) at all, TypeScript's message says 'string' instead of the name.
    const isMeant = names.includes(at.text) || /^Type 'string' is not assignable to type '(?:Guard|Action)/.test(cause)
    if (known && isMeant && !known.includes(at.text))
      return {
        at,
        message: `There is no ${kind} '${at.text}' in \`setup\`.${advice(at.text, known) || ' Add it there.'}`,
      }
  }
  return undefined
}

/** The value of a key in the `setup(...)` before the `createMachine(...)` around a node. */
export function declaredAround(node: ts.Node, key: string): ts.Expression | undefined {
  const made = ts.findAncestor(node, (each) => ts.isCallExpression(each) && calledName(each) === 'createMachine')
  return (made ? nodesIn((made as ts.CallExpression).expression) : [])
    .filter(ts.isPropertyAssignment)
    .find(({ name }) => plainName(name) === key)?.initializer
}

/** Keys of `guards`, `actions` or `actors` in the `setup` of the machine around a node. */
export function implementedAround(node: ts.Node, group: string): string[] {
  const declared = declaredAround(node, group)
  const keys = declared && ts.isObjectLiteralExpression(declared) ? declared.properties.map(({ name }) => name) : []
  return keys.every((key) => key) ? keys.flatMap((key) => plainName(key!) ?? []) : []
}
