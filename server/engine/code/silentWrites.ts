/**
 * Decides whether freezing is enough to notice the writes of a function. It is if each write to a frozen object throws,
 * nothing catches the error, and nothing asks whether an object is frozen. Only code that is known to be so passes.
 */
import { getOrMake } from '../../common/util/collections.js'
import { traitsOf } from '../../common/util/globals.js'
import { type AnyFunction, mayContain, sourceOf } from './functions.js'
import { type Closure, closureOf, sourceOfScript } from './inspector.js'
import { authorsCode, maxScriptLength, parseScript } from './scripts.js'
import { isStorageName } from './standIns.js'
import { type AnyNode, assignedBy, childrenOf, memberOf, nameOf, stringOf } from './syntax.js'

/** @param path a global, or a member of one */
export function heedsFreezing(path: string): boolean {
  if (path === 'arguments' || path.startsWith('Object.prototype') || isStorageName(path.split('.')[0])) return true
  // A constant, such as `Math.PI`, has no row.
  return traitsOf(path.replace(/\.[A-Z][A-Z\d_]*$/, '')).freezing === true
}

const known = new WeakMap<AnyFunction, boolean>()

/** Judges the function's own code, and not what it calls. @param closure saves a call of the inspector */
export function mayWriteSilently(value: AnyFunction, closure?: Closure): boolean {
  const isSloppyWriter = () => mayContain(value, writesMember) && !isStrict(value, closure ?? closureOf(value))
  return getOrMake(known, value, () => mayContain(value, mayEvade) || isSloppyWriter())
}

const writesMember = (node: AnyNode): boolean => assignedBy(node).some(({ type }) => type === 'MemberExpression')

/** Could it swallow an error, or get past the methods that a frozen Set, Map or Date has of its own? */
function mayEvade(node: AnyNode): boolean {
  if (/^(Try|With)Statement$|^ImportExpression$/.test(node.type) || ('async' in node && node.async)) return true
  if (node.type !== 'MemberExpression' && node.type !== 'Property') return false
  const name = stringOf(node.type === 'Property' ? node.key : node.property) ?? nameOf(node)
  if (name === 'constructor' || name === '__proto__') return true
  if (node.type === 'Property') return name === 'prototype'
  if (name === 'prototype') return nameOf(node.object) !== 'Object'
  return name === 'call' && !/^(hasOwnProperty|toString)$/.test(memberOf(node.object))
}

/** The outermost strict parts and the text of each script. */
const scripts = new Map<string, { readonly strict: readonly AnyNode[]; readonly text: string }>()

/**
 * Determines whether a function is strict code. Neither its object nor its own source shows that.
 * Only `true` is conclusive. Reading a script is slow, so that is the last resort.
 */
function isStrict(value: AnyFunction, { isInModule, script }: Closure): boolean {
  if (isInModule) return true
  if (script === undefined) return false
  const source = sourceOf(value)
  for (const code of authorsCode.values()) if (code.startsWith('"use strict"') && code.includes(source)) return true
  if (!scripts.has(script)) {
    const text = sourceOfScript(script) ?? ''
    const root = text.length <= maxScriptLength ? parseScript(text) : undefined
    scripts.set(script, { strict: root ? strictParts(root) : [], text })
  }
  // Test runners shift the positions in a script, so each place with the function's text counts.
  const { strict, text } = scripts.get(script)!
  const places: number[] = []
  for (let at = text.indexOf(source); at >= 0; at = text.indexOf(source, at + 1)) places.push(at)
  return places.length > 0 && places.every((at) => strict.some(({ start, end }) => start <= at && at < end))
}

function strictParts(node: AnyNode): AnyNode[] {
  const statements = node.type === 'Program' ? node.body : 'params' in node ? childrenOf(node.body) : []
  const hasDirective = statements.some((each) => 'directive' in each && each.directive === 'use strict')
  return hasDirective || node.type.startsWith('Class') ? [node] : childrenOf(node).flatMap(strictParts)
}
