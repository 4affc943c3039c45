/** Errors about a name that is not declared, or not exported. */

import { lowerFirst } from 'es-toolkit'
import ts from 'typescript'
import { SymbolFlags } from 'typescript-native/sync'
import { meantBy, nearest, synonymOf } from '../../../../../../protocols/model/validation/nearest.js'
import { firstResult } from '../../../../../common/util/collections.js'
import { importInsertion } from '../../../imports.js'
import { isCallee, isLiteralFunction, nodesIn, plainName } from '../../../syntax.js'
import { inserting, removing, replacing, taking, wrapping } from '../../../textChanges.js'
import { advice } from './examples.js'
import { offer, write } from './fixes.js'
import {
  ancestorsOf,
  type Found,
  functionsAround,
  isCallOfLibrary,
  isInMachine,
  keyAround,
  keyOf,
  quoted,
  type Worded,
} from './found.js'
import { implementedAround } from './machines.js'
import { argumentAt, exportsOf, fieldsOf, isCallOfExport, libraryType, literalsOf, namesOf, pathTo } from './types.js'

export const unknownNameIn = (message: string): string | undefined =>
  /^(?:Cannot find name|No value exists in scope for the shorthand property) '(.+?)'/.exec(message)?.[1]

export function unknownName(found: Found): Worded {
  const name = unknownNameIn(found.cause)
  if (!name) return undefined
  const advisers = [fromArgument, fromLibrary, asText, asKindOfProperty, fromNewFunction, asTypo]
  const fix = firstResult(advisers, (advise) => advise(found, name) || undefined)
  return fix ? { message: `Cannot find name '${name}'. ${fix}` } : undefined
}

/** TypeScript advises another `lib`, which a notebook cannot choose. */
export function laterBuiltIn({ cause }: Found): Worded {
  const fault = /^(.+\.) Do you need to change your target library\?.* to '?es\w+'? or later/.exec(cause)?.[1]
  if (!fault) return undefined
  return { message: `${fault} Cells have the types of Node.js ${process.versions.node}, which runs them.` }
}

/** Puts an expression in the place of a name. A shorthand keeps its key. */
const reading = (name: ts.Node, code: string) =>
  ts.isShorthandPropertyAssignment(name.parent) ? inserting(name.end, `: ${code}`) : replacing(name, code)

/** The name is part of what a function around it gets. */
export function fromArgument(found: Found, name: string): string | undefined {
  const { types, node } = found
  for (const around of functionsAround(node)) {
    const path = pathTo(types, argumentAt(types, around), name, isCallee(node) ? 1 : 2)
    if (!path) continue
    const first = around.parameters[0]?.name
    if (first && ts.isIdentifier(first)) {
      const code = [first.text, ...path].join('.')
      return `${write(found, code, reading(node, code))}.`
    }
    const taken = first?.elements.map((each) => each.getText()) ?? []
    const signature = `\`({ ${[...taken, path[0]].join(', ')} }) => ...\``
    if (path.length === 1)
      return `${offer(found, "Take it from the function's argument", taking(around, name))}: ${signature}.`
    return `${write(found, path.join('.'), taking(around, path[0]), reading(node, path.join('.')))}${taken.includes(path[0]) ? '' : `, in ${signature}`}.`
  }
  return undefined
}

function fromLibrary(found: Found, name: string): string | undefined {
  const from = exportsOf(found).find((each) => each.name === name)?.from
  return from && `Import it from '${from}'.`
}

/** The name of a state, a guard or a node, without its quotes. */
function asText(found: Found, name: string): string | undefined {
  const { types, node } = found
  if (isCallee(node) && ['guards', 'actions'].some((group) => implementedAround(node, group).includes(name)))
    return `What \`setup\` declares is not called, but named: ${lowerFirst(write(found, `'${name}'`, keyAround(node.parent) && node.parent.getText() === `${name}()` ? replacing(node.parent, `'${name}'`) : []))} as the guard or the action.`
  const expected = types.expectedAt(node)
  if (!expected || !types.checker.isTypeAssignableTo(types.checker.getStringLiteralType(name), expected))
    return undefined
  const isMentioned = nodesIn(node.getSourceFile()).some(
    (each) => ts.isPropertyAssignment(each) && each.name.getText() === name,
  )
  const isMeant = literalsOf(expected).includes(name) || (isInMachine(node) && (isMentioned || /\d$/.test(name)))
  return isMeant ? `${offer(found, 'Put it in quotes', reading(node, `'${name}'`))}: \`'${name}'\`.` : undefined
}

function asKindOfProperty(found: Found, name: string): string | undefined {
  const { types, node } = found
  if (!isCallee(node) && !ts.isImportSpecifier(node.parent)) return undefined
  const kinds = namesOf(fieldsOf(types, libraryType(found, 'PropertyKinds')))
  const isProperty = isCallee(node) && keyOf(functionsAround(node)[0] ?? node)?.getText() === 'properties'
  const kind = isProperty || !isCallee(node) ? synonymOf(name, kinds) : kinds.find((each) => each === name)
  if (!kind) return isProperty ? advice(name, kinds).trim() : undefined
  const properties = functionsAround(node).find((each) => keyOf(each)?.getText() === 'properties')
  const changes =
    properties && !properties.parameters[0]?.name.getText().match(/^\w/)
      ? [...taking(properties, kind), replacing(node, kind)]
      : []
  offer(found, `Take \`${kind}\` from the argument of \`properties\``, changes)
  return `${kind === name ? 'Take it' : `Did you mean '${kind}'? Take it`} from the argument of \`properties\`: \`properties: ({ ${kind} }) => ({ name: ${kind}(...) })\`.`
}

/** The name would be known if a value around it were a function. */
function fromNewFunction(found: Found, name: string): string | undefined {
  const { types, node } = found
  for (const value of ancestorsOf(node)) {
    if (isLiteralFunction(value) || ts.isSourceFile(value)) continue
    // XState infers the expected type of a machine's parts from what is written, which hides that a function is allowed.
    const keys =
      name === 'input'
        ? /^context$/
        : /^(?:context|event)$/.test(name) && /^(?:guard|actions|entry|exit|input|output|params)$/
    const isOfXState = keys && isInMachine(value) && keys.test(keyAround(value) ?? '')
    const path = isOfXState ? [name] : pathTo(types, argumentAt(types, value), name, 2)
    if (!path) continue
    const code = path.length > 1 ? `... ${path.join('.')} ...` : quoted(value)
    const [head, tail] = ts.isObjectLiteralExpression(value)
      ? [`({ ${path[0]} }) => (`, ')']
      : [`({ ${path[0]} }) => `, '']
    const own = path.length > 1 ? [reading(node, path.join('.'))] : []
    const shown = `({ ${path[0]} }) => ${code.startsWith('{') ? `(${code})` : code}`
    return `Only a function gets it. ${write(found, shown, wrapping(value, head, ''), own, wrapping(value, '', tail))}.`
  }
  return undefined
}

/** TypeScript misses swapped letters in short names, and names that are not imported yet. */
function asTypo(found: Found, name: string): string | undefined {
  const { types, node, cause } = found
  if (/\. (?:Did you mean|Do you need)/.test(cause)) return undefined
  const meaning = ts.isPartOfTypeNode(node) ? SymbolFlags.Type : SymbolFlags.Value
  const { path } = types.native(node).getSourceFile()
  const own = types.checker
    .getSymbolsInScope(types.native(node), meaning | SymbolFlags.Alias)
    .filter(({ declarations }) => declarations[0]?.path === path)
  const declared = nearest(name, namesOf(own).sort(), Math.floor(name.length / 4))
  if (declared) return `Did you mean '${declared}'?`
  if (!ts.findAncestor(node, (each) => isCallOfLibrary(each) || isCallOfExport(found, each)))
    return isCallee(node) ? similarExport(found, name) : undefined
  return (isCallee(node) && similarExport(found, name)) || 'Declare or import it in this cell, or in one above.'
}

function similarExport(found: Found, name: string): string | undefined {
  // A function and its type often differ only in their first letter.
  const all = exportsOf(found).sort((a, b) => Number(/^[a-z]/.test(b.name)) - Number(/^[a-z]/.test(a.name)))
  const names = all.map((each) => each.name)
  const meant = all[names.indexOf(meantBy(name, names) ?? '')]
  return meant && `Did you mean '${meant.name}' from '${meant.from}'?`
}

export function unknownExport(found: Found): Worded {
  const [, from, name] = /'"(.+?)"' has no exported member (?:named )?'(.+?)'/.exec(found.cause) ?? []
  if (!found.libraries.has(from)) return undefined
  const kind = asKindOfProperty(found, name)
  const fix = fromLibrary(found, name) ?? (kind ? `Remove it here. ${kind}` : similarExport(found, name))
  const item = found.node.parent
  const other = exportsOf(found).find((each) => each.name === name)?.from
  if (other && ts.isImportSpecifier(item)) {
    const { at, text } = importInsertion(item.getSourceFile(), other, item.getText())
    offer(found, `Import it from '${other}'`, removing(item), inserting(at, text))
  } else if (kind || !fix) offer(found, `Remove \`${name}\``, removing(item))
  return { message: `'${from}' has no exported member '${name}'. ${fix ?? 'Remove it.'}` }
}

export function defaultImport({ libraries, node, cause }: Found): Worded {
  const declaration = cause.includes('has no default export') && ts.findAncestor(node, ts.isImportDeclaration)
  const from = declaration && plainName(declaration.moduleSpecifier)
  if (!from || !libraries.has(from)) return undefined
  return {
    message: `'${from}' has no default export. Put the names that you need in braces: \`import { ... } from '${from}'\`.`,
  }
}

export function unknownModule({ libraries, cause }: Found): Worded {
  const name = /^Cannot find module '(.+?)'/.exec(cause)?.[1]
  const known = [...libraries.keys()]
  const meant = name && (nearest(name, known, 2) ?? known.find((each) => name.startsWith(`${each}/`)))
  return meant ? { message: `Cannot find module '${name}'. Did you mean '${meant}'?` } : undefined
}

/** A type among the `types` of `setup`, which are values. */
export function typeAsValue(found: Found): Worded {
  const { node, cause } = found
  if (!cause.includes('only refers to a type')) return undefined
  const at = ancestorsOf(node).find((each) => each.parent && keyOf(each) && keyAround(each.parent.parent) === 'types')
  return (
    at && {
      message: `\`types\` takes values, not types. ${write(found, `${keyAround(at)}: {} as ${quoted(at)}`, wrapping(at, '{} as ', ''))}.`,
    }
  )
}

/** Something other than an object type with a `type`, where events are declared. */
export function wrongEventType(found: Found): Worded {
  const { node, lines } = found
  const isOfEvents = node.getText() === 'events' && keyAround(node.parent.parent) === 'types'
  if (!isOfEvents && !/constraint 'EventObject'|^Generic type 'Message\b/.test(lines[0])) return undefined
  const name = nodesIn(node).find(ts.isStringLiteralLike)?.text ?? 'ping'
  const example = `${isOfEvents ? 'events: {} as ' : ''}Message<{ type: '${name}' }>`
  return {
    message: `An event is one object, with a \`type\` and its other fields. ${write(found, example, ts.isLiteralTypeNode(node) || ts.isLiteralTypeNode(node.parent) ? wrapping(node, '{ type: ', ' }') : [])}, and join several with \`|\`.`,
  }
}
