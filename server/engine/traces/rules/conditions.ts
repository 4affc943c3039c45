/**
 * Lists the code that a violation depends on: for the steps of its slice, the conditions that they have tested, and the
 * expressions that they have written or sent. Nothing here guesses which of them is the mistake.
 */
import { isDeepStrictEqual } from 'node:util'
import { escapeRegExp, uniqBy } from 'es-toolkit'
import { actionName, actsOn } from '../../../common/report/trace/actions.js'
import { keyOfChange, placesOf } from '../../../common/report/trace/changes.js'
import type { Change, Trace, TraceCondition, TraceStep } from '../../../common/report/trace/trace.js'
import { shortened } from '../../../common/util/amounts.js'
import { getOrMake, sumOf } from '../../../common/util/collections.js'
import type { JsonValue } from '../../../common/util/json.js'
import { evidenceOf, keyOfPath, overlaps } from '../../../common/wording/trace/notes/evidence.js'
import { changesText, itemText } from '../../../common/wording/values.js'
import type { Dependency } from '../slice/slice.js'
import type { Operand, Written } from './reporting.js'
import type { ExaminedSteps } from './stepRules.js'

/** Approximate size of a screen, in lines and characters per line. */
const screen = { lines: 24, width: 100 }
/** What a step's line takes beside its conditions, and a condition beside its text. */
const overheadChars = { step: 35, condition: 12 }
const maxValueChars = 40
/** Code that changes what the property reads is listed for this many steps. More of them are rounds that repeat. */
const maxJudgedAlike = 3

/** Code that several steps run with the same result is listed once, at the one that is nearest to the violation. */
export function conditionsOf(trace: Trace, slice: readonly Dependency[], examined: ExaminedSteps): TraceCondition[] {
  const listed = new Map<unknown, unknown[]>()
  const all: TraceCondition[] = []
  let room = screen.lines
  for (const { step, keys } of slice) {
    const own = trace.steps[step - 1]
    const { action, taken = [] } = own
    const node = actsOn(action)!
    const changes = own.changes[node] ?? []
    const judged = changes.filter(({ path }) => trace.judged?.[node]?.some((read) => overlaps(`context.${read}`, path)))
    const isNew = (code: unknown, result?: unknown) => {
      const results = getOrMake(listed, code, () => [])
      const times = results.filter((each) => each === result).length
      return times < (own.judged || judged.length > 0 ? maxJudgedAlike : 1) && results.push(result) > 0
    }
    const { operands = [], writes = [] } = examined.get(step) ?? {}
    // Of a test in a loop or a callback, the result that came last has ended it.
    const tested = operands.filter((each) => operands.findLast(({ place }) => place === each.place) === each)
    const written = writtenIn(trace, step, writes).filter(({ path }) => keys.has(keyOfPath(path)))
    const lines = byLine(withVariables([...tested, ...written, ...sentIn(own, writes)], writes))
    const fresh = lines.filter((parts) => parts.filter(({ place, value }) => isNew(place, value)).length > 0)
    // A step that is listed always says why it turns its message down.
    const refuses = ({ text }: Part) => fresh.length > 0 && own.refusal?.text.includes(text)
    const rows = lines
      .filter((parts) => fresh.includes(parts) || parts.some(refuses))
      .map((parts): TraceCondition => {
        const [{ name }, place] = [parts[0], parts[0].place()]
        const text = parts.map((part) => part.text).join(', ')
        return { step, node, text, ...(name && { name }), ...(place && { place }) }
      })
    const { role } = trace.nodes.find(({ id }) => id === node)!
    const isQuoted = ({ path }: Change) => written.some((each) => overlaps(`context.${each.path}`, path))
    const unquoted = judged.filter((change) => !isQuoted(change) && isNew(role, keyOfChange(change)))
    const rest = action.type === 'crash' ? crashText(own, changes, keys) : otherChangesText(changes, unquoted)
    if (rest) rows.push({ step, node, text: rest })
    const takesNew = taken.filter((id) => isNew(role, [id.actor, id.state, id.on, id.order].join())).length > 0
    if (rows.length === 0 && !takesNew) continue
    const chars = overheadChars.step + sumOf(rows, ({ text }) => text.length + overheadChars.condition)
    room -= Math.ceil(chars / screen.width)
    if (room < 0 && all.length > 0) break
    all.push(...(rows.length > 0 ? rows : [{ step, node, text: '' }]))
  }
  return all.sort((one, other) => one.step - other.step)
}

const shownValue = (value: JsonValue): string => shortened(itemText(value), maxValueChars)

function crashText({ action }: TraceStep, changes: readonly Change[], keys: ReadonlySet<string>): string {
  const erased = changes.filter((change) => keys.has(keyOfChange(change)!))
  return [actionName(action) === 'leave' ? 'leaves' : 'crashes', changesText(erased, shownValue)]
    .filter(Boolean)
    .join(', ')
}

/** An error, and the changes of what the property reads for which there is no expression to quote. */
const otherChangesText = (changes: readonly Change[], unquoted: readonly Change[]): string =>
  [changesText(unquoted, shownValue), changesText(changes.filter(({ path }) => path === 'error'))]
    .filter(Boolean)
    .join(', ')

type Part = Pick<Operand, 'text' | 'place' | 'name'> & { readonly value?: boolean }

/** The parts of one line, in one guard or action, are listed together. */
function byLine(parts: readonly Part[]): Part[][] {
  const lineOf = ({ name, place }: Part) => `${name} ${place()?.text.replace(/(:\d+):\d+$/, '$1')}`
  return [...Map.groupBy(parts, lineOf).values()]
}

/** The paths in a context or a message that have the value of a write, and its keys. */
const targetsIn = (whole: JsonValue, keys: readonly string[], value: JsonValue): string[] =>
  [...placesOf(whole)].flatMap(([path, part]) => {
    const own = path.split(/[.[\]]+/).filter(Boolean)
    const isTarget = own.length === keys.length && keys.every((key, at) => !key || key === own[at])
    return isTarget && isDeepStrictEqual(part, value) ? path : []
  })

/** The writes whose values are in the context after the step. */
function writtenIn(trace: Trace, step: number, writes: readonly Written[]) {
  const node = actsOn(trace.steps[step - 1].action)!
  const [before, after] = [step - 1, step].map((at) => evidenceOf(trace).states[at][node].context)
  const found = writes.flatMap((write) => {
    const { keys, value, isCertain, place } = write
    const isChanged = (path: string) => !isDeepStrictEqual(placesOf(before).get(path), value)
    const isExact = isCertain && keys.every(Boolean)
    const paths = targetsIn(after, keys, value).filter((path) => isExact || isChanged(path))
    if (paths.length !== 1) return []
    return {
      path: paths[0],
      text: `sets \`${paths[0]}\` to ${shownValue(value)}${sourceText(write, paths[0])}`,
      place,
    }
  })
  return [...new Map(found.map((each) => [each.path, each])).values()]
}

/** The deciding fields of the messages that the step sends. */
function sentIn({ sent }: TraceStep, writes: readonly Written[]): Part[] {
  const found = writes.flatMap((write) => {
    const { keys, value, place } = write
    return (keys[0] === '(message)' ? sent : []).flatMap(({ type, event, deciding = [] }) =>
      targetsIn(event, keys.slice(1), value)
        .filter((path) => deciding.some((field) => overlaps(field, path)))
        .map((path) => ({
          text: `sends \`${type}\` with \`${path}\` ${shownValue(value)}${sourceText(write, path)}`,
          place,
        })),
    )
  })
  return uniqBy(found, ({ text }) => text)
}

/** The parts, after the lines that compute the variables which they use. */
function withVariables(parts: readonly Part[], writes: readonly Written[]): Part[] {
  const all = [...parts]
  for (const write of writes.toReversed()) {
    const { keys, value, isConstant, place } = write
    if (keys[0] !== '(local)' || isConstant || all.some((part) => part.place === place)) continue
    const use = new RegExp(`(?<![\\w$.])${escapeRegExp(keys[1])}(?![\\w$])`)
    if (all.some(({ text }) => quotationsIn(text).some((code) => use.test(code))))
      all.unshift({ text: `\`${keys[1]}\` is ${shownValue(value)}${sourceText(write, keys[1])}`, place })
  }
  return all
}

/** Without the names of what is set or sent. */
const quotationsIn = (text: string): string[] =>
  text
    .replace(/^sets `.*?`|^sends `.*?` with `.*?`/, '')
    .split('`')
    .filter((_, at) => at % 2 === 1)

/** An expression is left out if it only repeats the name or the value. */
const sourceText = ({ text, isConstant }: Written, path: string): string =>
  isConstant || text === path ? '' : ` (\`${text}\`)`
