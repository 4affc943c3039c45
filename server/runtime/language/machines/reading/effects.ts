/** Reads actions and guards: their names, and the arguments of action creators of XState and of the library. */
import ts from 'typescript'
import { containsName, nodesIn, operatorOf, plainName } from '../../syntax.js'
import type { Effect, Guard, Sending, SendKind, SentMessage, Target, Use } from '../machine.js'
import { argumentOf, type Frame, type Value } from './follow.js'
import type { Code, Name } from './place.js'
import { isNothing, type Reader } from './reader.js'

/** Indices of an action creator's arguments: receiver, message and options. */
const senders: {
  readonly [creator: string]: { readonly to?: number; readonly message?: number; readonly options?: number }
} = {
  send: { to: 0, message: 1 },
  reply: { message: 0 },
  broadcast: { message: 0 },
  sendTo: { to: 0, message: 1, options: 2 },
  sendParent: { message: 0, options: 1 },
  forwardTo: { to: 0 },
  raise: { message: 0, options: 1 },
  emit: { message: 0 },
}

const others = new Set([
  ...['cancel', 'log', 'stopChild', 'stop', 'spawnChild'],
  ...['invoke', 'respond', 'measure', 'sync', 'adjustClock'],
])

/** Effects of an action or of a list of actions. */
export function effectsOf(reader: Reader, value: Value | undefined): Effect[] {
  return reader
    .items(value, 'actions')
    .flatMap((item) => reader.follower.alternatives(item))
    .flatMap((item) => effectOf(reader, item) ?? [])
}

function effectOf(reader: Reader, at: Value): Effect | undefined {
  const { node } = at
  if (isNothing(node)) return undefined
  if (ts.isArrayLiteralExpression(node)) {
    const effects = effectsOf(reader, at)
    return { kind: 'enqueue', effects, checks: [], ...reader.code(node) }
  }
  const use = namedUse(reader, at, 'action')
  if (use) return { kind: 'named', use, ...reader.code(node) }
  const creator = creatorOf(reader, at)
  const made = creator && created(reader, creator, at)
  if (made) return made
  if (ts.isFunctionLike(node)) return { kind: 'inline', dropped: droppedIn(reader, at), ...reader.code(node) }
  reader.giveUp('actions', at)
  return { kind: 'unknown', ...reader.code(node) }
}

/** Calls of action creators inside a plain action whose results are discarded. */
function droppedIn(reader: Reader, { node: action, frame }: Value): ts.CallExpression[] {
  const found: ts.CallExpression[] = []
  const visit = (node: ts.Node): void => {
    const name = ts.isCallExpression(node) && isDropped(node, action) ? creatorOf(reader, { node, frame }) : undefined
    const module = reader.follower.packageFunction({ node, frame })?.module ?? 'xstate'
    const isCreator = name !== undefined && (Object.hasOwn(senders, name) || others.has(name) || moreCreators.has(name))
    if (isCreator && /^(xstate|protocol-notebook)\b/.test(module)) found.push(node as ts.CallExpression)
    else ts.forEachChild(node, visit)
  }
  if (ts.isFunctionLike(action)) ts.forEachChild(action, visit)
  return found
}

const moreCreators = new Set(['assign', 'enqueueActions', 'boot', 'retire'])

/** True if the value of an expression is discarded. That includes returning it from the action: XState ignores it. */
function isDropped(node: ts.Node, action: ts.Node): boolean {
  const { parent } = node
  if (ts.isExpressionStatement(parent) || ts.isVoidExpression(parent)) return true
  if (ts.isReturnStatement(parent) || (ts.isArrowFunction(parent) && parent.body === node)) {
    const owner = ts.findAncestor(parent, ts.isFunctionLike)!
    return (
      owner === action ||
      (ts.isCallExpression(owner.parent) && isCallbackOf(owner.parent) && isDropped(owner.parent, action))
    )
  }
  const passesOn =
    ts.isParenthesizedExpression(parent) ||
    ts.isAsExpression(parent) ||
    ts.isArrayLiteralExpression(parent) ||
    (ts.isConditionalExpression(parent) && parent.condition !== node) ||
    (ts.isBinaryExpression(parent) && parent.right === node && ['&&', '||', '??', ','].includes(operatorOf(parent)))
  return passesOn && isDropped(parent, action)
}

/** True for calls such as `forEach`, `map` and `then`, which discard or merely pass on their callback's results. */
const isCallbackOf = ({ expression }: ts.CallExpression): boolean =>
  /(\.(forEach|map|then|catch|finally)|^setTimeout)$/.test(expression.getText())

/** Name of the called action creator: `assign`, also as a method of a `setup(...)`. */
function creatorOf(reader: Reader, at: Value): string | undefined {
  const called = reader.follower.packageFunction(at)
  if (called) return called.name
  const method = reader.follower.method(at)
  return method && isSetup(reader, method.receiver) ? method.name : undefined
}

/** True for `setup(...)` and for `setup(...).extend(...)`. */
function isSetup(reader: Reader, value: Value): boolean {
  const { follower } = reader
  const at = follower.follow(value)
  if (follower.packageFunction(at)) return follower.packageFunction(at)?.name === 'setup'
  const method = follower.method(at)
  return method?.name === 'extend' && isSetup(reader, method.receiver)
}

/** Effect of an action that a creator makes; `undefined` if the creator is unknown. */
function created(reader: Reader, creator: string, call: Value): Effect | undefined {
  const code = reader.code(call.node)
  const first = argumentOf(call, 0)
  if (creator === 'assign')
    return { kind: 'assign', keys: first ? keysOf(reader, first) : [], uses: spawnsIn(reader, call), ...code }
  if (Object.hasOwn(senders, creator)) return sending(reader, creator as SendKind, call)
  if (creator === 'enqueueActions') return enqueued(reader, call.node, first && reader.follower.follow(first))
  if (!others.has(creator)) return undefined
  const use = creator === 'spawnChild' && first ? namedUse(reader, first, 'actor') : undefined
  return { kind: 'other', creator, uses: use ? [use] : [], ...code }
}

function sending(reader: Reader, how: SendKind, call: Value): Sending {
  const { to = -1, message = -1, options = -1 } = senders[how]
  const delay = reader.name(reader.follower.part(argumentOf(call, options), 'delay'))
  const forwarded = forwardedBy(reader, argumentOf(call, message))
  return {
    kind: 'send-message',
    how,
    ...reader.code(call.node),
    ...(forwarded ? { forwarded, messages: [], complete: false } : messagesOf(reader, argumentOf(call, message))),
    receiver: reader.name(argumentOf(call, to)),
    uses: delay?.form === 'string' ? [{ kind: 'delay', name: delay }] : [],
  }
}

/** Values that an expression may be, or that a function may return. */
const choicesOf = ({ follower }: Reader, value: Value): Value[] =>
  follower.alternatives(value).flatMap((each) => (ts.isFunctionLike(each.node) ? follower.results(each) : [each]))

/** Keys that an assignment may have. @param outer the literals that spread it, which end a recursion */
const keysOf = (reader: Reader, value: Value, outer: readonly ts.Node[] = []): (string | undefined)[] =>
  choicesOf(reader, value).flatMap(({ node, frame }) => {
    if (!ts.isObjectLiteralExpression(node) || outer.includes(node)) return [undefined]
    return node.properties.flatMap((each) =>
      ts.isSpreadAssignment(each)
        ? keysOf(reader, { node: each.expression, frame }, [...outer, node])
        : [plainName(each.name)],
    )
  })

/** The `event` of a message that always has its type: `event` itself, or `{ ...event, hops: 1 }`. */
function forwardedBy(reader: Reader, message: Value | undefined): Code | undefined {
  const [only, ...others] = message ? choicesOf(reader, message) : []
  if (!only || others.length > 0) return undefined
  const last = ts.isObjectLiteralExpression(only.node)
    ? only.node.properties.findLast(({ name }) => !name || plainName(name) === 'type')
    : undefined
  const node = last && ts.isSpreadAssignment(last) ? last.expression : only.node
  const declaration = reader.sources.declarationOf(node)
  return declaration?.kind === 'parameter' && declaration.path.join() === 'event' ? reader.code(node) : undefined
}

/** Messages that an expression may be, or that a function may return. */
export function messagesOf(reader: Reader, value: Value | undefined): Pick<Sending, 'messages' | 'complete'> {
  if (!value) return { messages: [], complete: false }
  const messages: SentMessage[] = []
  const choices = choicesOf(reader, value)
  let complete = choices.length > 0
  for (const choice of choices) {
    if (!ts.isObjectLiteralExpression(choice.node)) {
      // Half-typed code is not reported.
      if (!isNothing(choice.node)) reader.giveUp('message', choice)
      complete = false
      continue
    }
    const type = reader.follower.part(choice, 'type')
    const types = type ? reader.names(type, 'message') : { names: [], complete: false }
    if (!types.complete) complete = false
    const { fields, open } = writtenFields(reader, choice)
    for (const name of types.names) messages.push({ type: name, body: reader.code(choice.node), fields, open })
  }
  return { messages, complete }
}

function writtenFields(reader: Reader, value: Value): Pick<SentMessage, 'fields' | 'open'> {
  const fields: SentMessage['fields'][number][] = []
  let open = false
  if (!ts.isObjectLiteralExpression(value.node)) return { fields, open: true }
  for (const property of value.node.properties) {
    if (ts.isSpreadAssignment(property)) {
      const spread = reader.follower.follow({ node: property.expression, frame: value.frame })
      const inner = writtenFields(reader, spread)
      fields.push(...inner.fields)
      open ||= inner.open
      continue
    }
    const name = reader.key(property, value)
    if (!name) open = true
    else if (name.name !== 'type') fields.push(name)
  }
  return { fields, open }
}

/**
 * Effects that the function of `enqueueActions` enqueues, directly or through functions that it passes `enqueue` to.
 */
function enqueued(reader: Reader, code: ts.Node, of: Value | undefined): Effect {
  const effects: Effect[] = []
  const checks: Guard[] = []
  const seen = new Set<ts.Node>()
  const visitFunction = (value: Value): void => {
    if (seen.has(value.node)) return
    seen.add(value.node)
    for (const node of nodesIn(value.node).filter(ts.isCallExpression)) call(node, value.frame)
  }
  const call = (node: ts.CallExpression, frame: Frame | undefined): void => {
    const { expression } = node
    const [first] = node.arguments
    if (isPart(reader, expression, 'enqueue')) {
      if (first) effects.push(...effectsOf(reader, { node: first, frame }))
    } else if (ts.isPropertyAccessExpression(expression) && isPart(reader, expression.expression, 'enqueue')) {
      const made = created(reader, expression.name.text, { node, frame })
      if (made) effects.push(made)
    } else if (isPart(reader, expression, 'check')) {
      const guard = first && guardOf(reader, { node: first, frame })
      if (guard) checks.push(guard)
    } else if (node.arguments.some((argument) => !ts.isFunctionLike(argument) && containsName(argument, 'enqueue'))) {
      const called = reader.follower.calledFunction({ node, frame })
      if (called) visitFunction(called)
      else reader.giveUp('actions', { node, frame })
    }
  }
  if (of && ts.isFunctionLike(of.node)) visitFunction(of)
  else if (of && !isNothing(of.node)) reader.giveUp('actions', of)
  const dropped = of && of.node.getSourceFile() === code.getSourceFile() ? droppedIn(reader, of) : []
  return { kind: 'enqueue', effects, checks, dropped, ...reader.code(code) }
}

/** True if a syntax node refers to the member `part` of XState's argument object: `enqueue`, `check`, `spawn`, ... */
function isPart(reader: Reader, node: ts.Node, part: string): boolean {
  if (ts.isPropertyAccessExpression(node)) return node.name.text === part
  const declaration = reader.sources.declarationOf(node)
  return declaration?.kind === 'parameter' && (declaration.path.at(-1) ?? plainName(node)) === part
}

/** Actors that functions within an `assign` spawn by name: `spawn('worker')`. */
function spawnsIn(reader: Reader, { node: within, frame }: Value): Use[] {
  return nodesIn(within).flatMap((node): Use[] => {
    if (!ts.isCallExpression(node) || !isPart(reader, node.expression, 'spawn')) return []
    const name = reader.name(argumentOf({ node, frame }, 0))
    return name ? [{ kind: 'actor', name }] : []
  })
}

// Reads guards: names, combinations and functions.

/** Resolves the name of a state in a guard. */
export type FindTarget = (name: Name) => Target

export function guardOf(reader: Reader, value: Value, find?: FindTarget): Guard | undefined {
  const at = reader.follower.follow(value)
  if (isNothing(at.node)) return undefined
  const use = namedUse(reader, at, 'guard')
  if (use) return { kind: 'named', use, ...reader.code(value.node) }
  const creator = reader.follower.packageFunction(at)?.name
  const code = reader.code(at.node)
  if (creator === 'and' || creator === 'or' || creator === 'not') {
    const parts = reader.items(argumentOf(at, 0), 'guard')
    return { kind: creator, guards: parts.flatMap((part) => guardOf(reader, part, find) ?? []), ...code }
  }
  if (creator === 'stateIn') {
    const name = reader.name(argumentOf(at, 0))
    return { kind: 'stateIn', target: name && find?.(name), ...code }
  }
  if (ts.isFunctionLike(at.node)) return { kind: 'inline', constant: constantResult(reader, at), ...code }
  reader.giveUp('guard', at)
  return { kind: 'unknown', ...code }
}

/** Reads `'name'` or `{ type: 'name', params }`. */
export function namedUse(reader: Reader, value: Value, kind: Use['kind']): Use | undefined {
  const at = reader.follower.follow(value)
  const written = ts.isStringLiteralLike(at.node) ? at : reader.follower.part(at, kind === 'actor' ? 'src' : 'type')
  const name = reader.name(written)
  return name && { kind, name }
}

/** The boolean that a function always returns; `undefined` if there is none. */
function constantResult(reader: Reader, value: Value): boolean | undefined {
  const results = reader.follower.results(value).map(({ node }) => node.kind)
  if (results.length === 0) return undefined
  if (results.every((kind) => kind === ts.SyntaxKind.TrueKeyword)) return true
  return results.every((kind) => kind === ts.SyntaxKind.FalseKeyword) ? false : undefined
}

/** Names in a guard and in the guards that it combines. */
export function guardUses(guard: Guard | undefined): Use[] {
  if (!guard) return []
  if (guard.kind === 'named') return [guard.use]
  return 'guards' in guard ? guard.guards.flatMap(guardUses) : []
}
