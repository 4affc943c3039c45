/** Calls the function `properties` of a definition, and refuses what JavaScript would drop of it without a word. */

import type { Definition, Machines } from '../definition.js'
import { forEachIn } from '../forEach.js'
import { madeLate } from '../nesting.js'
import { type Property, propertyKinds } from '../properties.js'
import { ProtocolError } from '../refusal.js'
import { idsByRole } from '../roles/nodes.js'
import { validateProperty } from './validation.js'

type Make = (...given: unknown[]) => Property<never>

/** The kinds that take another number of functions than one. */
const maxFunctions: Readonly<Record<string, number>> = {
  always: 2,
  leadsTo: 2,
  noDeadlock: 0,
  asIfSerial: 0,
  forEach: 2,
}

export function declaredProperties(
  definition: Definition<Machines, string>,
): Readonly<Record<string, Property<never>>> {
  const fail = (message: string): never => {
    throw new ProtocolError(`Protocol "${definition.name}": ${message}`)
  }
  let isDeclared = false
  const strict =
    (kind: string, make: Make): Make =>
    (...given) => {
      if (given.slice(maxFunctions[kind] ?? 1).some((each) => typeof each === 'function'))
        fail(
          `${kind}(...) would ignore its last function. Join the conditions in one function, or declare another property.`,
        )
      return isDeclared ? madeLate(make(...given)) : make(...given)
    }
  const forEach = forEachIn(idsByRole(definition), fail)
  const kinds = Object.entries({ ...propertyKinds, forEach }).map(([kind, make]) => [kind, strict(kind, make as Make)])
  const properties = (definition.properties?.(Object.fromEntries(kinds)) ?? {}) as Record<string, Property<never>>
  isDeclared = true
  for (const [name, property] of Object.entries(properties)) {
    for (const each of property?.instances ?? [{ property }]) validateProperty(definition, name, each.property)
  }
  const operator = definition.properties && operatorBetweenProperties(codeOf(definition.properties), properties)
  if (operator)
    fail(
      `two properties are joined with ${operator}, so only one of them would be checked. Give each a name of its own, or join the conditions in one function.`,
    )
  return properties
}

/** Without comments. Calling `String` would make the cache treat results as dependent on them. */
const codeOf = (value: object): string =>
  Function.prototype.toString.call(value).replace(/\/\*.*?\*\/|\/\/[^\n]*/gs, '')

const kindName = `(?:[\\w$]+\\.)?\\b(?:${Object.keys(propertyKinds).join('|')}|forEach)`

/** A property is an object, so `always(a) && always(b)` is only its second operand, and with `||` only its first. */
function operatorBetweenProperties(source: string, properties: object): string | undefined {
  const matches = [...source.matchAll(new RegExp(`\\)\\s*(&&|\\|\\|)\\s*${kindName}\\(`, 'g'))]
  // A predicate may call a function of its own that has the name of a kind.
  const isValue = (start: string): boolean => {
    const key = new RegExp(`(?:([\\p{L}\\d_$]+)|['"\\]]):\\s*${kindName}$`, 'u').exec(start)
    return key !== null && (key[1] === undefined || Object.hasOwn(properties, key[1]))
  }
  return matches.find(({ index }) => isValue(source.slice(0, openingOf(source, index))))?.[1]
}

/** The position of the parenthesis that the one at `closing` closes. */
function openingOf(source: string, closing: number): number {
  let at = closing
  for (let depth = 1; depth > 0 && at > 0;) {
    at--
    if (source[at] === ')') depth++
    if (source[at] === '(') depth--
  }
  return at
}
