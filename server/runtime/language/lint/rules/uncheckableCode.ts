/** Rules about code that the editor cannot follow, or whose steps and states a check cannot repeat or compare. */
import ts from 'typescript'
import { traitsOf } from '../../../../common/util/globals.js'
import type { MachineIndex } from '../../machines/machineIndex.js'
import type { Code } from '../../machines/reading/place.js'
import { lastName, nodesIn, operatorOf, plainName, unwrapped } from '../../syntax.js'
import { codeOf, codeOfAll, type Functions, isFunction, isWithin, placeIn, plainActionsOf } from '../functions.js'
import type { Finding, Rule } from '../rule.js'

const clock = 'Use `after`, or give the timing a `skew`, or the node a fixed time: `now: 1e12`.'
const chance = 'Use `choose` or `toss`, or declare its results on the role: `random: [0, 0.99]`.'
const chanceInDelay = 'Name the delay in `setup`: `delays: { name: randomDelay(() => uniform(150, 300)) }`.'

const instead: { readonly [name: string]: string } = {
  'Math.random': chance,
  'Date.now': clock,
  'crypto.getRandomValues': chance,
  setTimeout: 'Use `after`, or `raise` with a delay.',
  setInterval: 'Use `after` with a transition that enters the same state again.',
  setImmediate: 'Use `raise`.',
  queueMicrotask: 'Use `raise`.',
  fetch: 'Invoke a promise, or move it into a plain action of its own.',
  require: 'Import it at the top of a cell.',
}

/** For each impure function, a pattern that finds the protocol option which makes calling it acceptable. */
const meanings: { readonly [name: string]: RegExp } = {
  'Math.random': /\brandom\s*:/,
  'crypto.getRandomValues': /\brandom\s*:/,
  'Date.now': /\b(now|skew)\s*:/,
}

/** The code that a check may run. A file may also have machines that only the application uses. */
const checkedCodeIn = (index: MachineIndex): Code[] =>
  codeOfAll(
    index.machines.filter(
      ({ source, origin }) => !index.ownFiles.has(source) || index.protocolsWith(origin).length > 0,
    ),
  )

/** Random numbers, clocks, input and output, in code whose result may depend only on context and event. */
export const impureCode: Rule = {
  code: 'PN110',
  name: 'impure-code',
  severity: 'error',
  *find({ index, functions }) {
    yield* fetchesInHandlers(index)
    const calls = (names: RegExp) => index.reader.sources.files.some(({ text }) => names.test(text))
    // A simulation has its own time and random numbers.
    const isOnlySimulated = calls(/\b(simulate|sweep|play)\(/) && !calls(/\b(check|explore|doubt|frontier|cover)\(/)
    const hasMeaning = (called: string) =>
      (isOnlySimulated && called in meanings) ||
      index.protocols.some(({ node }) => meanings[called]?.test(node.getSourceFile().text))
    const plain = new Set(index.machines.flatMap(plainActionsOf).map(({ node }) => node))
    const implementations = index.machines.flatMap((machine) => machine.implementations)
    const delays = new Set(implementations.flatMap(({ kind, value }) => (kind === 'delay' ? value.node : [])))
    for (const code of checkedCodeIn(index)) {
      const nodes = functions.within(code.node)
      // A check runs neither a plain action that has effects, nor the body of a promise or a stream.
      const notRun = new Set(nodes.flatMap((node) => (plain.has(node) || isLogic(node) ? functions.within(node) : [])))
      for (const node of nodes) {
        if (!isWithin(code, node) || notRun.has(node)) continue
        const message = impurity(node, hasMeaning, () => delays.has(code.node) || isInDelayOption(node))
        if (message) yield { ...placeIn(code, node), message } satisfies Finding
      }
    }
  },
}

/** The check while typing finds the other refusals of handlers and services, but does not run code that uses the network. */
function* fetchesInHandlers({ reader }: MachineIndex): Iterable<Finding> {
  const { follower, sources } = reader
  const callsIn = (code: ts.Node) => nodesIn(code).filter(ts.isCallExpression)
  const made = sources.files
    .filter(({ text }) => /\b(fromAsync|service)\b/.test(text))
    .flatMap(callsIn)
    .filter((node) => /^(fromAsync|service)$/.test(follower.packageFunction({ node })?.name ?? ''))
  const calls = new Set(
    made.flatMap(({ arguments: [, node] }) => (node ? callsIn(follower.follow({ node }).node) : [])),
  )
  for (const { expression } of calls) {
    const called = follower.follow({ node: expression }).node
    if (isFunction(called)) for (const inner of callsIn(called)) calls.add(inner)
    if (!ts.isIdentifier(expression) || expression.text !== 'fetch') continue
    if (sources.meaningOf(expression).kind !== 'unknown') continue
    const message = 'A check cannot use `fetch`. Model that system with `service`, and pass its client to the handler.'
    yield { ...placeIn(reader.code(expression), expression), message }
  }
}

const isLogic = (node: ts.Node): boolean =>
  ts.isCallExpression(node) && /^from(Promise|Callback|(Event)?Observable)$/.test(node.expression.getText())

/** As in `raise(event, { delay })`. */
const isInDelayOption = (node: ts.Node): boolean =>
  ts.findAncestor(node, (each) => ts.isPropertyAssignment(each) && plainName(each.name) === 'delay') !== undefined

function impurity(
  node: ts.Node,
  hasMeaning: (called: string) => boolean,
  isInDelay: () => boolean,
): string | undefined {
  if (ts.isAwaitExpression(node))
    return 'A step of a machine cannot wait. Invoke a promise, or send a message and continue when the answer arrives.'
  const isNow = ts.isNewExpression(node) && node.expression.getText() === 'Date' && !node.arguments?.length
  const called = isNow ? 'Date.now' : ts.isCallExpression(node) ? node.expression.getText() : ''
  const source = called.includes('.') && traitsOf(called).conduct === 'reads the clock' ? 'Date.now' : called
  if (!Object.hasOwn(instead, source) || hasMeaning(source)) return undefined
  const advice = instead[source] === chance && isInDelay() ? chanceInDelay : instead[source]
  return `\`${isNow ? 'new Date()' : called}\` can return a different result each time, so a run cannot be reproduced. ${advice}`
}

/** An assignment of something that is new each time, and cannot be compared by its contents. */
export const notPlain: Rule = {
  code: 'PN111',
  name: 'context-not-plain',
  severity: 'error',
  *find({ index, functions }) {
    for (const code of checkedCodeIn(index)) {
      for (const call of functions.within(code.node)) {
        if (!ts.isCallExpression(call) || call.expression.getText() !== 'assign' || !call.arguments[0]) continue
        for (const node of assigned(call.arguments[0], functions).flatMap((value) => [...valuesIn(value)])) {
          const what = notPlainKind(node)
          if (what && isWithin(code, node))
            yield {
              ...placeIn(code, node),
              message: `This step makes ${what}, which cannot be compared with another one. Store plain data instead, or create it once, in the initial context.`,
            }
        }
      }
    }
  },
}

/** What the functions in the argument of `assign` return. */
function assigned(argument: ts.Node, functions: Functions): ts.Node[] {
  if (ts.isObjectLiteralExpression(argument))
    return argument.properties.filter(ts.isPropertyAssignment).flatMap((each) => assigned(each.initializer, functions))
  // `Functions.results` would descend into a returned function.
  if (ts.isArrowFunction(argument) && ts.isFunctionLike(argument.body)) return [argument.body]
  return ts.isFunctionLike(argument) ? functions.results(argument) : []
}

/** The values in an object or a list, at any depth. */
function* valuesIn(node: ts.Node): Iterable<ts.Node> {
  if (ts.isObjectLiteralExpression(node)) {
    for (const property of node.properties) {
      if (ts.isPropertyAssignment(property)) yield* valuesIn(property.initializer)
      else if (!ts.isShorthandPropertyAssignment(property) && !ts.isSpreadAssignment(property)) yield property
    }
  } else if (ts.isArrayLiteralExpression(node)) {
    for (const element of node.elements) yield* valuesIn(element)
  } else yield node
}

const stateful = new Set(['WeakMap', 'WeakSet', 'WeakRef', 'Promise'])

function notPlainKind(node: ts.Node): string | undefined {
  if (ts.isFunctionLike(node)) return 'a new function'
  if (ts.isCallExpression(node) && node.expression.getText() === 'Symbol') return 'a new symbol'
  const name = ts.isNewExpression(node) ? node.expression.getText() : ''
  return stateful.has(name) ? `a new ${name}` : undefined
}

/** A child actor whose logic is created during a step. */
export const unexplorable: Rule = {
  code: 'PN118',
  name: 'actor-not-explorable',
  severity: 'error',
  *find({ index }) {
    for (const code of checkedCodeIn(index)) {
      for (const node of nodesIn(code.node).filter(ts.isCallExpression)) {
        if (!/(^|\.)spawn(Child)?$/.test(node.expression.getText())) continue
        const logic = node.arguments[0] && unwrapped(node.arguments[0])
        const makes =
          logic &&
          ts.isCallExpression(logic) &&
          /(createMachine|\.provide|fromTransition)$/.test(logic.expression.getText())
        if (!makes || (ts.findAncestor(node, isFunction)?.pos ?? -1) < code.node.pos) continue
        yield {
          ...placeIn(code, logic.expression),
          message:
            'Each step creates this logic again, so the checker cannot compare states. Create it once, name it in `setup({ actors })`, and pass its data as `input`.',
        }
      }
    }
  },
}

/** A part of a machine or a protocol that the editor cannot understand from its text. */
export const notFollowed: Rule = {
  code: 'PN130',
  name: 'not-followed',
  severity: 'hint',
  *find({ index }) {
    for (const { source, start, end, reason } of index.unfollowed) {
      const message = `The editor cannot analyse this code, because ${reason}. Completions and warnings that depend on it are missing. Checks are not affected.`
      yield { source, start, end, message }
    }
  },
}

/** Code that orders node names, in a machine whose nodes are declared symmetric. */
export const orderedNodes: Rule = {
  code: 'PN119',
  name: 'symmetric-but-ordered',
  severity: 'warning',
  *find({ index, functions }) {
    for (const { protocol, node: check } of index.checks) {
      const asked = /symmetry:\s*(true|\[[^\]]*\])/.exec(check.getText())?.[1]
      if (!asked || !protocol) continue
      const listed = [...asked.matchAll(/['"]([^'"]+)['"]/g)].map(([, role]) => role)
      for (const role of protocol.roles) {
        const isSymmetric = asked === 'true' || listed.includes(role.name.name)
        if (!role.machine || !isSymmetric || role.count === 1) continue
        for (const code of codeOf(role.machine)) {
          for (const node of functions.within(code.node)) {
            const how = isWithin(code, node) ? ordering(node) : undefined
            if (!how) continue
            const message = `${how}, but "${role.name.name}" is declared symmetric: with other names, its nodes would behave differently. Treat all peers alike, or leave the role out of \`symmetry\`.`
            yield { ...placeIn(code, node), message }
          }
        }
      }
    }
  },
}

const ids = /^(id|from|to|peer|peers|self|leader|candidate|owner|votedFor)$/

function ordering(node: ts.Node): string | undefined {
  if (ts.isBinaryExpression(node) && isComparison(node) && isId(node.left) && isId(node.right)) {
    return 'This compares the names of nodes by their order'
  }
  if (
    ts.isElementAccessExpression(node) &&
    ts.isNumericLiteral(node.argumentExpression) &&
    lastName(node.expression) === 'peers'
  ) {
    return 'This picks a peer by its position in the list'
  }
  if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression)) return undefined
  const { name, expression } = node.expression
  if (lastName(expression) !== 'peers') return undefined
  if (/^(sort|toSorted|indexOf|findIndex|at)$/.test(name.text)) return 'This depends on the order of the peers'
  return undefined
}

const isComparison = (node: ts.BinaryExpression): boolean => ['<', '>', '<=', '>='].includes(operatorOf(node))

const isId = (node: ts.Expression): boolean => ids.test(lastName(node) ?? '')
