/** Says where a run parts from the same steps in an edited protocol. */
import type { Parting } from '../../report/exploring/exploring.js'
import { actsOn, messagesOf } from '../../report/trace/actions.js'
import { changesBetween } from '../../report/trace/changes.js'
import type { Change, NodeId, Trace, TraceStep } from '../../report/trace/trace.js'
import { listed } from '../../util/amounts.js'
import { itemText, nodeText } from '../values.js'
import { evidenceOf } from './notes/evidence.js'

/** Longer values are left to the comparison of the two runs. */
const maxValueChars = 40

/** One step of the two runs. */
interface Pair {
  readonly before: Trace
  readonly after: Trace
  readonly index: number
  readonly node: NodeId
}

interface Difference extends Pair {
  /** What the node does, without the word "now". */
  readonly verb: string
}

/**
 * @param same number of first steps that both runs have taken
 * @returns `undefined` if the runs do not part, as when only the property has changed
 */
export function partingOf(before: Trace, after: Trace, same: number): Parting | undefined {
  const pairs = after.steps.slice(0, same).flatMap(({ action }, index) => {
    const node = actsOn(action)
    return node ? { before, after, index, node } : []
  })
  const all = (verbOf: (pair: Pair) => string | undefined): Difference[] =>
    pairs.flatMap((pair) => {
      const verb = verbOf(pair)
      return verb ? { ...pair, verb } : []
    })
  const [[stepOutput], values] = [all(otherOutput), all(otherValue)]
  const cause = values.find(({ node, index }) => !stepOutput || (node === stepOutput.node && index < stepOutput.index))
  if (stepOutput) return partingAt(cause ? [cause, stepOutput] : [stepOutput])
  if (same < before.steps.length)
    return { text: `step ${same + 1} can no longer happen (${before.steps[same].text}).`, step: same + 1 }
  const last = cause ?? all(otherTimers)[0]
  return last && partingAt([last])
}

/** @param differences of one node */
function partingAt(differences: readonly Difference[]): Parting {
  const [{ node, verb, index }] = differences
  const last = differences.at(-1)!
  const { refusal } = last.after.steps[last.index]
  const clauses = differences.map((each) => `${each.verb} in step ${each.index + 1}`).join(', and ')
  const subject = verb.startsWith('no longer') ? node : `${node} now`
  return { text: `${subject} ${clauses}${refusal ? `, because ${refusal.text}` : ''}.`, step: index + 1 }
}

/** A search may show any of the sets, maps or objects that differ only in their order, so the order is no difference. */
export function unordered<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map(unordered) as T
  const byText = (one: unknown, other: unknown) => (JSON.stringify(one) < JSON.stringify(other) ? -1 : 1)
  const entries = Object.entries(value).map(([key, part]) => [
    key,
    key === '$set' || key === '$map' ? unordered(part).sort(byText) : unordered(part),
  ])
  return Object.fromEntries(entries.sort(([one], [other]) => byText(one, other)))
}

const code = (name: string): string => `\`${name}\``

const isRefused = ({ action, refusal }: TraceStep): boolean =>
  'handled' in action && (!action.handled || refusal !== undefined)

/** The node after the step, in the old run and in the new one. */
const statesOf = ({ before, after, index, node }: Pair) =>
  [before, after].map((trace) => evidenceOf(trace).states[index + 1][node])

/** What a node does differently: whether it handles its message, what it sends, and its new state. */
function otherOutput(pair: Pair): string | undefined {
  const { before, after, index, node } = pair
  const [was, is] = [before.steps[index], after.steps[index]]
  if (isRefused(is) && !isRefused(was)) {
    const { type } = messagesOf(after).get(Object(is.action).message)!
    return `${is.refusal && is.transitions.length === 0 ? 'refuses' : 'ignores'} ${code(type)}`
  }
  const [sentBefore, sentNow] = [was, is].map(({ sent }) => sent.map(({ type, to }) => `${code(type)} to ${to}`))
  const added = [...new Set(sentNow)].filter((each) => !sentBefore.includes(each))
  const gone = [...new Set(sentBefore)].filter((each) => !sentNow.includes(each))
  if (added.length > 0) return `sends ${listed(added)}`
  const [stateBefore, stateNow] = statesOf(pair).map(nodeText)
  const hasMoved = (step: TraceStep) => step.changes[node]?.some(({ path }) => path === 'value') ?? false
  if (stateBefore !== stateNow && (hasMoved(was) || hasMoved(is)))
    return `${hasMoved(is) ? 'enters' : 'stays in'} ${code(stateNow)} instead of ${code(stateBefore)}`
  if (gone.length > 0) return `no longer sends ${listed(gone)}`
  for (const [at, { type, event }] of is.sent.entries()) {
    const change =
      sentBefore[at] === sentNow[at] && changesBetween(unordered(was.sent[at].event), unordered(event)).find(isOfBoth)
    if (change) return `sends ${code(type)} with ${changeText(change)}`
  }
  return undefined
}

/** A value that the verdict depended on, and that is another one after the step. */
function otherValue(pair: Pair): string | undefined {
  const { before, after, index, node } = pair
  const [was, is] = statesOf(pair).map(({ context }) => Object(unordered(context)))
  const keys = before.matters?.[node] ?? Object.keys(was)
  const key = keys.find((each) => changesBetween(was[each], is[each]).length > 0)
  if (key === undefined) return undefined
  const isWritten = ({ changes }: TraceStep) => changes[node]?.some(({ path }) => path.startsWith(`context.${key}`))
  const isKept = after.steps[index].action.type === 'crash' && key in is
  if (isKept || (isWritten(before.steps[index]) && !isWritten(after.steps[index]))) return `keeps ${code(key)}`
  const change = changesBetween(was[key], is[key], key).find(isOfBoth)
  return change && `has ${changeText(change)}`
}

/** A fix of a stuck system often only adds a way out. */
function otherTimers(pair: Pair): string | undefined {
  const [was, is] = statesOf(pair).map(({ timers }) => timers)
  const added = is.filter((name) => !was.includes(name))
  return added.length > 0 ? `sets the timer ${listed(added.map(code))}` : undefined
}

/** A new field or key changes many steps, and says nothing about any of them. */
const isOfBoth = (change: Change): boolean => 'before' in change && 'after' in change

function changeText({ path, before, after }: Change): string {
  const [was, is] = [before, after].map((value) => itemText(value))
  const isShort = was.length + is.length <= maxValueChars
  return isShort ? `${code(path)} = ${is} instead of ${was}` : `another ${code(path)}`
}
