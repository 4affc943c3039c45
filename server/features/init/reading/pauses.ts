/** Determines how long an actor takes if its code only waits for timers. */
import ts from 'typescript'
import { argumentOf, type Value } from '../../../runtime/language/machines/reading/follow.js'
import { childrenOf, liesIn, namesakesOf, returnsOf, unwrapped } from '../../../runtime/language/syntax.js'
import type { Pause } from '../draft.js'
import type { MachineAnalysis } from './analysis.js'
import type { Code } from './code.js'

const maxDepth = 8

/**
 * @param call the call of `fromPromise` or `fromCallback`
 * @param inputs the actor's input at each place where it starts
 * @returns `undefined` if the actor waits for no timer, or also for something else
 */
export function pauseOf(
  analysis: MachineAnalysis,
  call: Value,
  inputs: readonly (Value | undefined)[],
): Pause | undefined {
  const { code } = analysis
  const given = argumentOf(call, 0)
  const body = given && code.follower.follow(given)
  const kind = code.callee(call)
  if (!body || !ts.isFunctionLike(body.node)) return undefined
  const timers =
    kind === 'fromPromise' ? awaitedTimers(analysis, body) : kind === 'fromCallback' && sendingTimers(code, body)
  if (!timers || timers.length === 0) return undefined
  const sums = (inputs.length > 0 ? inputs : [undefined]).map((input) =>
    timers.reduce((sum, { delay }) => sum + (delay ? millisecondsOf(code, delay, input) : Number.NaN), 0),
  )
  const isConstant = Number.isInteger(sums[0]) && sums.every((sum) => sum === sums[0])
  return {
    ...(isConstant && { takes: sums[0] }),
    sendsOnce: timers[0].sendsOnce === true,
    hasRivals: kind === 'fromCallback' && timers.length > 1,
  }
}

interface Timer {
  /** `undefined` if the code may wait for it any number of times. */
  readonly delay: Value | undefined
  readonly sendsOnce?: boolean
}

function millisecondsOf(code: Code, delay: Value, input: Value | undefined): number {
  const [isOfInput, key] = /^input(?:\.(\w+))?$/.exec(code.follower.follow(delay).node.getText()) ?? []
  if (!isOfInput) return code.number(delay)
  const [computed = input] = input ? code.follower.results(code.follower.follow(input)) : []
  return code.number(key ? code.field(computed, key) : computed)
}

/** The timers for which a function waits, one after the other; `undefined` if it may wait for something else. */
function awaitedTimers({ code, checker }: MachineAnalysis, body: Value): Timer[] | undefined {
  const joined = (lists: readonly (Timer[] | undefined)[]) =>
    lists.every((list) => list !== undefined) ? lists.flat() : undefined

  function ofFunction(value: Value, depth: number): Timer[] | undefined {
    const { node } = value
    if (!ts.isFunctionLike(node) || depth > maxDepth) return undefined
    const results = returnsOf(node)
    const lists = [...awaitsIn(node), ...results].map((each) => {
      const timers = ofPromise({ ...value, node: each }, depth)
      const isSure = isUnconditional(each, node) && results.every((result) => result.end >= each.pos)
      return isSure ? timers : timers?.map(() => ({ delay: undefined }))
    })
    return joined(lists)
  }

  function ofPromise(value: Value, depth: number): Timer[] | undefined {
    const at = { ...value, node: unwrapped(value.node) }
    const { node } = at
    if (ts.isAwaitExpression(node)) return []
    if (ts.isNewExpression(node) && node.expression.getText() === 'Promise') return resolvingTimer(code, at)
    const called = code.follower.calledFunction(at)
    if (called) return ofFunction(called, depth + 1)
    const imported = code.follower.packageFunction(at)
    if (imported?.name === 'setTimeout' && imported.module?.endsWith('timers/promises'))
      return [{ delay: argumentOf(at, 0) }]
    const [method, next] = [code.follower.method(at), argumentOf(at, 0)]
    if (method?.name === 'then' && next)
      return joined([ofPromise(method.receiver, depth), ofFunction(code.follower.follow(next), depth + 1)])
    const type = checker.getTypeAtLocation(node)
    const mayBePromise = type.flags & ts.TypeFlags.Any || type.getNonNullableType().getProperty('then')
    return mayBePromise ? undefined : []
  }

  return ofFunction(body, 0)
}

/** The operands of the function's own `await`s. */
const awaitsIn = (node: ts.Node): ts.Node[] =>
  childrenOf(node).flatMap((child) => {
    if (ts.isFunctionLike(child)) return []
    const operand = ts.isAwaitExpression(child) || (ts.isForOfStatement(child) && child.awaitModifier)
    return [...(operand ? [child.expression] : []), ...awaitsIn(child)]
  })

/** True for code that runs exactly once in each call of the function. */
function isUnconditional(node: ts.Node, within: ts.Node): boolean {
  const isChoice = (each: ts.Node) =>
    ts.isFunctionLike(each) ||
    ts.isIterationStatement(each, false) ||
    ts.isIfStatement(each) ||
    ts.isSwitchStatement(each) ||
    ts.isCatchClause(each) ||
    ts.isConditionalExpression(each) ||
    (ts.isBinaryExpression(each) && /^(&&|\|\||\?\?)/.test(each.operatorToken.getText()))
  return ts.findAncestor(node.parent, isChoice) === within
}

/** The timer of `new Promise((resolve) => setTimeout(resolve, delay))`, if nothing else settles the promise. */
function resolvingTimer(code: Code, promise: Value): Timer[] | undefined {
  const executor = (promise.node as ts.NewExpression).arguments?.[0]
  if (!executor || !ts.isFunctionLike(executor)) return undefined
  const [timer, ...others] = timersIn(code, { ...promise, node: executor })
  if (!timer || others.length > 0 || code.callee(timer) !== 'setTimeout') return undefined
  const callback = argumentOf(timer, 0)?.node
  const uses = executor.parameters.flatMap(({ name }) => namesakesOf(name, executor))
  const isSure = isUnconditional(timer.node, executor) && uses.length > 0 && uses.every((use) => liesIn(use, callback))
  return [{ delay: isSure ? argumentOf(timer, 1) : undefined }]
}

/** The timers of a callback actor, if its events come from them alone. */
function sendingTimers(code: Code, body: Value): Timer[] | undefined {
  const timers = timersIn(code, body)
  const given = timers.map((timer) => argumentOf(timer, 0) ?? timer)
  const callbacks = given.map((each) => code.follower.follow(each).node)
  const sends = code.reached([body]).filter((each) => code.callee(each) === 'sendBack')
  const isLate = ({ node }: Value) => ts.findAncestor(node, (each) => callbacks.includes(each)) !== undefined
  if (sends.length === 0 || !sends.every(isLate)) return undefined
  const [timer] = timers
  const isSure =
    timers.length === 1 &&
    sends.length === 1 &&
    isUnconditional(timer.node, body.node) &&
    isUnconditional(sends[0].node, callbacks[0]) &&
    // Apart from its declaration, only the timer names the function.
    namesakesOf(given[0].node, body.node).length <= 1 &&
    !/\b(return|await|clearInterval)\b/.test(callbacks[0].getText()) &&
    !/\breceive\b/.test(body.node.getText())
  if (!isSure) return timers.map(() => ({ delay: undefined }))
  return [{ delay: argumentOf(timer, 1), sendsOnce: code.callee(timer) === 'setTimeout' }]
}

const timersIn = (code: Code, value: Value): Value[] =>
  code.reached([value]).filter((each) => /^set(Timeout|Interval)$/.test(code.callee(each) ?? ''))
