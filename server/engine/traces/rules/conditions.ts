/**
 * Lists the code that a violation depends on: for the steps of its causal cone, the conditions that they have tested
 * and the expressions that they have written. Nothing here guesses which of them is the mistake.
 */
import { isDeepStrictEqual } from 'node:util'
import { actsOn } from '../../../common/report/trace/actions.js'
import { placesOf } from '../../../common/report/trace/changes.js'
import type { Trace, TraceCondition } from '../../../common/report/trace/trace.js'
import { shortened } from '../../../common/util/amounts.js'
import { getOrMake, sumOf } from '../../../common/util/collections.js'
import { evidenceOf, keyOfPath } from '../../../common/wording/trace/notes/evidence.js'
import { changesText, itemText } from '../../../common/wording/values.js'
import type { Operand, Written } from './reporting.js'
import type { ExaminedSteps } from './stepRules.js'

/** Approximate size of a screen, in lines and characters per line. */
const screen = { lines: 22, width: 100 }
/** What a step's line takes beside its conditions, and a condition beside its text. */
const overheadChars = { step: 35, condition: 12 }
const maxValueChars = 40

/** Code that several steps run with the same result is listed once, at the last of them. */
export function conditionsOf(trace: Trace, examined: ExaminedSteps): TraceCondition[] {
  const listed = new Map<unknown, Set<unknown>>()
  const isNew = (code: unknown, result?: unknown) => {
    const results = getOrMake(listed, code, () => new Set())
    return !results.has(result) && Boolean(results.add(result))
  }
  /** The keys that the property or a later condition reads, each with its node. */
  const read = new Set(Object.entries(trace.judged ?? {}).flatMap(([node, paths]) => paths.map(keyAt(node))))
  const all: TraceCondition[] = []
  for (let step = trace.steps.length, room = screen.lines; step > 0; step--) {
    const { action, inCone, taken = [], changes } = trace.steps[step - 1]
    const node = actsOn(action)
    if (!node || inCone === false) continue
    const { operands = [], writes = [] } = examined.get(step) ?? {}
    const written = writtenIn(trace, step, writes).findLast(({ path }) => read.has(keyAt(node)(path)))
    for (const path of operands.flatMap(({ paths }) => paths)) read.add(keyAt(node)(path))
    // Of a test in a loop or a callback, the result that came last has ended it.
    const tested = operands.filter((each) => operands.findLast(({ place }) => place === each.place) === each)
    const own = byLine([...tested, ...(written ? [written] : [])])
      .filter((parts) => parts.filter(({ place, value }) => isNew(place, value)).length > 0)
      .map((parts): TraceCondition => {
        const [{ name }, place] = [parts[0], parts[0].place()]
        return { step, text: parts.map(({ text }) => text).join(', '), ...(name && { name }), ...(place && { place }) }
      })
    const lost = (changes[node] ?? []).filter(
      ({ path, decides }) => path === 'error' || (decides && action.type === 'crash'),
    )
    if (lost.length > 0) own.push({ step, text: `${action.type === 'crash' ? 'crashes, ' : ''}${changesText(lost)}` })
    const { role } = trace.nodes.find(({ id }) => id === node)!
    const takesNew = taken.filter((id) => isNew(role, [id.actor, id.state, id.on, id.order].join())).length > 0
    if (own.length === 0 && !takesNew) continue
    const chars = overheadChars.step + sumOf(own, ({ text }) => text.length + overheadChars.condition)
    room -= Math.ceil(chars / screen.width)
    if (room < 0 && all.length > 0) break
    all.unshift(...(own.length > 0 ? own : [{ step, text: '' }]).map((each) => ({ ...each, node })))
  }
  return all
}

type Part = Pick<Operand, 'text' | 'place' | 'name'> & { readonly value?: boolean }

/** The parts of one line, in one guard or action, are listed together. */
function byLine(parts: readonly Part[]): Part[][] {
  const lineOf = ({ name, place }: Part) => `${name} ${place()?.text.replace(/(:\d+):\d+$/, '$1')}`
  return [...Map.groupBy(parts, lineOf).values()]
}

const keyAt = (node: string) => (path: string) => `${node} ${keyOfPath(path)}`

/** The writes whose values are in the context after the step. */
function writtenIn(trace: Trace, step: number, writes: readonly Written[]) {
  if (writes.length === 0) return []
  const node = actsOn(trace.steps[step - 1].action)!
  const [before, after] = [step - 1, step].map((at) => placesOf(evidenceOf(trace).states[at][node].context))
  const isChanged = (path: string) => !isDeepStrictEqual(before.get(path), after.get(path))
  return writes.flatMap(({ keys, value, isCertain, text, place }) => {
    const isTarget = (path: string) => {
      const own = path.split(/[.[\]]+/).filter(Boolean)
      return own.length === keys.length && keys.every((key, at) => !key || key === own[at])
    }
    const isExact = isCertain && keys.every(Boolean)
    const paths = [...after.keys()].filter(
      (path) => isTarget(path) && isDeepStrictEqual(after.get(path), value) && (isExact || isChanged(path)),
    )
    if (paths.length !== 1 || paths[0] === text) return []
    const shown = shortened(itemText(value), maxValueChars)
    return { path: paths[0], text: `sets \`${paths[0]}\` to ${shown} (\`${text}\`)`, place }
  })
}
