/** Runs an instrumented copy of a guard or an action, and collects its conditions and writes. */
import { once, remove } from 'es-toolkit'
import { getOrMake } from '../../../common/util/collections.js'
import type { JsonValue } from '../../../common/util/json.js'
import { toJson } from '../../../common/util/json.js'
import { type AnyFunction, referencesOf, syntaxOf } from '../../code/functions.js'
import { quotationOf } from '../../code/quotation.js'
import { type AnyNode, descendantsOf, memberOf, operandsOf } from '../../code/syntax.js'
import { toldValue } from '../explain/recording.js'
import { placeInFunction, type SourcePlace } from '../sourcePlaces.js'
import { type Callable, definitionIn, type FunctionSyntax, instrumenter, isUsers } from './instrumenter.js'
import { isOnlyCalled, type Result, Roles, type Write } from './roles.js'
import {
  codeOf,
  type Evaluation,
  originOf,
  ownStatementOf,
  pathTo,
  type Seen,
  type Statement,
  statementsOf,
} from './statements.js'

export type { Result }

/** Finding a place is slow, so it is done only for what is shown. */
export type LazyPlace = () => SourcePlace | undefined

/** A test, as it was evaluated. */
export interface Condition {
  readonly value: boolean
  /** Does the function return at once because of it, and with nothing? */
  readonly endsEarly: boolean
  /** Is its result kept or sent, instead of choosing a branch? */
  readonly isValue: boolean
  /** Empty if only constants decide. */
  readonly statements: readonly Statement[]
  readonly place: LazyPlace
}

/** An expression that may give a part of the context its value. */
export interface Written {
  readonly text: string
  /** Does the text say no more than the value? */
  readonly isConstant: boolean
  readonly value: JsonValue
  /**
   * The keys that lead to that part. A computed key of an object literal is empty. Those of a message begin with
   * `(message)`, and that of a variable with `(local)`.
   */
  readonly keys: readonly string[]
  /** `false` for a member of an object literal, which may go elsewhere. */
  readonly isCertain: boolean
  readonly place: LazyPlace
}

/** A comparison, or another operand of a test, wherever a step has evaluated it. */
export interface Operand extends Statement {
  readonly value: boolean
  readonly place: LazyPlace
  /** The name of its guard, if the machine gives it one. */
  readonly name?: string | undefined
}

export interface Reports {
  readonly conditions: Condition[]
  /** With those in helpers and callbacks. Each is there once with each value, from the last such round. */
  readonly operands: Operand[]
  readonly writes: Written[]
}

const isObject = (value: unknown): boolean => typeof value === 'object' && value !== null

/** No more of a list or a set is shown, and a loop may report it in each round. */
const headOf = (value: unknown): unknown =>
  Array.isArray(value) ? value.slice(0, 30) : value instanceof Set ? new Set(value.values().take(30)) : value

/** Finding the paths of a statement or a write takes as long as the context is large, so a long loop is cut short. */
const maxRounds = 100

/** The source of one function. */
class Source {
  readonly #outer: ReadonlySet<unknown>
  readonly #quotes = new Map<AnyNode, string | undefined>()
  readonly #places = new Map<AnyNode, LazyPlace>()
  readonly #roles = new Map<string, Roles>()

  constructor(
    readonly code: AnyFunction,
    readonly root: FunctionSyntax,
  ) {
    this.#outer = new Set(referencesOf(code).map(({ node }) => node))
  }

  rolesFor = (result: Result): Roles =>
    getOrMake(this.#roles, JSON.stringify([result]), () => new Roles(this.root, result))

  placeOf = (node: AnyNode): LazyPlace =>
    getOrMake(this.#places, node, () => once(() => placeInFunction(this.code, node)))

  quote = (node: AnyNode): string | undefined => getOrMake(this.#quotes, node, () => quotationOf(this.code, node)?.text)

  definitionOf = (node: AnyNode): AnyNode | undefined => definitionIn(this.root, node)

  varies = (node: AnyNode): boolean =>
    node.type === 'Identifier'
      ? !this.#outer.has(node) && node.name !== 'undefined'
      : (node.type === 'CallExpression' && node.arguments.length === 0) || operandsOf(node).some(this.varies)
}

/** One call of a function, or of a function that is written inside it. */
class Frame implements Evaluation {
  readonly values = new Map<AnyNode, Seen>()
  /** What has decided the helper that returned last. */
  opened: readonly Statement[] | undefined

  /** @param outer the call that has created this function */
  constructor(
    readonly source: Source,
    readonly roles: Roles,
    readonly given: Evaluation['given'],
    readonly reports: Reports,
    readonly outer?: Frame,
  ) {}

  seen = (node: AnyNode): Seen | undefined => this.values.get(node) ?? this.outer?.seen(node)
  quote = (node: AnyNode) => this.source.quote(node)
  varies = (node: AnyNode) => this.source.varies(node)
  definitionOf = (node: AnyNode) => this.source.definitionOf(node)
}

export class Copies {
  readonly #sources = new Map<AnyFunction, Source>()
  /** How often an expression has been reported since a guard or an action was called. */
  readonly #rounds = new Map<AnyNode, number>()
  /** The functions that copies have created. They report by themselves. */
  readonly #literals = new WeakSet<AnyFunction>()
  #frame!: Frame

  readonly #copyOf = instrumenter({
    opens: isOnlyCalled,
    begin: (node) => {
      const { values } = this.#frame
      if (values.has(node)) for (const part of descendantsOf(node)) values.delete(part)
    },
    value: (node, value) => this.#report(node, value),
    literal: (node, created) => this.#literal(node, created),
    helper: (call, helper, isCallback): Callable | undefined => {
      // `enqueue` is a new function in each step, and it is slow to ask who has made one.
      if (!isCallback && this.#frame.varies(call.callee)) return undefined
      if (this.#literals.has(helper) || !isUsers(helper) || !this.#copyOf(helper)) return undefined
      const decides = isCallback ? undefined : this.#frame.roles.calls.get(call)
      return (...args) => this.#help(helper, decides, args)
    },
  })

  /** Calls a guard or an action, and adds what it reports. One without source is only called. */
  run(original: AnyFunction, result: Result, args: readonly unknown[], reports: Reports): unknown {
    this.#rounds.clear()
    return this.#call(original, result, args, reports, Object(args[0]))
  }

  #call(code: AnyFunction, result: Result, args: readonly unknown[], reports: Reports, given: Evaluation['given']) {
    const copy = this.#copyOf(code)
    if (!copy) return code(...(args as never))
    const source = getOrMake(this.#sources, code, () => new Source(code, syntaxOf(code) as FunctionSyntax))
    return this.#inFrame(new Frame(source, source.rolesFor(result), given, reports), () => copy(...args))
  }

  #inFrame(frame: Frame, run: () => unknown): unknown {
    const before = this.#frame
    this.#frame = frame
    try {
      return run()
    } finally {
      this.#frame = before
    }
  }

  #literal(node: FunctionSyntax, created: Callable): Callable {
    const outer = this.#frame
    const reporting: Callable = (...args) => {
      // An earlier action may have replaced the context by the time that an enqueued `assign` runs.
      const given = outer.roles.assigners.has(node) ? Object(args[0]) : outer.given
      const frame = new Frame(outer.source, outer.roles, given, outer.reports, outer)
      const result = this.#inFrame(frame, () => created(...args))
      for (const part of descendantsOf(node)) {
        if (frame.values.has(part)) outer.values.set(part, frame.values.get(part)!)
      }
      return result
    }
    this.#literals.add(reporting)
    return reporting
  }

  /**
   * A call with simple arguments says more than the code of its helper does: `between(id, node, from)`.
   * @param decides whether the result is a test; `undefined` if it is only a part of an expression
   */
  #help(helper: AnyFunction, decides: boolean | undefined, args: readonly unknown[]): unknown {
    const frame = this.#frame
    const { given, reports } = frame
    if (decides === false && args.some(isObject)) return this.#call(helper, undefined, args, reports, given)
    const inner: Reports = { conditions: [], operands: reports.operands, writes: [] }
    const result = this.#call(helper, decides ? 'test' : undefined, args, inner, given)
    reports.writes.push(...inner.writes.filter(({ isCertain, keys }) => isCertain || keys[0] === '(message)'))
    const statements = inner.conditions.flatMap((each) => each.statements)
    const isGiven = (arg: unknown) => arg === given || arg === given.context || arg === given.event
    if (decides && args.some(isGiven) && statements.length > 0) frame.opened = statements
    return result
  }

  #report(node: AnyNode, value: unknown): void {
    const frame = this.#frame
    const { source, roles, given, reports, opened } = frame
    const mayChange = isObject(value) && value !== given.context && value !== given.event && source.varies(node)
    frame.values.set(node, { value, opened, text: mayChange ? toldValue(headOf(value)) : undefined })
    frame.opened = undefined
    const [endsAt, write] = [roles.tests.get(node), roles.writes.get(node)]
    if (!endsAt && !write && !roles.operands.has(node)) return
    const round = (this.#rounds.get(node) ?? 0) + 1
    this.#rounds.set(node, round)
    const place = source.placeOf(node)
    const isAlike = (earlier: Condition | Operand) => earlier.place === place && earlier.value === Boolean(value)
    if (roles.operands.has(node) && (round < maxRounds || !reports.operands.some(isAlike))) {
      const statement = ownStatementOf(node, frame)
      remove(reports.operands, isAlike)
      if (statement) reports.operands.push({ ...statement, value: Boolean(value), place })
    }
    if (endsAt) {
      // Of a test in a loop, the last round with each result is kept.
      remove(reports.conditions, isAlike)
      reports.conditions.push({
        value: Boolean(value),
        endsEarly: endsAt.includes(Boolean(value)),
        isValue: roles.values.has(node),
        statements: statementsOf(node, frame),
        place,
      })
    }
    const written = write && round < maxRounds && writtenBy(node, write, frame)
    if (written) reports.writes.push(written)
  }
}

function writtenBy(node: AnyNode, write: Write, frame: Frame): Written | undefined {
  const { target, keys, isCertain = false, isMessage, isOfWhole } = write
  const origin = originOf(node, frame)
  const text = codeOf(origin, frame)
  if (!text) return undefined
  const { value } = frame.seen(node)!
  const told = { text, isConstant: !frame.varies(origin), place: frame.source.placeOf(origin) }
  const object = target && frame.seen(target.object)?.value
  const path = target && pathTo(frame.given.context, object)?.map(({ key }) => key)
  if (!path) {
    const whole = isMessage ? ['(message)', ...keys] : keys
    return keys.length > 0 ? { ...told, keys: whole, isCertain, value: toJson(value) } : undefined
  }
  if (isOfWhole) return { ...told, keys: path, isCertain: true, value: toJson(object) }
  const key = String(target!.computed ? frame.seen(target!.property)?.value : memberOf(target!))
  const after = node.type === 'UpdateExpression' ? Object(object)[key] : value
  return { ...told, keys: [...path, key, ...keys], isCertain: true, value: toJson(after) }
}
