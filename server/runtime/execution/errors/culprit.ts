/**
 * Finds the code that an error is about, if its stack cannot. A machine is mostly data, so a mistake such as
 * `send('nobody', …)` fails long after its line has run, and the stack leads only to the call of `protocol`.
 */
import ts from 'typescript'
import type { ErrorSubject } from '../../../../protocols/model/errorSubject.js'
import type { CellError } from '../../../common/report/output.js'
import type { LinkedCell } from '../../language/cells.js'
import { calledName, nodeAt, nodesIn, propertyNamed } from '../../language/syntax.js'

export const subjectIn = ({ subject = {} }: CellError): ErrorSubject => subject

/**
 * @param call the call at the top of the error's stack
 * @returns `undefined` unless exactly one piece of code fits the error
 */
export function culpritOf(
  error: CellError,
  call: ts.CallExpression,
  cells: readonly LinkedCell[],
): ts.Node | undefined {
  const { message, cure } = error
  const subject = subjectIn(error)
  if (subject.option) return optionAt(call.arguments.at(-1), keysOf(subject.option))
  const name = calledName(call)
  if (name === 'createMachine') return culpritInDefinition(nodesIn(call), message)
  if (name !== 'protocol' && name !== 'with') return undefined
  const code = codeOf(call, cells)
  if (subject.property !== undefined) return only(entriesIn(code, subject.property))
  const machine = entriesIn(code, subject.role)
    .flatMap((entry) => entriesIn(nodesIn(entry), 'machine'))
    .at(0)
  const action = cure && 'action' in cure ? String(cure.action) : undefined
  return machine && culpritInMachine(codeOf(machine, cells), { name: action, ...subject })
}

const keysOf = (path: string): string[] => path.match(/[\w$]+/g) ?? []

/** The unknown target, or the `states` without an `initial`, for which XState refuses a machine. It says that only in words. */
function culpritInDefinition(code: readonly ts.Node[], message: string): ts.Node | undefined {
  const firstChild = /^No initial state specified.* initial: "(.*?)"/.exec(message)?.[1]
  const states = entriesIn(code, firstChild)
    .map(({ parent }) => parent.parent)
    .filter((entry) => keyOf(entry) === 'states' && !propertyNamed(entry.parent, 'initial'))
  return only(states) ?? only(stringsIn(code, /Child state (?:node )?'(.*?)'/.exec(message)?.[1]))
}

/** The code that the fault names, or else the transition during which it happened. */
function culpritInMachine(code: readonly ts.Node[], subject: ErrorSubject): ts.Node | undefined {
  const { state, trigger, call, name, value = '' } = subject
  const [root, key] = keysOf(value)
  const transitionIn = (nodes: readonly ts.Node[]) =>
    only(entriesIn(nodes, trigger).filter(({ parent }) => /^(on|after)$/.test(keyOf(parent.parent) ?? '')))
  const transition = transitionIn(entriesIn(code, state).flatMap(nodesIn)) ?? transitionIn(code)
  const isCulprit = (each: ts.CallExpression) =>
    calledName(each) === call && (!name || stringsIn(each.arguments, name).length > 0)
  const namedIn = (nodes: readonly ts.Node[]) =>
    only(nodes.filter(ts.isCallExpression).filter(isCulprit)) ??
    only(stringsIn(nodes, name)) ??
    only(entriesIn(nodes, root === 'context' ? key : undefined))
  // A computed name is nowhere in the code. The call is then in the transition, or in a state that it enters.
  const computedIn = (nodes: readonly ts.Node[]) =>
    only(
      nodes
        .filter(ts.isCallExpression)
        .filter((each) => calledName(each) === call && !each.arguments.some(ts.isStringLiteralLike)),
    )
  const own = transition ? nodesIn(transition) : []
  const targets = own.filter(ts.isStringLiteralLike).flatMap(({ text }) => entriesIn(code, keysOf(text).at(-1)))
  const entered = entriesIn(targets.flatMap(nodesIn), 'entry').flatMap(nodesIn)
  return namedIn(own) ?? namedIn(code) ?? computedIn(own) ?? computedIn(entered) ?? computedIn(code) ?? transition
}

/** The innermost entry on a path, such as `faults.crash.max`, that the literal has. */
function optionAt(value: ts.Node | undefined, [key, ...rest]: readonly string[]): ts.Node | undefined {
  if (!value || key === undefined) return undefined
  // As in `workload.open({ ... })`.
  if (ts.isCallExpression(value)) return optionAt(value.arguments.at(-1), [key, ...rest])
  const entry = ts.isArrayLiteralExpression(value)
    ? value.elements[Number(key)]
    : only(entriesIn(ts.isObjectLiteralExpression(value) ? value.properties : [], key))
  return entry && (optionAt(ts.isPropertyAssignment(entry) ? entry.initializer : entry, rest) ?? entry)
}

/** All nodes of some code, and of the top-level declarations that it uses, the nearest first. */
function codeOf(start: ts.Node, cells: readonly LinkedCell[]): ts.Node[] {
  const code = new Set(nodesIn(start))
  for (const node of code) {
    if (!ts.isIdentifier(node)) continue
    const isKey =
      (ts.isPropertyAssignment(node.parent) || ts.isPropertyAccessExpression(node.parent)) && node.parent.name === node
    const own = cells.find(({ tree }) => tree === node.getSourceFile())
    const from = own?.uses.find(({ name }) => name === node.text)?.cell
    const cell = cells.find(({ id }) => id === from) ?? own
    const declared = cell?.declarations.find(({ name }) => name === node.text)
    if (isKey || !cell || !declared) continue
    const { parent } = nodeAt(cell.tree, declared.start)
    if (parent && !code.has(parent)) for (const each of nodesIn(parent)) code.add(each)
  }
  return [...code]
}

const keyOf = (node: ts.Node): string | undefined =>
  ts.isObjectLiteralElementLike(node) && node.name && 'text' in node.name ? node.name.text : undefined

export const entriesIn = (nodes: readonly ts.Node[], key: string | undefined): ts.Node[] =>
  nodes.filter((node) => key !== undefined && keyOf(node) === key)

const stringsIn = (nodes: readonly ts.Node[], text: string | undefined): ts.Node[] =>
  nodes.filter((node) => ts.isStringLiteralLike(node) && node.text === text && !ts.isLiteralTypeNode(node.parent))

const only = (nodes: readonly ts.Node[]): ts.Node | undefined => (nodes.length === 1 ? nodes[0] : undefined)
