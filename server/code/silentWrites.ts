/**
 * Decides whether freezing is enough to notice the writes of some code. It is if each write to a frozen object throws,
 * nothing catches the error, and nothing asks whether an object is frozen. Only code that is known to be so passes.
 */
import { types } from 'node:util'
import { traitsOf } from '../wire/globals.js'
import { closureFor } from './constantClosures.js'
import { builtinName, exportedName, isHarmlessInNode, isOfAssertions } from './effects/builtins.js'
import {
  type AnyFunction,
  isFunction,
  isNative,
  mayContain,
  type Reference,
  referencesOf,
  sourceOf,
  syntaxOf,
} from './functions.js'
import { type Closure, closureOf, isOurBundle, privateFieldsOf, scopeWith, urlOf } from './inspector.js'
import { isBuiltIn, isCollection, isMachine, isPlainObject, itemsOf, xstateMembers } from './objects.js'
import { untrapped } from './readOnly.js'
import { isOfEngine } from './scripts.js'
import { isStorageName } from './standIns.js'
import { isStrict } from './strictMode.js'
import { type AnyNode, assignedBy, memberOf, nameOf, stringOf } from './syntax.js'
import { capturedBy, type Follow, walk } from './walk.js'

/** A walk that gets further has entered a large package. */
const maxWalked = { functions: 2000, values: 200_000 }

/** @param path a global, or a member of one */
function isHarmlessGlobal(path: string): boolean {
  if (path === 'arguments' || path.startsWith('Object.prototype') || isStorageName(path.split('.')[0])) return true
  // A constant, such as `Math.PI`, has no row.
  return traitsOf(path.replace(/\.[A-Z][A-Z\d_]*$/, '')).freezing === true
}

/** @param known code that has passed before. It is skipped, and what passes now is added. */
export function mayHideWrites(roots: readonly unknown[], known: WeakSet<object>): boolean {
  let functions = 0
  let isFound = false
  const visit = (value: object, follow: Follow): void => {
    if (isFound || known.has(value)) return
    const name = builtinName(value)
    if (name) isFound = !isHarmlessGlobal(name)
    else if (types.isProxy(untrapped(value))) isFound = true
    else if (isFunction(value)) isFound = functions++ > maxWalked.functions || !acceptFunction(value, follow)
    else isFound = !acceptObject(value, follow)
  }
  const reached = walk(roots, visit, maxWalked.values)
  if (isFound || reached.length === maxWalked.values) return true
  for (const value of reached) known.add(value)
  return false
}

function acceptObject(value: object, follow: Follow): boolean {
  if (isMachine(value)) for (const part of [value.config, value.implementations]) follow(part)
  else if (isCollection(value)) for (const item of itemsOf(value)) follow(item)
  else followMembers(value, follow)
  if (isMachine(value) || isPlainObject(value)) return true
  const prototype = Object.getPrototypeOf(value)
  const maker = Object.getOwnPropertyDescriptor(prototype, 'constructor')?.value
  follow(builtinName(maker) ? maker : prototype)
  if (!builtinName(maker)) for (const [, field] of privateFieldsOf(value)) follow(field)
  return true
}

function followMembers(owner: object, follow: Follow, skipped?: ReadonlySet<unknown>): void {
  for (const key of Reflect.ownKeys(owner)) {
    if (skipped?.has(key)) continue
    const { value, get, set } = Object.getOwnPropertyDescriptor(owner, key)!
    for (const part of [value, get, set]) follow(part)
  }
}

function acceptFunction(value: AnyFunction, follow: Follow): boolean {
  if (exportedName(value)) return true
  if (isBuiltIn(value) && ['type', 'guards', 'stateValue'].some((key) => key in value)) {
    // XState does not call the actions and guards that it has made. It reads their members.
    followMembers(value, follow, notOfAuthor)
    return true
  }
  if (isNative(value)) {
    const { bound } = closureOf(value)
    for (const part of bound?.flat() ?? []) follow(part)
    return bound !== undefined
  }
  const { evades, writes, references, isClass } = factsOf(value)
  // Many functions only read their arguments, which saves a slow call of the inspector.
  if (!evades && !writes && !isClass && references.length === 0) {
    followMembers(value, follow)
    return true
  }
  const closure = closureFor(value, references)
  const isAllowed = ({ name, member }: Reference) =>
    scopeWith(name, closure.scopes) || isHarmlessGlobal(member ? `${name}.${member}` : name)
  const isOurs = closure.scopes.some(isOurBundle)
  const isHarmless = isOurs || (!evades && references.every(isAllowed) && (!writes || isStrict(value, closure)))
  if (!isHarmless && isOfPlatform(closure)) return true
  for (const [, part] of capturedBy(value, references, closure)) follow(part)
  followMembers(value, follow)
  if (isClass) for (const [, field] of privateFieldsOf(value)) follow(field)
  return isHarmless || isOfEngine(urlOf(closure.script ?? ''))
}

/** What the text of a function says. */
interface Facts {
  readonly evades: boolean
  /** Does it assign or delete a member of an object? */
  readonly writes: boolean
  readonly isClass: boolean
  readonly references: readonly Reference[]
}

/** By source text, which many closures share. */
const facts = new Map<string, Facts>()

function factsOf(value: AnyFunction): Facts {
  const source = sourceOf(value)
  if (!facts.has(source))
    facts.set(source, {
      evades: mayContain(value, mayEvade),
      writes: mayContain(value, writesMember),
      isClass: syntaxOf(value)?.type === 'ClassExpression',
      references: referencesOf(value).map(({ name, member }) => ({ name, member })),
    })
  return facts.get(source)!
}

const notOfAuthor = new Set([...xstateMembers, 'prototype'])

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

/** Is it a function of XState, or one of Node.js that only asserts, computes or prints? */
function isOfPlatform({ script = '' }: Closure): boolean {
  const url = urlOf(script)
  return (
    url.includes('/node_modules/xstate/') || (url.startsWith('node:') && (isOfAssertions(url) || isHarmlessInNode(url)))
  )
}
