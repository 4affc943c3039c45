/**
 * Models where the APIs of the library and of XState accept and return names of nodes and roles, which TypeScript sees
 * as ordinary strings.
 */

import ts from 'typescript'
import { propertyKinds } from '../../../../../protocols/model/properties.js'
import { toolsWith } from '../../../../common/report/tools.js'
import { calledName, plainName, valueNode } from '../../syntax.js'
import type { Follower } from '../reading/follow.js'
import { Flow } from './flow.js'
import { Shape } from './shape.js'

/** Functions whose arguments are options. */
const takesOptions = ['protocol', 'scenario', ...toolsWith('namesRoles')]
/** Options whose keys are roles or nodes. */
const byRole = /^(?:nodes|inputs|capacity|program)$/
/** Options whose values are roles or nodes. */
const ofTargets = /^(?:from|to|node|nodes|parent|calls|absent|at|crash|restart|join|leave|partition|seen|symmetry)$/
/** Options whose keys are names that the user chooses, not roles or nodes. */
const ofOwnNames = /^(?:machine|context|state|expect|env|delays|properties)$/
/** Generic types whose first type argument lists the roles. */
const typesOfRoles = /^(?:Protocol|Definition|SimulationOptions|Script|Targets|Faults|Network|Membership|Chaos)$/
const makesMachine = /^(?:createMachine|createStateConfig|createAction|provide)$/
/** Further functions whose callbacks get the arguments of an action. */
const takesArguments =
  /^(?:boot|retire|enqueueActions|and|or|not|sendTo|sendParent|forwardTo|emit|log|cancel|spawnChild|stopChild|invoke|respond|randomDelay|adjustClock)$/
const commands = /^(?:crash|restart|join|leave|partition|cut|slow|clockJump|input|any)$/

/** Tells the contexts of machines apart. */
export interface Contexts {
  /** The context of the machine that some code is a part of. */
  around(code: ts.Node): Shape
  /** The contexts of the roles that some code, such as a property, refers to. */
  ofRoles(code: ts.Node): (role: string) => Shape
}

export class LibraryFlow {
  readonly flow: Flow
  /** The data-flow class of all values that name a node. */
  readonly node = new Shape()
  /** The data-flow class of all values that name either a role or a node. */
  readonly target = new Shape()
  readonly #follower: Follower
  /**
   * All machines share one data-flow class each for contexts, messages and inputs, so that a key means the same in
   * machines and properties. {@link Contexts} overrides that for contexts.
   */
  readonly #context = new Shape()
  readonly #message = new Shape({ from: this.node })
  readonly #input: Shape
  readonly #roles: readonly string[]
  readonly #contexts: Contexts
  readonly #walked = new Set<ts.Node>()

  constructor(nodes: readonly ts.Node[], follower: Follower, roles: readonly string[], contexts?: Contexts) {
    const { node, target } = this
    const byRoles = (value: Shape) => new Shape(Object.fromEntries(roles.map((role) => [role, value])), target)
    this.#follower = follower
    this.flow = new Flow(follower)
    this.#input = new Shape({ id: node, peers: node, nodes: byRoles(node) })
    this.#roles = roles
    this.#contexts = contexts ?? { around: () => this.#context, ofRoles: () => () => this.#context }
    for (const each of nodes) {
      this.flow.read(each)
      if (ts.isCallExpression(each)) this.#readCall(each)
      else if (ts.isTypeReferenceNode(each)) this.#readType(each)
    }
    this.flow.finish()
  }

  /** True for contexts, messages and inputs, whose keys are the user's own. */
  isData(shape: Shape): boolean {
    return [this.#context, this.#message, this.#input].some((each) => each.is(shape))
  }

  /** The data-flow class of the global state that a property or an option receives. */
  #viewAt(code: ts.Node): Shape {
    const { node, target } = this
    const contextOf = this.#contexts.ofRoles(code)
    const view = new Shape({ messages: new Shape({ from: node, to: node, message: this.#message }) }, target)
    for (const role of this.#roles)
      view.member(role).join(new Shape({ id: node, role: target, context: contextOf(role) }))
    return view
  }

  #readType(type: ts.TypeReferenceNode): void {
    const { typeName, typeArguments } = type
    if (!ts.isIdentifier(typeName) || this.#follower.sources.declarationOf(typeName)) return
    const [own, given] = [this.flow.of(type), typeArguments?.[0]]
    if (typeName.text === 'NodeId') own.join(this.node)
    else if (typeName.text === 'NodeInput') own.join(this.#input)
    else if (typeName.text === 'Message') own.join(this.#message, this.flow.of(given))
    else if (typeName.text === 'View') own.join(this.#viewAt(type))
    if (!given || (typeName.text !== 'View' && !typesOfRoles.test(typeName.text))) return
    const areNames = ts.isLiteralTypeNode(given) || ts.isUnionTypeNode(given)
    this.target.join(areNames ? this.flow.of(given) : this.flow.of(given).keys)
  }

  #readCall(call: ts.CallExpression): void {
    const value = { node: call }
    if (this.#follower.calledFunction(value)) return
    const { flow } = this
    const { expression, arguments: given } = call
    const imported = this.#follower.packageFunction(value)
    const isOurs = imported && /^(?:xstate|protocol-notebook)\b/.test(imported.module ?? 'xstate')
    const [name, text] = [imported?.name ?? calledName(call), expression.getText()]
    if (imported && !isOurs) return
    if (makesMachine.test(name) || (isOurs && name === 'setup'))
      this.#readMachine(given[0], this.#contexts.around(call), true)
    else if (isOurs ? takesOptions.includes(name) : name === 'with' && given.length === 1) {
      for (const each of given) this.#readOptions(each, true)
      for (const key of ['nodes', 'inputs', 'capacity']) this.target.join(flow.of(call).member(key).keys)
    } else if (isOurs || /^(?!Object\.)\w+\.(?:assign|raise)$/.test(text)) this.#readAction(name, call)
    else if (/^workload\.\w+$/.test(text)) for (const each of given) this.#readOptions(each, false)
    else if (/^(?:kinds\.)?forEach$/.test(text) && given.length === 2) this.target.join(flow.of(given[0]))
    else if (text === 'plot.states') this.target.join(flow.of(given[1]))
    else if (/\bsystem\.get$/.test(text)) this.node.join(flow.of(given[0]))
    else if (commands.test(name) && /\b(?:at|every|when|any)\(/.test(`${text}(`)) {
      for (const each of name === 'input' ? given.slice(0, 1) : given) {
        if (ts.isObjectLiteralExpression(each)) this.#readOptions(each, false)
        else this.#readTarget(each)
      }
    }
    if (Object.hasOwn(propertyKinds, name) || (name === 'within' && isOurs) || (name === 'when' && !imported)) {
      const view = this.#viewAt(call)
      const states = name === 'step' ? [view, view] : [view]
      for (const each of given) {
        flow.give(each, ...states)
        for (const [, option] of this.#entriesOf(each)) flow.give(option, ...states)
      }
    }
  }

  #readAction(name: string, call: ts.CallExpression): void {
    const { flow } = this
    const given = call.arguments
    const context = this.#contexts.around(call)
    const [first, second] = given
    if (name === 'anyNode') this.target.join(flow.of(first))
    if (/^(?:send|boot|retire)$/.test(name)) this.node.join(flow.of(first))
    if (/^(?:send|reply|broadcast|raise)$/.test(name)) this.#message.join(flow.of(name === 'send' ? second : first))
    else if (name === 'assign') context.join(flow.of(first))
    else if (!takesArguments.test(name)) return
    if (name === 'broadcast') this.target.join(flow.of(second).member('to'))
    for (const each of given) this.#readMachine(each, context, false)
  }

  /** All functions in the configuration of a machine get XState's arguments. */
  #readMachine(written: ts.Node | undefined, context: Shape, isRoot: boolean): void {
    const { flow } = this
    for (const each of written && ts.isArrayLiteralExpression(written) ? written.elements : [written])
      flow.give(each, new Shape({ context, event: this.#message, input: this.#input }))
    for (const [key, value] of this.#newEntriesOf(written)) {
      if (isRoot && key === 'context') context.join(flow.of(value))
      if (isRoot && key === 'types')
        flow.of(value).join(new Shape({ context, events: this.#message, input: this.#input }))
      else this.#readMachine(value, context, false)
    }
  }

  #readOptions(written: ts.Node, isRoot: boolean, role = ''): void {
    const { flow } = this
    for (const [key, value] of this.#newEntriesOf(written)) {
      const entries = this.#entriesOf(value)
      const followed = this.#follower.follow({ node: value })
      // In a sweep, the function `at` returns the options of each run.
      if (key === 'at' && ts.isFunctionLike(followed.node))
        for (const { node } of this.#follower.results(followed)) this.#readOptions(node, false)
      else if (isRoot && byRole.test(key)) {
        this.target.join(flow.of(value).keys)
        for (const [name, each] of entries) this.#readOptions(each, false, name)
      } else if (key === 'options') this.#readOptions(value, true)
      else if (key === 'places' || (key === 'nodes' && entries.length > 0))
        for (const [, each] of entries) this.#readTarget(each)
      else if (key === 'event') this.#message.join(flow.of(value))
      else if (key === 'when') {
        const node = new Shape({ id: this.node, role: this.target, context: this.#contexts.ofRoles(value)(role) })
        flow.give(value, this.#viewAt(value), new Shape({ node, event: this.#message }))
      } else if (key === 'input') {
        flow.give(value, this.node, this.node, this.#input.member('nodes'))
        this.#input.join(flow.of(value))
      } else if (ofOwnNames.test(key)) continue
      else if (entries.length > 0) this.#readOptions(value, false)
      else if (key === 'calls') this.node.join(flow.of(value))
      else if (ofTargets.test(key)) this.#readTarget(value)
      else if (key !== 'except' && key !== 'scenario') flow.give(value, this.#viewAt(value))
    }
  }

  /** Reads an option that selects nodes, either by name or with a function of the global state. */
  #readTarget(value: ts.Node): void {
    const { node } = this.#follower.follow({ node: value })
    if (ts.isFunctionLike(node)) this.flow.give(node, this.#viewAt(value))
    else this.target.join(this.flow.of(value))
  }

  /** Like `#entriesOf`, but skips entries that were already visited, because definitions may be circular. */
  #newEntriesOf(written: ts.Node | undefined): (readonly [string, ts.Node])[] {
    return this.#entriesOf(written).filter(([, value]) => !this.#walked.has(value) && this.#walked.add(value))
  }

  /** Entries of every object that an expression may evaluate to, including objects in arrays. */
  #entriesOf(written: ts.Node | undefined, around: readonly ts.Node[] = []): (readonly [string, ts.Node])[] {
    const values = written ? this.#follower.alternatives({ node: written }) : []
    return values.flatMap(({ node }) => {
      const inner = (part: ts.Node) => (around.includes(node) ? [] : this.#entriesOf(part, [...around, node]))
      if (ts.isSpreadElement(node)) return inner(node.expression)
      if (ts.isArrayLiteralExpression(node)) return node.elements.flatMap(inner)
      if (!ts.isObjectLiteralExpression(node)) return []
      return node.properties.flatMap((each) =>
        ts.isSpreadAssignment(each) ? inner(each.expression) : [[plainName(each.name) ?? '', valueNode(each)] as const],
      )
    })
  }
}
