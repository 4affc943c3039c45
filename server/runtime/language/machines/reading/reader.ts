/** Reads values that are written as objects, lists and names, and records those that cannot be read. */

import ts from 'typescript'
import { distinctBy } from '../../../../common/util/collections.js'
import { calledName, isWrapper, nodesIn, valueNode } from '../../syntax.js'
import { Follower, type Value } from './follow.js'
import type { Code, Name, Place, Unfollowed } from './place.js'
import type { Sources } from './sources.js'

/** A member of an object, as it is written. */
export interface Member {
  readonly name: Name
  /** The property with its key and value. */
  readonly place: Code
  readonly value: Value
}

export interface Members {
  readonly members: readonly Member[]
  /** Value of the member with the given name. */
  get(name: string): Value | undefined
  /** False if the object may have other members. */
  readonly complete: boolean
}

export class Reader {
  readonly follower: Follower
  readonly unfollowed: Unfollowed[] = []
  /** Maps unfollowed code that depends on a parameter to the function that declares the parameter. */
  readonly #waiting = new Map<Unfollowed, ts.Node>()

  constructor(readonly sources: Sources) {
    this.follower = new Follower(sources)
  }

  place(node: ts.Node): Place {
    const file = node.getSourceFile()
    return { source: this.sources.idOf(file), start: Math.min(node.getStart(file), node.end), end: node.end }
  }

  code(node: ts.Node): Code {
    return { ...this.place(node), node }
  }

  /** The code that a value stands for. */
  definition(value: Value | undefined): Code | undefined {
    return value && this.code(this.follower.follow(value).node)
  }

  /**
   * All code that cannot be followed. Code that depends on a parameter is left out if a call of its function was
   * followed, because the call shows the value of the parameter, or if nothing uses the function.
   */
  get allUnfollowed(): Unfollowed[] {
    const open = this.unfollowed.filter((each) => {
      const owner = this.#waiting.get(each)
      return !owner || !(this.follower.called.has(owner) || this.#isUnused(owner))
    })
    return distinctBy(open, ({ what, source, start, end }) => `${what} ${source} ${start} ${end}`)
  }

  /** Is it a function whose name occurs nowhere else? */
  #isUnused(owner: ts.Node): boolean {
    const name = ts.isFunctionDeclaration(owner)
      ? owner.name
      : ts.isVariableDeclaration(owner.parent) && owner.parent.name
    if (!name || !ts.isIdentifier(name)) return false
    const mentions = (node: ts.Node) => node !== name && ts.isIdentifier(node) && node.text === name.text
    return !this.sources.files.some((file) => nodesIn(file).some(mentions))
  }

  /** Records that code cannot be followed. */
  giveUp(what: string, { node, frame, why }: Value, reason?: string): void {
    const place = this.place(node)
    const declaration = frame ? undefined : this.sources.declarationOf(node)
    const waitsFor = declaration?.kind === 'parameter' ? declaration.of : undefined
    // Code that is read again is recorded again, because each machine that a function makes has to know its gaps.
    const unfollowed = { ...place, what, reason: why ?? reason ?? reasonFor(node) }
    this.unfollowed.push(unfollowed)
    if (waitsFor) this.#waiting.set(unfollowed, waitsFor)
  }

  /** Name in a string or number literal; `undefined` for other values. */
  name(value: Value | undefined): Name | undefined {
    if (!value) return undefined
    const { node } = this.follower.follow(value)
    return ts.isStringLiteralLike(node) || ts.isNumericLiteral(node) ? this.#literal(node) : undefined
  }

  /** All names that a value may have: a single name, a list of names, or a choice between names. */
  names(value: Value | undefined, what: string): { readonly names: Name[]; readonly complete: boolean } {
    const names: Name[] = []
    let complete = true
    for (const each of this.items(value, what)) {
      for (const choice of this.follower.alternatives(each)) {
        const name = this.name(choice)
        if (name) names.push(name)
        else if (!isNothing(choice.node)) {
          complete = false
          this.giveUp(what, choice)
        }
      }
    }
    return { names, complete }
  }

  /** Elements of a list. Any other value counts as a list with this value only. */
  items(value: Value | undefined, what: string): Value[] {
    if (!value) return []
    const at = this.follower.follow(value)
    const { node, frame } = at
    if (!ts.isArrayLiteralExpression(node)) return isNothing(node) ? [] : [at]
    return node.elements.flatMap((element) => {
      if (ts.isOmittedExpression(element)) return []
      if (!ts.isSpreadElement(element)) return [{ node: element, frame }]
      const spread = this.follower.follow({ node: element.expression, frame })
      if (ts.isArrayLiteralExpression(spread.node)) return this.items(spread, what)
      this.giveUp(what, spread)
      return []
    })
  }

  /** Members of an object literal. For any other value, returns `undefined` and records the value as unfollowed. */
  members(value: Value | undefined, what: string): Members | undefined {
    if (!value) return undefined
    const at = this.follower.follow(value)
    if (!ts.isObjectLiteralExpression(at.node)) {
      if (!isNothing(at.node)) this.giveUp(what, at)
      return undefined
    }
    const found = new Map<string, Member>()
    let complete = true
    for (const property of at.node.properties) {
      if (ts.isSpreadAssignment(property)) {
        complete = this.#spread({ node: property.expression, frame: at.frame }, what, found) && complete
        continue
      }
      const name = this.key(property, at)
      if (!name) {
        // A key that is still being typed is not recorded.
        if (property.name && !isMissing(property.name)) {
          complete = false
          this.giveUp(what, { node: property.name, frame: at.frame }, 'its key is computed')
        }
        continue
      }
      const member = { name, place: this.code(property), value: { node: valueNode(property), frame: at.frame } }
      found.delete(name.name)
      found.set(name.name, member)
    }
    return { members: [...found.values()], get: (name) => found.get(name)?.value, complete }
  }

  /** Name of a property; `undefined` if it cannot be read. */
  key(property: ts.ObjectLiteralElementLike | ts.PropertySignature, { frame }: Value): Name | undefined {
    const { name } = property
    if (!name || isMissing(name)) return undefined
    if (ts.isComputedPropertyName(name)) return this.name({ node: name.expression, frame })
    if (ts.isStringLiteralLike(name)) return this.#literal(name)
    if (!ts.isIdentifier(name) && !ts.isNumericLiteral(name)) return undefined
    const form = ts.isShorthandPropertyAssignment(property) ? 'shorthand' : 'key'
    return { ...this.place(name), name: name.text, form }
  }

  /** Name in a declaration, such as that of a variable or a function. */
  identifier(node: ts.Identifier): Name {
    return { ...this.place(node), name: node.text, form: 'other' }
  }

  /** Variable that holds a value, or function that makes it; `undefined` if there is neither. */
  variable(node: ts.Node): Name | undefined {
    let at = node.parent
    while (at && isAround(at)) at = at.parent
    if (at && ts.isReturnStatement(at)) {
      const made = ts.findAncestor(at as ts.Node, ts.isFunctionLike) as ts.SignatureDeclaration | undefined
      if (made && ts.isFunctionDeclaration(made)) return made.name && this.identifier(made.name)
      return made && this.variable(made)
    }
    if (!at || !ts.isVariableDeclaration(at) || !ts.isIdentifier(at.name) || at.name.text === '') return undefined
    return this.identifier(at.name)
  }

  #spread(value: Value, what: string, found: Map<string, Member>): boolean {
    const choices = this.follower.alternatives(value)
    let complete = choices.length === 1
    for (const choice of choices) {
      if (isNothing(choice.node)) continue
      // For a conditional spread, `...(condition && { ... })`, read the right operand.
      const both = ts.isBinaryExpression(choice.node) ? { node: choice.node.right, frame: choice.frame } : choice
      if (both !== choice) complete = false
      const inner = this.members(both, what)
      if (!inner) return false
      complete &&= inner.complete
      for (const member of inner.members) {
        found.delete(member.name.name)
        found.set(member.name.name, member)
      }
    }
    return complete
  }

  #literal(node: ts.StringLiteralLike | ts.NumericLiteral): Name {
    const { source, start, end } = this.place(node)
    if (ts.isNumericLiteral(node)) return { source, start, end, name: node.text, form: 'other' }
    const written = node.getSourceFile().text.slice(start, end)
    const quote = written[0] ?? ''
    const closed = written.length > 1 && written.endsWith(quote) && !node.isUnterminated
    return { source, start: start + 1, end: closed ? end - 1 : end, name: node.text, form: 'string' }
  }
}

/** True for wrappers to skip on the way from a value up to its variable: parentheses, casts and arrow functions. */
const isAround = (node: ts.Node): boolean => isWrapper(node) || ts.isArrowFunction(node)

const isMissing = (name: ts.Node): boolean => name.pos === name.end || (ts.isIdentifier(name) && name.text === '')

/** True for `undefined`, `null`, `false`, and code that is not written yet. */
export function isNothing(node: ts.Node): boolean {
  if (node.kind === ts.SyntaxKind.NullKeyword || node.kind === ts.SyntaxKind.FalseKeyword) return true
  return ts.isIdentifier(node) && (node.text === 'undefined' || node.text === '')
}

/** Reason why a node cannot be followed, in words. */
function reasonFor(node: ts.Node): string {
  if (ts.isCallExpression(node)) return `the result of ${called(node)} cannot be inferred from the source`
  if (ts.isIdentifier(node)) return `the value of \`${node.text}\` cannot be inferred from the source`
  if (ts.isConditionalExpression(node)) return 'it depends on a condition'
  if (ts.isFunctionLike(node)) return 'a function computes it'
  return 'it is computed'
}

function called(call: ts.CallExpression): string {
  const name = calledName(call)
  return name ? `\`${name}(...)\`` : 'this call'
}
