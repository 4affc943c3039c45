/** Rules about changes in place, which XState does not notice, and from which it does not protect a message. */
import ts from 'typescript'
import type { Effect, Machine, StateNode, Transition } from '../../machines/machine.js'
import type { MachineIndex } from '../../machines/machineIndex.js'
import { doneBy, effectsOfState, transitionsOf } from '../../machines/messages.js'
import { isInside, lineageOf } from '../../machines/names/targets.js'
import {
  calledName,
  containsName,
  isLiteralFunction,
  liesIn,
  operatorOf,
  propertyNamed,
  unwrapped,
} from '../../syntax.js'
import { type Access, accessesOf, anyKey, contextKeyOf } from '../accesses.js'
import { codeOfGuard, isConditional, keysAsked, readsOf } from '../context.js'
import type { Finding, Fix, LintedNotebook, Rule } from '../rule.js'

/** An `always` that is written as a loop. XState repeats it only after an `assign`, an event or a change of state. */
export const alwaysRunsOnce: Rule = {
  code: 'PN144',
  name: 'always-runs-once',
  severity: 'warning',
  *find(notebook) {
    const { index, functions } = notebook
    for (const machine of index.machines) {
      for (const transition of transitionsOf(machine)) {
        const { trigger, guard, targets, from } = transition
        if (trigger.kind !== 'always' || !guard || targets.some(({ state }) => state !== from)) continue
        const actions = stepOf(transition)
        if (doneBy(machine, actions).some(mayBeNoticed)) continue
        const asked = keysAsked(functions, machine, guard)
        const changes = changesOf(index, machine, actions, asked)
        // After any other change, such as `context.busy = true`, the guard is probably false.
        const mayStayTrue = changes.every((each) => isOneStep(each) && !endsAtOnce(notebook, machine, transition, each))
        if (changes.length === 0 || !mayStayTrue) {
          yield* missedBy(notebook, machine, transition)
          continue
        }
        yield {
          ...index.reader.place(changes[0].node),
          message:
            'XState does not notice this change in place, so its `always` runs only once per event, even if the guard stays true. Use `assign`, or a `while` loop in the action.',
          ...(keepsUp(index, machine, transition, asked) && { harm: 'none' }),
          ...repeating(index, changes[0]),
        }
      }
    }
  },
}

/** The changes in place of an `always` for which another `always` waits. */
function* missedBy({ index, functions }: LintedNotebook, machine: Machine, always: Transition): Iterable<Finding> {
  const testsOf = ({ guard }: Transition, key: string | undefined) =>
    codeOfGuard(machine, guard!)
      .flatMap((code) => functions.within(code))
      .flatMap((node) => (ts.isPropertyAccessExpression(node) && node.name.text === key ? testAround(node) : []))
  const changes = accessesOf(index, machine, always.actions).filter(isChange)
  for (const other of transitionsOf(machine)) {
    if (other === always || other.trigger.kind !== 'always' || !other.guard) continue
    if (!isInside(other.from, always.from) && !isInside(always.from, other.from)) continue
    const tested = changes.filter((each) => testsOf(other, contextKeyOf(each)).length > 0)
    // A test that both guards share, such as `!context.decided`, disables both.
    const isShared = tested
      .map(contextKeyOf)
      .some((key) => testsOf(other, key).some((test) => testsOf(always, key).includes(test)))
    if (tested.length === 0 || isShared) continue
    yield {
      ...index.reader.place(tested[0].node),
      message: `XState does not notice this change in place, so the other \`always\` that reads \`${contextKeyOf(tested[0])}\` waits for the next event. Use \`assign\`.`,
    }
  }
}

/** The text of the condition that a value is part of, up to the next `&&` or `||`. */
function testAround(node: ts.Node): string {
  const { parent } = node
  const isJunction = ts.isBinaryExpression(parent) && ['&&', '||'].includes(operatorOf(parent))
  return isJunction || ts.isFunctionLike(parent) || !ts.isExpression(parent) ? node.getText() : testAround(parent)
}

const mayBeNoticed = (effect: Effect): boolean =>
  effect.kind === 'send-message'
    ? effect.how === 'raise'
    : effect.kind === 'other'
      ? /Child$/.test(effect.creator)
      : effect.kind !== 'inline'

const isChange = ({ kind }: Access): boolean => kind !== 'send' && kind !== 'read'

const changesOf = (index: MachineIndex, machine: Machine, actions: readonly Effect[], keys: readonly string[]) =>
  accessesOf(index, machine, actions).filter((each) => isChange(each) && keys.includes(contextKeyOf(each) ?? ''))

const isLoop = (node: ts.Node): boolean =>
  ts.isIterationStatement(node, false) || (ts.isCallExpression(node) && calledName(node) === 'forEach')

/** The loops around some code, within its action or function. */
function loopsAround({ parent }: ts.Node): ts.Node[] {
  if (!parent || (ts.isFunctionLike(parent) && !isLoop(parent.parent))) return []
  return [...(isLoop(parent) ? [parent] : []), ...loopsAround(parent)]
}

/** True for a change by one item or one increment, such as `context.queue.shift()`, that no loop repeats. */
function isOneStep({ kind, node, stack }: Access): boolean {
  if (kind === 'assign' || stack.some((each) => loopsAround(each).length > 0)) return false
  if (ts.isCallExpression(node)) {
    const [first, count] = node.arguments
    if (calledName(node) === 'splice') return count !== undefined && !containsName(count, 'length')
    if (calledName(node) === 'delete') return first !== undefined && !ts.isLiteralExpression(first)
    return /^(?:shift|pop|push|unshift)$/.test(calledName(node)) && !node.arguments.some(ts.isSpreadElement)
  }
  if (!ts.isBinaryExpression(node)) return true
  const [old, value] = [node.left.getText(), node.right.getText()]
  if (operatorOf(node) !== '=') return /^[+-]=$/.test(operatorOf(node)) && !value.includes(old)
  return value.startsWith(old) && /^(?:\s*[+-]\s*\d+|\.slice\(\d+\)|\.filter\(.*!==.*)$/s.test(value.slice(old.length))
}

/** True if one step makes the guard false, as `context.sent++` does with `context.sent === 0`. */
function endsAtOnce({ functions }: LintedNotebook, machine: Machine, { guard }: Transition, change: Access): boolean {
  const isAmount = (node: ts.Expression) =>
    ts.isPropertyAccessExpression(node) &&
    readsOf(functions, node).has(contextKeyOf(change)!) &&
    ['length', 'size', change.path.at(-1)].includes(node.name.text)
  const isAdded = ts.isCallExpression(change.node) && calledName(change.node) === 'push'
  return codeOfGuard(machine, guard!)
    .flatMap((code) => functions.within(code))
    .some((node) => {
      if (ts.isPrefixUnaryExpression(node))
        return isAmount(node.operand) || (isAdded && containsName(node.operand, contextKeyOf(change)!))
      if (!ts.isBinaryExpression(node) || !isAmount(node.left)) return false
      if (operatorOf(node) === '<') return node.right.getText() === '1'
      // A comparison with an item, such as `context.next === context.buffer[0].seq`, may well be true again.
      return (
        operatorOf(node).startsWith('==') &&
        /^(?:context\.[\w.]+|\w+)$/.test(node.right.getText()) &&
        isOutsideOfCallbacks(node)
      )
    })
}

const isOutsideOfCallbacks = (node: ts.Node): boolean =>
  !ts.isCallExpression(ts.findAncestor(node, ts.isFunctionLike)?.parent ?? node)

const isRemoval = ({ node }: Access): boolean =>
  ts.isCallExpression(node) && /^(?:shift|pop|splice|delete|clear)$/.test(calledName(node)) && node.arguments.length < 3

/** True if the work only ever arrives one item at a time, while the `always` is active. Then once may be enough. */
function keepsUp(index: MachineIndex, machine: Machine, always: Transition, keys: readonly string[]): boolean {
  const others = machine.states.flatMap((state) => {
    const actions = effectsOfState(state).filter((each) => !always.actions.includes(each))
    return changesOf(index, machine, actions, keys)
      .filter((change) => !isRemoval(change))
      .map((change) => ({ state, change }))
  })
  const isByOne = ({ node }: Access) =>
    ts.isCallExpression(node) ? node.arguments.length < 2 : !ts.isBinaryExpression(node) || /\b1$/.test(node.getText())
  return (
    others.length > 0 &&
    new Set(changesOf(index, machine, always.actions, keys).map(contextKeyOf)).size === 1 &&
    others.every(({ state, change }) => isInside(state, always.from) && isOneStep(change) && isByOne(change))
  )
}

/** Adds an empty `assign` after the change. If the change might not happen, that would repeat forever. */
function repeating({ reader }: MachineIndex, { stack }: Access): { fix?: Fix } {
  const owner = ts.findAncestor(stack[0], isLiteralFunction)
  if (!owner || !ts.isCallExpression(owner.parent) || calledName(owner.parent) !== 'enqueueActions') return {}
  const { body, parameters } = owner
  const pattern = parameters[0]?.name
  const statement = ts.findAncestor(stack[0], ({ parent }) => parent === body)
  if (!pattern || stack.some(isConditional) || (statement && ts.isReturnStatement(statement))) return {}
  const call = `${ts.isIdentifier(pattern) ? `${pattern.text}.` : ''}enqueue.assign({})`
  const replacing = (node: ts.Node, text: string) => ({ ...reader.place(node), text })
  const edits = []
  const first = ts.isIdentifier(pattern) || containsName(pattern, 'enqueue') ? undefined : pattern.elements[0]
  if (first) edits.push(replacing(first, `${first.getText()}, enqueue`))
  if (ts.isBlock(body) && statement) {
    const gap = /\r?\n[ \t]*$/.exec(statement.getFullText().slice(0, statement.getLeadingTriviaWidth()))?.[0]
    const text = statement.getText()
    edits.push(
      replacing(statement, text.endsWith(';') ? `${text}${gap ?? ' '}${call};` : `${text}${gap ?? '; '}${call}`),
    )
  } else edits.push(replacing(body, `{ ${unwrapped(body).getText()}; ${call} }`))
  return { fix: { title: `Add \`${call}\`, so that the transition repeats`, edits } }
}

/** An object that changes after it was put into a message, but before the message leaves. */
export const changedAfterSend: Rule = {
  code: 'PN145',
  name: 'changed-after-send',
  severity: 'warning',
  *find({ index }) {
    for (const machine of [...index.machines, ...index.parts]) {
      for (const actions of stepsOf(machine)) {
        if (!doneBy(machine, actions).some(({ kind }) => kind === 'send-message')) continue
        const accesses = accessesOf(index, machine, actions)
        yield* lateReadsIn(index, accesses)
        yield* lateChangesIn(index, accesses)
      }
    }
  },
}

/** The actions of each transition and of the start, with those of an unguarded `always` that follows. */
function stepsOf(machine: Machine): Effect[][] {
  const following = (state: StateNode | undefined) => {
    const always = state?.transitions.find(({ trigger }) => trigger.kind === 'always')
    return always && !always.guard ? stepOf(always) : []
  }
  return [
    ...machine.states.map((state) => [...state.entry, ...entriesBelow(state), ...following(state)]),
    ...transitionsOf(machine).flatMap((transition) => {
      const { from, targets } = transition
      // Any child may be the one that is left.
      const active =
        targets.length > 0 ? machine.states.filter((each) => each.exit.length > 0 && isInside(each, from)) : []
      return [...new Set([from, ...active])].map((state) => [
        ...stepOf(transition, state),
        ...following(targets[0]?.state),
      ])
    }),
  ]
}

/** The exit actions, the actions and the entry actions of a transition. */
function stepOf({ from, targets, reenter, actions }: Transition, active = from): readonly Effect[] {
  const target = targets[0]?.state
  if (!target) return actions
  const kept =
    isInside(target, from) && !reenter
      ? lineageOf(from)
      : lineageOf(from.parent).filter((each) => each !== target && isInside(target, each))
  const [left, entered] = [active, target].map((state) => lineageOf(state).filter((each) => !kept.includes(each)))
  return [
    ...left.flatMap(({ exit }) => exit),
    ...actions,
    ...entered.reverse().flatMap(({ entry }) => entry),
    ...entriesBelow(target),
  ]
}

const entriesBelow = ({ type, children, initial }: StateNode): Effect[] =>
  children
    .filter((child) => type === 'parallel' || child === initial?.state)
    .flatMap((child) => [...child.entry, ...entriesBelow(child)])

const startsWith = ({ path }: Access, { path: prefix }: Access): boolean =>
  prefix.length <= path.length && prefix.every((key, at) => key === path[at] || [key, path[at]].includes(anyKey))

/** True if a change alters the object that the other access refers to, and does not merely replace it. */
const alters = (change: Access, sent: Access): boolean =>
  startsWith(change, sent) &&
  // A property beside a spread overrides its key.
  !(sent.path.at(-1) === anyKey && propertyNamed(sent.node.parent.parent, String(change.path[sent.path.length - 1]))) &&
  (change.kind === 'method' || (change.kind === 'write' && change.path.length > sent.path.length))

const briefly = ({ node }: Access): string => node.getText().replace(/([(=] ?)[\s\S]{24,}?(\)?)$/, '$1...$2')

function* lateChangesIn({ reader }: MachineIndex, accesses: readonly Access[]): Iterable<Finding> {
  for (const [at, sent] of accesses.entries()) {
    if (sent.kind !== 'send') continue
    const replaces = (each: Access) => isChange(each) && startsWith(sent, each) && !alters(each, sent)
    const change = accesses.find((each, later) => {
      if (!alters(each, sent)) return false
      if (later < at) return shareLoop(sent, each) && !accesses.some(replaces)
      // A variable may still hold the object that was there before the send.
      const isDirect = [sent, each].every(({ node }) => /^context\b/.test(node.getText()))
      return mayFollow(sent, each) && !accesses.slice(isDirect ? at : 0, later).some(replaces)
    })
    if (!change) continue
    const { node } = sent
    const copy = `structuredClone(${node.getText()})`
    const text = ts.isShorthandPropertyAssignment(node.parent) ? `${node.getText()}: ${copy}` : copy
    yield {
      ...reader.place(node),
      message: `The message leaves at the end of the step, so it also gets the later change \`${briefly(change)}\`. Send a copy: \`${copy}\`.`,
      fix: { title: 'Send a copy', edits: [{ ...reader.place(node), text }] },
    }
  }
}

/** The function of an enqueued message runs after the statements below its `enqueue`, so not even a copy helps. */
function* lateReadsIn({ reader }: MachineIndex, accesses: readonly Access[]): Iterable<Finding> {
  for (const [at, read] of accesses.entries()) {
    if (read.kind !== 'read' || read.path.length !== 2) continue
    const change = accesses.slice(0, at).find((each) => {
      if (!isChange(each) || !startsWith(each, read)) return false
      const [enqueue, changing] = fork(read, each)
      const isEnqueued = read.stack.slice(0, -1).includes(enqueue)
      return isEnqueued && sharedCode(enqueue, changing) && enqueue.end <= changing.pos && mayFollow(read, each)
    })
    if (!change) continue
    yield {
      ...reader.place(read.node),
      message: `An enqueued action runs after its \`enqueueActions\` has ended, so this is read after \`${briefly(change)}\`. Make that change in a later action, with \`enqueue.assign\`.`,
    }
  }
}

/** The code of two accesses where their stacks part. */
function fork(one: Access, other: Access): [ts.Node, ts.Node] {
  const at = one.stack.findIndex((node, depth) => node !== other.stack[depth])
  return [one.stack[at] ?? one.node, other.stack[at] ?? other.node]
}

/** The innermost code around both nodes; `undefined` if they belong to different actions. */
function sharedCode(one: ts.Node, other: ts.Node): ts.Node | undefined {
  const ownerOf = (node: ts.Node) => ts.findAncestor(node, (each) => ts.isFunctionLike(each) && !isLoop(each.parent))
  return ownerOf(one) && ownerOf(one) === ownerOf(other)
    ? ts.findAncestor(one, (each) => liesIn(other, each))
    : undefined
}

/** False if the two are in different branches, or if a jump such as `return` leads past the second. */
function mayFollow(first: Access, second: Access): boolean {
  const [one, other] = fork(first, second).sort((a, b) => a.pos - b.pos)
  const shared = sharedCode(one, other)
  if (!shared) return true
  if (ts.isIfStatement(shared)) return liesIn(one, shared.expression)
  if (ts.isConditionalExpression(shared)) return liesIn(one, shared.condition)
  return !jumpsOutOf(one, shared)
}

/** True if the rest of `outer` is certainly skipped after `node` has run. */
function jumpsOutOf(node: ts.Node, outer: ts.Node): boolean {
  for (let at = node; at !== outer; at = at.parent) {
    const last = ts.isBlock(at) || ts.isCaseOrDefaultClause(at) ? (at.statements.at(-1) ?? at) : at
    const isReturn = ts.isReturnStatement(last) || ts.isThrowStatement(last)
    if (!isReturn && !ts.isBreakOrContinueStatement(last)) continue
    const left = ts.findAncestor(last, (each) =>
      isReturn ? ts.isFunctionLike(each) : isLoop(each) || (ts.isBreakStatement(last) && ts.isSwitchStatement(each)),
    )
    if (liesIn(outer, left)) return true
  }
  return false
}

/** True if the next round of a loop changes the very object that this round has sent. */
function shareLoop(sent: Access, change: Access): boolean {
  const [one, other] = fork(sent, change)
  const isFixed = (loop: ts.Node) =>
    sent.path.every((key) =>
      typeof key === 'string' ? !key.startsWith('[') : !liesIn(key, loop) && sharedCode(key, loop) !== undefined,
    )
  return loopsAround(one).some(
    (loop) => liesIn(other, loop) && isFixed(loop) && !isConditional(one) && !jumpsOutOf(one, loop),
  )
}
