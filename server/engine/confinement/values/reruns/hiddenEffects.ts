/**
 * A callback such as `(id) => cache.has(id)` looks pure, so its calls are not tried in every order. But `has` may be the
 * author's own method, and so may a getter or a conversion. This file looks for such code in the whole protocol.
 */
import { types } from 'node:util'
import { type AnyFunction, isFunction, isNative, nodesIn, referencesOf, syntaxOf } from '../../../code/functions.js'
import { isLeaf } from '../../../code/graph/contents.js'
import { visitReached } from '../../../code/graph/graph.js'
import { isOfAuthor } from '../../../code/graph/makers.js'
import type { Vertex } from '../../../code/graph/vertex.js'
import { closureOf, scopeWith } from '../../../code/inspector.js'
import { ownKeysOf } from '../../../code/objects.js'
import {
  type AnyNode,
  declaredIn,
  descendantsOf,
  memberOf,
  nameOf,
  stringOf,
  targetsOf,
  variablesIn,
} from '../../../code/syntax.js'
import { isPureFunction, queries } from './callbacks.js'
import { ordered, type Use } from './uses.js'

/** `possible`: the code cannot be read well enough to tell. */
type Effects = 'none' | 'possible' | 'found'

/** Decides whether the reruns of one protocol may rely on the syntax of its callbacks. */
export class CallbackTrust {
  #effects: Effects | undefined

  /** @param isAssumed has a rerun left out orders although a side effect is possible? Then the report must say so. */
  constructor(
    readonly protocol: object,
    public isAssumed = false,
  ) {}

  /** The use itself, or one that tries all orders. */
  confirm(use: Use): Use {
    if (!use.runsCode || use.kind === 'ordered') return use
    this.#effects ??= hiddenEffectsIn(this.protocol)
    this.isAssumed ||= this.#effects === 'possible'
    return this.#effects === 'found' ? ordered : use
  }
}

/** The members that a pure callback may call, by name or in a conversion. */
const trusted = new Set<unknown>([...queries, 'toString', 'valueOf', 'toPrimitive', Symbol.toPrimitive])
/** The globals that `uses.ts` recognises by name. */
const recognised = ['Array', 'Math']

function hiddenEffectsIn(protocol: object): Effects {
  const all = new Set<Effects>()
  const unread = visitReached([protocol], (reached) => {
    for (const effects of effectsOf(reached)) all.add(effects)
    return all.has('found') ? 'stop' : undefined
  })
  return all.has('found') ? 'found' : all.has('possible') || unread.length > 0 ? 'possible' : 'none'
}

function effectsOf({ value, parts, code: { closure, maker } }: Vertex): Effects[] {
  if (isLeaf(value) || maker?.kind === 'host') return []
  if (types.isProxy(value)) return ['possible']
  const named = parts.flatMap((each) => (trusted.has(each.name) && isFunction(each.value) ? each.value : []))
  const ofMembers = [...trustedMembersOf(value), ...named].map(effectsOfMember)
  if (!isFunction(value)) return ofMembers
  const isShadowed = (name: string) =>
    referencesOf(value).some((each) => each.name === name) &&
    (scopeWith(name, closure?.scopes ?? []) ?? Object(globalThis))[name] !== Reflect.get(globalThis, name)
  const own: Effects[] = recognised.some(isShadowed) ? ['found'] : nodesIn(value).map(effectsOfSyntax)
  return own.some((each) => each !== 'none') && isOfAuthor(value) ? [...own, ...ofMembers] : ofMembers
}

const trustedMembersOf = (owner: object): AnyFunction[] =>
  ownKeysOf(owner)
    .map((key) => {
      const { get, value } = Object.getOwnPropertyDescriptor(owner, key)!
      return get ?? (trusted.has(key) && value)
    })
    .filter(isFunction)

function effectsOfMember(member: AnyFunction): Effects {
  if (types.isProxy(member)) return 'possible'
  return isOfAuthor(member) || (isNative(member) && closureOf(member).bound)
    ? effectsOfDefinition(syntaxOf(member))
    : 'none'
}

/** Objects that a step makes do not exist yet, so their members are found in the source. */
function effectsOfSyntax(node: AnyNode): Effects {
  const declared = 'params' in node ? variablesIn(node) : declaredIn(node).map(([name]) => name)
  if (declared.some((name) => recognised.includes(name))) return 'found'
  switch (node.type) {
    case 'Property':
    case 'MethodDefinition':
    case 'PropertyDefinition': {
      const isGetter = 'kind' in node && node.kind === 'get'
      return node.value && (isGetter || isTrusted(node.key)) ? effectsOfDefinition(node.value) : 'none'
    }
    case 'AssignmentExpression':
      return node.left.type === 'MemberExpression' && isTrusted(node.left.property)
        ? effectsOfDefinition(node.right)
        : 'none'
    case 'Identifier':
      return node.name === 'Proxy' ? 'possible' : 'none'
    case 'CallExpression':
      // TypeScript's own helpers define only values.
      return /^definePropert/.test(memberOf(node.callee)) && descendantsOf(node).some((each) => nameOf(each) === 'get')
        ? 'possible'
        : 'none'
    case 'CatchClause':
      // If a callback throws for several items, the order decides which error is caught.
      return node.param ? 'possible' : 'none'
    default:
      return 'none'
  }
}

const isTrusted = (key: AnyNode): boolean => trusted.has(stringOf(key) ?? nameOf(key))

function effectsOfDefinition(node: AnyNode | undefined): Effects {
  if (!node) return 'possible'
  if (/^(Literal|(Array|Object)Expression)$/.test(node.type) || isPureFunction(node)) return 'none'
  return 'params' in node && descendantsOf(node).flatMap(targetsOf).length > 0 ? 'found' : 'possible'
}
