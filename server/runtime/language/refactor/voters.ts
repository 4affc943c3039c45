/** Replaces a number that counts messages by the set of their senders, in all places that write or read it. */

import ts from 'typescript'
import { unlessThrown } from '../../../common/util/errors.js'
import { type Write, writesOf } from '../lint/context.js'
import { type Functions, isFunction } from '../lint/functions.js'
import type { Edit } from '../lint/rule.js'
import type { EventType, Machine } from '../machines/machine.js'
import type { MachineIndex } from '../machines/machineIndex.js'
import { effectsOfState } from '../machines/messages.js'
import { encloses } from '../machines/reading/place.js'
import { assignedBy, isWrapper, lastName, propertyNamed, propertyOf, unwrapped } from '../syntax.js'

/** Thrown for code that the refactoring does not understand. The refactoring then changes nothing. */
class Unclear extends Error {}

/**
 * Edits that turn a counter into a set of senders.
 * @param machine machine as declared, without `.provide(...)`
 * @param key key of its context, declared as a number
 * @returns `undefined` if some uses of the key may not be understood
 */
export function votersInsteadOf(
  index: MachineIndex,
  functions: Functions,
  machine: Machine,
  key: string,
): Edit[] | undefined {
  return unlessThrown(() => new Replacement(index, functions, machine, key).edits(), Unclear)
}

class Replacement {
  readonly #edits = new Map<string, Edit>()
  /** Nodes that are replaced as a whole. Reads within them need no edit. */
  readonly #replaced = new Set<ts.Node>()

  constructor(
    readonly index: MachineIndex,
    readonly functions: Functions,
    readonly machine: Machine,
    readonly key: string,
  ) {}

  edits(): Edit[] {
    this.#requireUniqueKey()
    for (const [write, event] of this.#writes()) this.#write(write, event)
    this.#initial()
    let declared = false
    for (const file of this.index.files.values()) {
      const visit = (node: ts.Node): void => {
        if (this.#replaced.has(node)) return
        if (ts.isPropertySignature(node) && this.#isDeclaration(node)) {
          if (node.type?.kind !== ts.SyntaxKind.NumberKeyword) throw new Unclear()
          this.#replace(node.type, 'ReadonlySet<string>')
          declared = true
        }
        this.#mention(node)
        ts.forEachChild(node, visit)
      }
      visit(file)
    }
    if (!declared) throw new Unclear()
    return [...this.#edits.values()]
  }

  /**
   * Throws {@link Unclear} if another machine may have the same key, because a read could then mean that machine's key.
   */
  #requireUniqueKey(): void {
    const origins = new Set(this.index.machines.map(({ origin }) => origin))
    for (const { setup, context } of origins) {
      if (setup === this.machine.setup || !context) continue
      if (!setup?.context?.complete || setup.context.members.some(({ name }) => name.name === this.key))
        throw new Unclear()
    }
  }

  /** Writes to the key, with the event type that causes each; `'any'` if it may be any event. */
  #writes(): Map<Write, EventType | 'any'> {
    const { states, implementations, setup } = this.machine
    const events = setup?.events?.members ?? []
    const found = new Map<ts.Node, readonly [Write, EventType | 'any']>()
    const add = (effects: Parameters<typeof writesOf>[2], event: EventType | 'any') => {
      for (const write of writesOf(this.functions, this.machine, effects)) {
        if (write.key === this.key && !found.has(write.at)) found.set(write.at, [write, event])
      }
    }
    for (const { effects } of implementations) add(effects, 'any')
    for (const state of states) {
      for (const { trigger, actions } of state.transitions) {
        const of = trigger.kind === 'event' ? events.find(({ type }) => type.name === trigger.type.name) : undefined
        add(actions, of ?? 'any')
      }
      add(effectsOfState(state), 'any')
    }
    return new Map(found.values())
  }

  #write({ value, assign }: Write, event: EventType | 'any'): void {
    if (!value) throw new Unclear()
    const [argument] = ts.isCallExpression(assign.node) ? assign.node.arguments : []
    for (const result of this.functions.results(value)) {
      const around = ts.findAncestor(result, isFunction)
      const own = around && (around === unwrapped(value) || around === (argument && unwrapped(argument)))
      const amount = unwrapped(result)
      if (ts.isNumericLiteral(amount)) {
        if (around && !own && amount !== unwrapped(value)) throw new Unclear()
        this.#replace(amount, this.#initialSet(amount, own ? around : undefined))
      } else {
        const before = this.#increased(amount)
        if (!before || !around || !own) throw new Unclear()
        this.#replace(amount, `new Set(${before.getText()}).add(${this.#sender(around, event)})`)
      }
    }
  }

  /**
   * Set that replaces an initial number: empty for 0. For 1 it contains the node itself, because a candidate begins
   * with its own vote.
   */
  #initialSet({ text }: ts.NumericLiteral, around: ts.SignatureDeclaration | undefined): string {
    if (text === '0') return 'new Set<string>()'
    if (text !== '1' || !this.machine.setup?.context?.members.some(({ name }) => name.name === 'id'))
      throw new Unclear()
    if (!around) return '({ context }) => new Set([context.id])'
    return `new Set([${this.#argument(around, 'context')}.id])`
  }

  /** Replaces the value of the key in the initial context. */
  #initial(): void {
    const { context } = this.machine
    const objects = (context ? this.functions.results(context.node) : []).map(unwrapped)
    if (objects.length === 0) throw new Unclear()
    for (const object of objects) {
      if (!ts.isObjectLiteralExpression(object)) throw new Unclear()
      const own = propertyOf(object, this.key)
      const amount = own && unwrapped(own)
      if (!amount || !ts.isNumericLiteral(amount)) throw new Unclear()
      const id = propertyNamed(object, 'id')
      const self =
        id && (ts.isPropertyAssignment(id) ? id.initializer.getText() : ts.isShorthandPropertyAssignment(id) && 'id')
      if (amount.text !== '0' && (amount.text !== '1' || !self)) throw new Unclear()
      this.#replace(amount, amount.text === '0' ? 'new Set<string>()' : `new Set([${self}])`)
    }
  }

  /** Edits a node that reads the key. */
  #mention(node: ts.Node): void {
    if (ts.isElementAccessExpression(node) && ts.isStringLiteralLike(node.argumentExpression)) {
      if (node.argumentExpression.text === this.key) throw new Unclear()
    }
    if (!ts.isIdentifier(node) || node.text !== this.key) return
    const { parent } = node
    // Fields of messages and declarations are not reads.
    if ((ts.isPropertyAssignment(parent) || ts.isPropertySignature(parent)) && parent.name === node) return
    if (!ts.isPropertyAccessExpression(parent) || parent.name !== node) throw new Unclear()
    const name = lastName(parent.expression) ?? ''
    if (name === 'event') return
    if (name !== 'context') throw new Unclear()
    this.#read(parent)
  }

  #read(read: ts.PropertyAccessExpression): void {
    const { parent } = read
    if (isChanged(read)) throw new Unclear()
    const around = ts.findAncestor(read, isFunction)
    if (ts.isBinaryExpression(parent) && this.#increased(parent) === read && around && this.#isInMachine(read)) {
      // The size includes the sender of the current message. A sender that is already in the set counts once.
      this.#replace(parent, `new Set(${read.getText()}).add(${this.#sender(around, 'any')}).size`)
      return
    }
    const { source, end } = this.index.reader.place(read)
    this.#add({ source, start: end, end, text: '.size' })
  }

  /** `context.votes` in `context.votes + 1`; `undefined` for other expressions. */
  #increased(node: ts.Expression): ts.PropertyAccessExpression | undefined {
    if (!ts.isBinaryExpression(node) || node.operatorToken.kind !== ts.SyntaxKind.PlusToken) return undefined
    const [left, right] = [unwrapped(node.left), unwrapped(node.right)]
    const [one, read] = ts.isNumericLiteral(left) ? [left, right] : [right, left]
    if (!ts.isNumericLiteral(one) || one.text !== '1' || !ts.isPropertyAccessExpression(read)) return undefined
    return read.name.text === this.key ? read : undefined
  }

  /** Code for the sender of the event that a function gets. */
  #sender(around: ts.SignatureDeclaration, event: EventType | 'any'): string {
    const { events } = this.machine.setup ?? {}
    const possible = event === 'any' ? (events?.complete ? events.members : []) : [event]
    if (possible.length === 0 || !possible.every(({ message }) => message)) throw new Unclear()
    return `${this.#argument(around, 'event')}.from`
  }

  /**
   * Code for the context or the event in a function that XState calls. Adds it to the function's parameter if it is
   * missing.
   */
  #argument({ parameters: [first] }: ts.SignatureDeclaration, part: 'context' | 'event'): string {
    if (!first) throw new Unclear()
    const { name } = first
    if (ts.isIdentifier(name)) return `${name.text}.${part}`
    if (!ts.isObjectBindingPattern(name)) throw new Unclear()
    const bound = name.elements.find((each) => (each.propertyName ?? each.name).getText() === part)
    if (bound) {
      if (!ts.isIdentifier(bound.name)) throw new Unclear()
      return bound.name.text
    }
    const last = name.elements.at(-1)
    if (!last || last.dotDotDotToken) throw new Unclear()
    const { source, end } = this.index.reader.place(last)
    this.#add({ source, start: end, end, text: `, ${part}` })
    return part
  }

  #isDeclaration({ name }: ts.PropertySignature): boolean {
    const field = this.machine.setup?.context?.members.find((each) => each.name.name === this.key)
    return field !== undefined && encloses(this.index.reader.place(name), field.name)
  }

  #isInMachine(node: ts.Node): boolean {
    return [this.machine, this.machine.setup].some((each) => each && encloses(each, this.index.reader.place(node)))
  }

  #replace(node: ts.Node, text: string): void {
    this.#replaced.add(node)
    this.#add({ ...this.index.reader.place(node), text })
  }

  #add(edit: Edit): void {
    this.#edits.set(`${edit.source} ${edit.start} ${edit.end} ${edit.text}`, edit)
  }
}

/** True for a change in place: `context.votes++`, `context.votes = 1`. */
function isChanged(node: ts.Node): boolean {
  const { parent } = node
  // The target may be in parentheses, or in a pattern: `[context.votes] = list`.
  const isPattern = ts.isArrayLiteralExpression(parent) || ts.isObjectLiteralExpression(parent)
  return isWrapper(parent) || isPattern || ts.isPropertyAssignment(parent)
    ? isChanged(parent)
    : assignedBy(parent) === node
}
