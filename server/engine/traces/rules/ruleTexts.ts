/** Words the rules that a counterexample names. */

import { listed, shortened } from '../../../common/wire/text/amounts.js'
import { isStateless, itemText, stateText } from '../../../common/wire/text/values.js'
import { actsOn } from '../../../common/wire/trace/actions.js'
import { placesOf } from '../../../common/wire/trace/changes.js'
import { evidenceOf, keyOfPath, peersOf } from '../../../common/wire/trace/notes/evidence.js'
import { type Write, writesOf } from '../../../common/wire/trace/notes/writes.js'
import type { JsonValue, Trace, TraceRule } from '../../../common/wire/trace/trace.js'
import { code } from '../reason/words.js'
import type { Examined } from './examiner.js'
import type { Written } from './reporting.js'
import type { Statement } from './statements.js'
import { joinedText, statementsIn, stoppingIn } from './stepRules.js'
import { erasingCrash, lastChange, messageIn, type SuspectRule } from './suspectRules.js'

const maxWrites = 2
const maxValueChars = 40
const maxAlike = 3

const shortText = (value: JsonValue | undefined): string => shortened(itemText(value), maxValueChars)

/** @returns also the deciding statements, so that the diagram can show where their values come from */
export function ruleOf(trace: Trace, rule: SuspectRule, examined: Examined): [TraceRule, Statement[]] {
  const { step, kind, conditions, alike } = rule
  const node = actsOn(trace.steps[step - 1].action)!
  const erasedIn = ({ paths }: Statement) => paths.filter((path) => erasingCrash(trace, step, path))
  const statements = statementsIn(conditions, (each) => erasedIn(each).length > 0)
  const effects = kind === 'acts' ? new Effects(trace, step, examined) : undefined
  const read = [...statements, ...(effects?.expressions ?? [])]
  const isFinding = kind === 'acts' && conditions.every(({ of }) => of !== 'guard') && !stops(trace, rule)
  const because = statements.length > 0 ? `, ${isFinding ? 'and finds that' : 'because'} ${joinedText(statements)}` : ''
  const [erased] = read.flatMap(erasedIn)
  const sentences = [
    kind === 'waits'
      ? `${node} never gets to ${listed(conditions[0].transition!.target?.map(({ key }) => code(key)) ?? ['its next step'])}${because}.`
      : `In step ${step}, ${node} ${deedOf(trace, rule)}${because}.`,
    effects?.text && `It ${effects.text}.`,
    effects && outdatedText(trace, step, read),
    erased && `The crash in step ${erasingCrash(trace, step, erased)} has erased ${code(keyOfPath(erased))}.`,
    alike.length > 0 &&
      alike.length <= maxAlike &&
      `The same rule is at work in ${alike.length > 1 ? 'steps' : 'step'} ${listed(alike.map(String))}.`,
  ]
  const telling =
    statements.find((each) => erasedIn(each).length > 0) ??
    statements.findLast(({ paths }) => paths.length > 0) ??
    statements.at(-1)
  const tested = conditions.find((each) => each.statements.includes(telling!))
  const place =
    (effects?.leaves ? effects.expressions[0] : undefined)?.place() ?? (tested ?? effects?.expressions[0])?.place()
  // An `if` that reads nothing of the event has not let it through.
  const isGate = telling && (tested?.of || telling.fields.length > 0 || erasedIn(telling).length > 0)
  const note = kind === 'acts' && isGate && { note: telling.text }
  return [
    { step, text: sentences.filter(Boolean).join(' '), ...note, ...(place && { place }) },
    kind === 'acts' ? (telling ? [telling] : []) : statements,
  ]
}

/** Names a number in the step's message that is below the node's own of that name, unless the rule has read it. */
function outdatedText(trace: Trace, step: number, read: readonly Statement[]): string | undefined {
  const message = messageIn(trace, step)
  if (!message) return undefined
  const own = Object(evidenceOf(trace).states[step - 1][message.to].context)
  const isOutdated = ([key, value]: [string, unknown]) =>
    typeof value === 'number' && value < own[key] && !read.some(({ fields }) => fields.includes(key))
  const [key, value] = Object.entries(Object(message.event)).find(isOutdated) ?? []
  return (
    key && `The message has ${code(key)} ${shortText(value as number)}, while ${message.to} has ${shortText(own[key])}.`
  )
}

const stops = ({ steps }: Trace, { step, conditions }: SuspectRule): boolean =>
  steps[step - 1].sent.length === 0 && stoppingIn(conditions) !== undefined

function deedOf(trace: Trace, rule: SuspectRule): string {
  const { step, kind, conditions } = rule
  const { action, transitions } = trace.steps[step - 1]
  const message = messageIn(trace, step)
  const before = evidenceOf(trace).states[step - 1][actsOn(action)!]
  const state = isStateless(before) ? '' : ` in ${code(stateText(before.value))}`
  if (action.type === 'timer')
    return `${action.isOutcome ? 'learns that' : 'runs its timer'} ${action.isOutcome ? action.timer : code(action.timer)}${state}`
  const what = message ? `${message.from}'s ${code(message.type)}` : code(String(Object(Object(action).event).type))
  if (kind === 'refuses') return `refuses ${what}`
  if (stops(trace, rule)) return `stops halfway through ${what}`
  if (conditions.length > 0) return `${conditions.some(({ of }) => of === 'guard') ? 'accepts' : 'gets'} ${what}`
  return transitions.length > 0
    ? `accepts ${what}${state} without any condition`
    : `has no transition for ${what}${state}`
}

/** What a step does that matters: its new state, its writes, and its messages. */
class Effects {
  readonly text: string
  /** The expressions that the text quotes. */
  readonly expressions: Written[] = []
  /** Does the step change one value that the property reads, but not another? */
  readonly leaves: boolean

  constructor(
    trace: Trace,
    step: number,
    readonly examined: Examined,
  ) {
    const { action, changes, sent } = trace.steps[step - 1]
    const node = actsOn(action)!
    const [before, after] = [step - 1, step].map((at) => evidenceOf(trace).states[at][node])
    const judged = trace.judged?.[node] ?? []
    const isJudged = ({ key }: Write) => judged.some((path) => keyOfPath(path) === key)
    const rank = (write: Write) => 2 * Number(isJudged(write)) + Number(write.changes.some(({ traced }) => traced))
    const all = writesOf(changes[node] ?? [], before, after).filter(({ decides }) => decides)
    const best = Math.max(...all.map(rank))
    const writes = all.filter((write) => rank(write) === best).slice(0, maxWrites)
    const mayChange = (path: string) =>
      peersOf(trace, node).some((peer) => lastChange(trace, peer, keyOfPath(path), Infinity))
    const left = writes.some(isJudged)
      ? judged.filter((path) => !all.some(({ key }) => key === keyOfPath(path)) && mayChange(path))
      : []
    // A field that only copies a value of its own name is worth telling if a test has chosen that.
    const branches = examined.conditions.some(({ of, isValue }) => !of && !isValue)
    const types = [...Map.groupBy(sent, ({ type }) => type).values()].map(([{ type, event, deciding = [] }]) => {
      const [field] = deciding.filter((name) => {
        const written = this.#expressionOf(name, 'field')
        return written && (branches || !written.text.endsWith(`.${name}\``))
      })
      return field
        ? `${code(type)} with ${code(field)} as ${this.#valueText(this.#expressionOf(field, 'field'), placesOf(event).get(field))}`
        : code(type)
    })
    this.leaves = left.length === 1
    this.text = listed([
      ...(changes[node]?.some(({ path }) => path === 'value') ? [`goes to ${code(stateText(after.value))}`] : []),
      ...writes.map((write) => this.#writeText(write)),
      ...(this.leaves ? [`leaves ${code(left[0])} at ${shortText(placesOf(after.context).get(left[0]))}`] : []),
      ...(types.length > 0 ? [`sends ${listed(types)}`] : []),
    ])
  }

  #expressionOf(name: string, ...kinds: Written['kind'][]): Written | undefined {
    return this.examined.writes.findLast((each) => each.name === name && each.text && kinds.includes(each.kind))
  }

  #valueText(written: Written | undefined, value: JsonValue | undefined): string {
    if (written) this.expressions.push(written)
    if (!written) return shortText(value)
    if (itemText(value).length > maxValueChars) return written.text
    // In "count + 1 (3)", the value would seem to belong to the last operand.
    const isCompound = written.text.includes(' ')
    return isCompound ? `${shortText(value)} (${written.text})` : `${written.text} (${shortText(value)})`
  }

  #writeText({ name, key, after }: Write): string {
    const own = name.split(/\W+/).findLast((part) => this.#expressionOf(part, 'value', 'call')) ?? key
    const written = this.#expressionOf(own, 'value', 'call')
    if (written?.kind === 'call') {
      this.expressions.push(written)
      return `runs ${written.text}`
    }
    if (name === own || name.endsWith(`.${own}`) || !written)
      return after === undefined ? `deletes ${code(name)}` : `sets ${code(name)} to ${this.#valueText(written, after)}`
    this.expressions.push(written)
    return `${after === undefined ? `deletes ${code(name)}` : `sets ${code(name)} to ${shortText(after)}`} by ${written.text}`
  }
}
