/**
 * The variables in which an author collects what a check sees, as in `seen.push(state)`. Their changes are kept. Any
 * doubt only makes a check take the changes back.
 */
import { getOrMake } from '../../../common/util/collections.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { calleeName } from '../../code/decisions.js'
import { isFunction, sourceOf } from '../../code/functions.js'
import { graphOfCheck } from '../../code/graph/graph.js'
import type { Origin } from '../../code/graph/summary.js'
import { sourceOfScript } from '../../code/inspector.js'
import { isModule, isObject } from '../../code/objects.js'
import { authorsCode, cellModules, cellScripts } from '../../code/scripts.js'
import { type AnyNode, descendantsOf, nameOf } from '../../code/syntax.js'
import { namedFunction, programOf } from '../../code/topLevel.js'

/** The texts of a Node program, by the id of their script. */
const texts = new Map<string, string>()

/**
 * Is it a variable of the notebook that no other code can send?
 * @param isOwn does a file of a Node program, given by its URL, take the place of the notebook?
 */
export function isTally({ variable, user }: Origin, isOwn: (url: string) => boolean): boolean {
  const { uses = [], maker, closure } = user ? graphOfCheck().at(user).code : {}
  const use = uses.find((each) => each.variable === variable)
  if (!user || !use?.scope || maker?.kind !== 'user' || isFunction(use.value)) return false
  const isInCell = cellScripts.has(maker.name)
  if (!isInCell && (cellScripts.size > 0 || !isOwn(maker.name))) return false
  const holder = use.node?.type === 'MemberExpression' && use.scope[nameOf(use.node.object)]
  if (isModule('', holder) && !cellModules.has(holder)) return false
  const script = closure?.script ?? ''
  const text = isInCell
    ? [...cellScripts].map((cell) => `{${authorsCode.get(cell)}\n}`).join('\n')
    : getOrMake(texts, script, () => sourceOfScript(script) ?? '')
  const name = `(?<![\\w$])${variable.replaceAll('$', '\\$')}(?![\\w$])`
  if (new RegExp(`\\bimport\\b[^'"]*${name}[^'"]*\\bfrom\\b`).test(text)) return false
  if (sentIn(text)?.has(variable) !== false) return false
  // What the code has got from a call, or has passed to one, may be held elsewhere.
  const declarations = text.slice(0, text.indexOf(sourceOf(user))).split(new RegExp(`${name}(?=\\s*=[^=>])`))
  const isFresh = /^\s*=\s*([[{\d'"`-]|new (Set|Map)\b|true|false|null|undefined|void 0)/.test(declarations.at(-1)!)
  const isPassed = new RegExp(`[(,{:]\\s*(exports\\.)?${name}\\s*[,)}]`).test(declarations.at(-1)!)
  return !isObject(use.value) || (isFresh && !isPassed)
}

let latest: { readonly text: string; readonly names: ReadonlySet<string> | undefined } | undefined

/** The names in code that runs by itself, or is a function that writes out. `undefined` if the text does not parse. */
function sentIn(text: string): ReadonlySet<string> | undefined {
  if (latest?.text !== text) latest = { text, names: unlessThrown(() => namesOfSenders(text)) }
  return latest.names
}

function namesOfSenders(text: string): Set<string> {
  const nodes = descendantsOf(programOf(text))
  const functions = nodes.flatMap(namedFunction)
  const writers = functions.flatMap(([, node]) => (descendantsOf(node).some(writesOut) ? node : []))
  const senders = new Set([...nodes.filter(runsByItself), ...writers])
  const names = new Set<string>()
  for (const sender of senders) {
    for (const node of descendantsOf(sender)) names.add(nameOf(node))
    for (const [name, node] of functions) if (names.has(name)) senders.add(node)
  }
  return names
}

const isCallOf = (node: AnyNode, names: RegExp): boolean =>
  node.type === 'CallExpression' && names.test(calleeName(node))

const writesOut = (node: AnyNode): boolean => isCallOf(node, /^(fetch|(write|append)(File)?(Sync)?)$/)

function runsByItself(node: AnyNode): boolean {
  const isLoop = node.type === 'WhileStatement' || (node.type === 'ForStatement' && !node.test) || Object(node).await
  if (isLoop) return descendantsOf(node).some((each) => each.type === 'AwaitExpression' || Object(each).await)
  return isCallOf(node, /^(set(Interval|Timeout|Immediate)|on|once|addEventListener)$/)
}
