import ts from 'typescript'
import { actionsOf } from '../../machines/messages.js'
import type { Code } from '../../machines/reading/place.js'
import { boundNames, calledName, contains, isLiteralFunction, nodesIn, returnsOf, unwrapped } from '../../syntax.js'
import { importing, wrapping } from '../../textChanges.js'
import { isFunction, isWithin, placeIn } from '../functions.js'
import type { Edit, Fix, Rule } from '../rule.js'
import { fixIn } from '../rule.js'

/** An action that a function creates but XState never runs, as in `() => assign(...)`. */
export const droppedAction: Rule = {
  code: 'PN132',
  name: 'dropped-action',
  severity: 'error',
  *find({ index }) {
    for (const machine of [...index.machines, ...index.parts]) {
      for (const action of actionsOf(machine)) {
        const update =
          action.kind === 'inline' &&
          isLiteralFunction(action.node) &&
          returnsOf(action.node).map(unwrapped).find(ts.isObjectLiteralExpression)
        if (update && update.properties.length > 0)
          yield {
            ...placeIn(action, update),
            ...fixIn(
              action,
              'Wrap the function in `assign(...)`',
              importing(action.node, 'assign', 'xstate'),
              wrapping(action.node, 'assign(', ')'),
            ),
            harm: 'possible',
            message:
              'XState ignores what an action returns. To change the context, wrap the function in `assign(...)`.',
          }
        const dropped = ('dropped' in action && action.dropped) || []
        for (const call of dropped) {
          const called = `\`${call.expression.getText()}(...)\``
          const isPlain = action.kind === 'inline'
          const fix = isPlain ? (unwrap(action, call) ?? enqueueAll(action, dropped)) : enqueue(action, call)
          const isDelayed = ts.findAncestor(
            call,
            (each) => ts.isCallExpression(each) && /^set(?:Timeout|Interval)$/.test(calledName(each)),
          )
          const advice = isDelayed
            ? 'To delay it, write `after: { 100: { actions: ... } }` in the state.'
            : isPlain
              ? 'Use it as the action itself, or inside of `enqueueActions`.'
              : 'Pass it to `enqueue`.'
          yield {
            ...placeIn(action, call.expression),
            message: `${called} does nothing here: it only returns an action, and XState ignores what a function returns. ${advice}`,
            ...(fix && isWithin(action, call) && { fix }),
          }
        }
      }
    }
  },
}

/** For each action creator, how many of its leading arguments may be functions of `{ context, event }`. */
const dynamic: { readonly [creator: string]: number | undefined } = {
  assign: 1,
  raise: 1,
  emit: 1,
  sendParent: 1,
  forwardTo: 1,
  cancel: 1,
  stopChild: 1,
  reply: 1,
  sendTo: 2,
  send: 2,
}

/** Turns `({ event }) => assign({ n: event.n })` into `assign(({ event }) => ({ n: event.n }))`. */
function unwrap(action: Code, call: ts.CallExpression): Fix | undefined {
  const { node } = action
  if (!isLiteralFunction(node) || soleExpressionOf(node.body) !== call) return undefined
  const creator = call.expression.getText()
  const parameters = node.parameters.map((each) => each.getText()).join(', ')
  const usesParameters = (argument: ts.Node) =>
    contains(argument, (inner) => ts.isIdentifier(inner) && node.parameters.some((each) => declares(each, inner.text)))
  const texts = call.arguments.map((argument, i) => {
    // An argument that contains a call must stay in a function, or it would run only once, when the machine is created.
    const isStatic = !usesParameters(argument) && (isFunction(argument) || !contains(argument, isEvaluated))
    if (isStatic) return argument.getText()
    if (i >= (dynamic[creator] ?? 0) || isFunction(argument) || hasFunctions(argument)) return undefined
    const text = argument.getText()
    return `(${usesParameters(argument) ? parameters : ''}) => ${text.startsWith('{') ? `(${text})` : text}`
  })
  if (texts.includes(undefined)) return undefined
  return {
    title: `Use \`${creator}(...)\` as the action`,
    edits: [{ ...placeIn(action, node), text: `${creator}(${texts.join(', ')})` }],
  }
}

function soleExpressionOf(body: ts.ConciseBody): ts.Expression | undefined {
  if (!ts.isBlock(body)) return unwrapped(body)
  const [statement, ...others] = body.statements
  // Give up if the body has comments around its statement, because the fix would delete them.
  if (!statement || others.length > 0 || /\/[/*]/.test(body.getText().replace(statement.getText(), '')))
    return undefined
  return ts.isExpressionStatement(statement) || ts.isReturnStatement(statement) ? statement.expression : undefined
}

const isEvaluated = (node: ts.Node): boolean => ts.isCallExpression(node) || ts.isNewExpression(node)

/** `assign` calls the functions in an object, but not those in an object that a function returns. */
const hasFunctions = (node: ts.Node): boolean =>
  ts.isObjectLiteralExpression(node) &&
  node.properties.some((each) => isFunction(ts.isPropertyAssignment(each) ? each.initializer : each))

const declares = ({ name }: ts.ParameterDeclaration, text: string): boolean =>
  boundNames(name).some((each) => each.text === text)

/** Quick fix that wraps a plain function in `enqueueActions`, and enqueues the actions that it discards. */
function enqueueAll(action: Code, calls: readonly ts.CallExpression[]): Fix | undefined {
  const { node } = action
  if (!isLiteralFunction(node)) return undefined
  const edits = enqueuing(action, node, calls)
  // Offer no fix if the function makes other calls: checks run `enqueueActions`, and the calls may have side effects.
  const isDropped = (inner: ts.Node) => calls.some((call) => inner.pos >= call.pos && inner.end <= call.end)
  const hasDropped = (inner: ts.Node) => calls.some((call) => call.pos >= inner.pos && call.end <= inner.end)
  const doesMore = nodesIn(node.body)
    .filter(ts.isExpressionStatement)
    .some((each) => !isDropped(each.expression) && !hasDropped(each) && !/^(console\.|assert)/.test(each.getText()))
  if (!edits || doesMore) return undefined
  const around = [at(action, node.getStart(), 'enqueueActions('), at(action, node.end, ')')]
  return { title: 'Wrap in `enqueueActions`', edits: merged([...importOf(action), around[0], ...edits, around[1]]) }
}

function enqueue(action: Code, call: ts.CallExpression): Fix | undefined {
  const collect = ts.isCallExpression(action.node) ? action.node.arguments[0] : undefined
  const edits = collect && isLiteralFunction(collect) && enqueuing(action, collect, [call])
  return edits ? { title: 'Pass it to `enqueue`', edits: merged(edits) } : undefined
}

/**
 * Edits that add `enqueue` to a function's parameters and pass each of `calls` to it; `undefined` if a call may run
 * after the function has returned.
 */
function enqueuing(
  action: Code,
  node: ts.ArrowFunction | ts.FunctionExpression,
  calls: readonly ts.CallExpression[],
): Edit[] | undefined {
  const isSynchronous = (inner: ts.Node): boolean =>
    inner === node ||
    ((!isFunction(inner) || isOfLoop(inner)) && !ts.isSourceFile(inner) && isSynchronous(inner.parent))
  if (node.modifiers?.length || !calls.every(isSynchronous)) return undefined
  const [first] = node.parameters
  if (first?.type) return undefined
  const edits: Edit[] = []
  let name = 'enqueue'
  if (!first) edits.push(at(action, node.parameters.pos, '{ enqueue }'))
  else if (ts.isIdentifier(first.name)) name = `${first.name.text}.enqueue`
  else if (!declares(first, name)) edits.push(at(action, first.getStart() + 1, ' enqueue,'))
  return [...edits, ...calls.flatMap((call) => [at(action, call.getStart(), `${name}(`), at(action, call.end, ')')])]
}

const isOfLoop = ({ parent }: ts.Node): boolean =>
  ts.isCallExpression(parent) && /\.(forEach|map)$/.test(parent.expression.getText())

const importOf = ({ node, source }: Code): Edit[] =>
  importing(node, 'enqueueActions', 'xstate').map((change) => ({ ...change, source }))

const at = ({ source }: Code, position: number, text: string): Edit => ({
  source,
  start: position,
  end: position,
  text,
})

/** Merges insertions at the same position, because their order would be undefined. */
function merged(insertions: readonly Edit[]): Edit[] {
  const byPlace = new Map<number, Edit>()
  for (const edit of insertions)
    byPlace.set(edit.start, { ...edit, text: (byPlace.get(edit.start)?.text ?? '') + edit.text })
  return [...byPlace.values()]
}
