/**
 * The code behind a value: its machines and functions, and whatever those close over. It is read from live functions,
 * so cells, imported files and Node programs are all alike.
 */

import { types } from 'node:util'
import { protocol } from '../../../../protocols/model/index.js'
import { getOrMake } from '../../../common/util/collections.js'
import {
  type AnyFunction,
  isFunction,
  nodesIn,
  referencesOf,
  sourceOf,
  syntaxOf,
} from '../../../engine/code/functions.js'
import { closureOf, isOurBundle, scopeWith, urlOf } from '../../../engine/code/inspector.js'
import { kindOf } from '../../../engine/code/nodeKind.js'
import { exportOf, isActorLogic, isMachine, isModule, isOfXState, xstateMembers } from '../../../engine/code/objects.js'
import { cellScripts, positionIn, type ScriptPosition, stackAt } from '../../../engine/code/scripts.js'
import { type AnyNode, descendantsOf, type FunctionNode, memberOf, targetsOf } from '../../../engine/code/syntax.js'
import { type Follow, walk } from '../../../engine/code/walk.js'
import { placeOf } from '../../../engine/traces/index.js'

/** A function that can be compiled again. */
export interface Code {
  readonly value: AnyFunction
  /** An expression: the function in parentheses, or an object with the method. Offsets of `node` refer to it. */
  readonly text: string
  readonly node: AnyNode & FunctionNode
  readonly variables: ReadonlyMap<string, unknown>
  /** Where V8 says that it begins; `undefined` for a function of a library, which is never mutated. */
  readonly position: ScriptPosition | undefined
}

export interface GraphNode {
  /** Keys that lead to the part from the root. A variable's name starts with `$`. */
  readonly path: readonly string[]
  readonly children: Set<object>
  code?: Code
  /** Of a module: the exports that functions name. */
  members?: Set<string>
}

type AddChild = (key: string, child: unknown, parent?: GraphNode) => GraphNode | undefined

const prototypes = new Set<unknown>([null, ...[Object, Array, Map, Set, WeakMap].map(({ prototype }) => prototype)])

export class CodeGraph {
  readonly parts = new Map<object, GraphNode>()
  /** The parts that a copy must not share with the original: the author's code, its caches, and what leads to them. */
  readonly copied = new Set<object>()

  constructor(root: object) {
    this.#add(root, [])
    walk(this.parts.keys(), (value, follow) => this.#read(value, follow))
    for (const value of changedBy(this.parts)) this.copied.add(value)
    for (let known = 0; known < this.copied.size;) {
      known = this.copied.size
      for (const [value, { children }] of this.parts)
        if ([...children].some((child) => this.copied.has(child))) this.copied.add(value)
    }
  }

  /** The author's functions that a value leads to, nearest first. */
  codeIn(value: unknown): Code[] {
    const reached = walk([value], (each, follow) => {
      for (const child of this.parts.get(each)?.children ?? []) follow(child)
    })
    return reached.flatMap((each) => this.parts.get(each)?.code ?? []).filter(({ position }) => position)
  }

  #add(value: unknown, path: readonly string[], parent?: GraphNode): GraphNode | undefined {
    if (Object(value) !== value || types.isProxy(value)) return undefined
    if (typeof value !== 'function' && !prototypes.has(Object.getPrototypeOf(value)) && !isMachine(value))
      return undefined
    const part = getOrMake(this.parts, value as object, () => ({ path, children: new Set<object>() }))
    parent?.children.add(value as object)
    return part
  }

  #read(value: object, follow: Follow): void {
    const part = this.parts.get(value)!
    if (part.members || isActorLogic(value)) return
    const add: AddChild = (key, child, parent = part) => {
      const added = this.#add(child, [...part.path, key], parent)
      if (added) follow(child)
      return added
    }
    if (isMachine(value)) {
      const { guards, actions, delays, actors } = value.implementations
      this.copied.add(value)
      for (const entry of Object.entries({ guards, actions, delays, actors, config: value.config })) add(...entry)
      // A trace replays the function in the source, so a copy needs its own.
      add('traits', kindOf(value).source, this.parts.get(value.config))
      return
    }
    if (isFunction(value) && !this.#readFunction(value, part, add)) return
    if (value instanceof Map || value instanceof WeakMap) this.copied.add(value)
    if (value instanceof Map) for (const [key, item] of value) add(typeof key === 'string' ? key : '', item)
    for (const key of Object.keys(value))
      if (!(xstateMembers.has(key) && isOfXState(value))) add(key, Object.getOwnPropertyDescriptor(value, key)!.value)
  }

  /** @returns false if the function cannot be compiled outside its enclosing scope */
  #readFunction(value: AnyFunction, part: GraphNode, add: AddChild): boolean {
    const source = sourceOf(value)
    const node = syntaxOf(value)
    if (!node || !('params' in node)) return false
    const all = nodesIn(value)
    if (all.some(({ type }) => /^(Super|PrivateIdentifier|MetaProperty)$/.test(type))) return false
    if (node.type === 'ArrowFunctionExpression' && all.some(({ type }) => type === 'ThisExpression')) return false
    const { scopes } = closureOf(value)
    const position = isOfXState(value) || scopes.some(isOurBundle) ? undefined : authorsPositionOf(value)
    const isOwn = position !== undefined
    const variables = new Map<string, unknown>()
    const references = referencesOf(value).filter(({ name }) => name !== node.id?.name && name !== 'arguments')
    for (const name of new Set(references.map(({ name }) => name))) {
      const scope = scopeWith(name, scopes)
      if (!scope) continue
      const found = scope[name]
      variables.set(name, found)
      // A library holds the author's functions in its closures, never at its top level.
      if (!isOwn && (scope === scopes.at(-1) || isOurBundle(scope))) continue
      const child = add(`$${name}`, found)
      if (!child || !isOwn) continue
      if (typeof found === 'function' || !isModule(name, found)) continue
      child.members ??= new Set()
      for (const { member } of references.filter((each) => each.name === name && each.member)) {
        child.members.add(member)
        add(`$${member}`, exportOf(found, member), child)
      }
    }
    const text = node.start === 1 ? `(${source})` : `({${source}})`
    part.code = { value, text, node, variables, position }
    if (isOwn) this.copied.add(value)
    return true
  }
}

/**
 * Finds the data that the author's functions change, such as caches. Constants are left alone, because their identity
 * may matter. It follows a value through members, local variables, arguments and `this`.
 */
function changedBy(parts: ReadonlyMap<unknown, GraphNode>): Set<object> {
  const changed = new Set<object>()
  /** The values that each name in a function may have. */
  const scopes = new Map<Code, Map<string, Set<unknown>>>()
  for (const { code } of parts.values())
    if (code?.position) scopes.set(code, new Map([...code.variables].map(([name, value]) => [name, new Set([value])])))
  const inside = (value: unknown, key = ''): unknown[] => {
    const part = parts.get(value)
    if (!part || !key) return [...(part?.children ?? [])]
    return [part.members ? exportOf(value as never, key) : Object.getOwnPropertyDescriptor(value, key)?.value]
  }
  const valuesOf = (node: AnyNode, code: Code): unknown[] => {
    if (node.type === 'MemberExpression')
      return valuesOf(node.object, code).flatMap((each) => inside(each, memberOf(node)))
    if (node.type === 'SequenceExpression') return valuesOf(node.expressions.at(-1)!, code)
    if (node.type === 'LogicalExpression' || node.type === 'AssignmentExpression')
      return [node.left, node.right].flatMap((side) => valuesOf(side, code))
    if (node.type === 'CallExpression' && memberOf(node.callee) === 'get')
      return ownersOf(node.callee, code).flatMap((each) => inside(each))
    return [...(scopes.get(code)!.get(node.type === 'ThisExpression' ? 'this' : Object(node).name) ?? [])]
  }
  const ownersOf = (node: AnyNode, code: Code) => (node.type === 'MemberExpression' ? valuesOf(node.object, code) : [])
  const open = new Set(scopes.keys())
  const bind = (code: Code, target: AnyNode | 'this' | undefined, values: readonly unknown[]): void => {
    if (target !== 'this' && target?.type === 'ObjectPattern')
      for (const each of target.properties)
        if (each.type === 'Property')
          bind(
            code,
            each.value,
            values.flatMap((value) => inside(value, Object(each.key).name)),
          )
    const [scope, name] = [scopes.get(code), target === 'this' ? target : Object(target).name]
    const added = values.filter((value) => parts.has(value) && !scope?.get(name)?.has(value))
    if (!scope || !name || added.length === 0) return
    scope.set(name, new Set([...(scope.get(name) ?? []), ...added]))
    open.add(code)
  }
  for (const code of open) {
    open.delete(code)
    for (const node of descendantsOf(code.node)) {
      for (const owner of targetsOf(node).flatMap((target) => ownersOf(target, code)))
        if (parts.has(owner)) changed.add(owner as object)
      if (node.type === 'VariableDeclarator' && node.init) bind(code, node.id, valuesOf(node.init, code))
      if (node.type !== 'CallExpression') continue
      for (const callee of valuesOf(node.callee, code).flatMap((each) => parts.get(each)?.code ?? [])) {
        bind(callee, 'this', ownersOf(node.callee, code))
        for (const [i, argument] of node.arguments.entries())
          bind(callee, callee.node.params[i], valuesOf(argument, code))
      }
    }
  }
  return changed
}

export type Place = ReturnType<typeof placeOf>

export const placeAt = (position: ScriptPosition): Place => placeOf(stackAt(position))

/** URL of our bundle, or of the library's folder if it is not bundled. */
let library: string | undefined

function isOfLibrary(url: string): boolean {
  library ??= urlOf(closureOf(protocol).script!).replace(/(?<=\/model\/)protocol\.js$/, '')
  const folders = ['model', 'library/async', 'library/stores']
  return folders.some((folder) => url.startsWith(library!.replace(/model(?=\/$)/, folder)))
}

/** Only a script that is no cell needs the list of all scripts, which takes a tenth of a second. */
function authorsPositionOf(value: AnyFunction): ScriptPosition | undefined {
  const position = positionIn(value)
  const { url } = position
  return url !== '' && (cellScripts.has(url) || !isOfLibrary(url)) && placeAt(position) ? position : undefined
}
