/** Chooses the fields that the label of a message shows: those that set it apart, and have an effect. */

import { fieldAt, fieldsIn } from '../../../report/trace/fields.js'
import type { Trace, TraceMessage } from '../../../report/trace/trace.js'
import { getOrMake, sumOf } from '../../../util/collections.js'
import { isObject, itemText, pathText } from '../../values.js'
import { evidenceOf, isLate } from './evidence.js'

export interface Field {
  /** Path in the event, such as `partition.leader`. */
  readonly path: string
  /** Name in a label, such as `leader`. */
  readonly name: string
  readonly value: string
}

/**
 * Lengths of a payload, in characters. Up to `whole`, nothing is left out, because `…` would save little. Up to `novel`,
 * it gets any field that is not the same in all messages, and up to `telling` only the telling ones.
 */
const payloadChars = { whole: 22, novel: 34, telling: 44 }
/** An object of at most this many characters is one field. A longer one is ranked member by member. */
const shortObjectChars = 30
const maxFields = 3
/** A field of this weight is shown. That it decides is not enough, if it is the same in every message. */
const tellingWeight = 3

/** Labels of a message, the longest first. Even the last one has the telling fields of a message that decides. */
export function payloadLabels(trace: Trace, message: TraceMessage): string[] {
  const { all, shown, telling } = choiceOf(trace, message)
  const label = (fields: readonly Field[]) => {
    const texts = all.filter((field) => fields.includes(field)).map(fieldText)
    if (texts.length === 0) return message.type
    return `${message.type}(${[...texts, ...(texts.length < all.length ? ['…'] : [])].join(', ')})`
  }
  const labels = [shown, telling, ...(message.deciding ? [] : [telling.slice(0, 1), []])].map(label)
  return labels.filter((text, at) => labels.slice(0, at).every(({ length }) => text.length < length))
}

/** The fields that each label of a message has. */
export const certainFields = (trace: Trace, message: TraceMessage): readonly Field[] =>
  message.deciding ? choiceOf(trace, message).telling : []

interface Choice {
  readonly all: readonly Field[]
  /** The fields of the longest label. */
  readonly shown: readonly Field[]
  /** The weightiest first. */
  readonly telling: readonly Field[]
}

function choiceOf(trace: Trace, message: TraceMessage): Choice {
  const all = fieldsOf(message)
  const ratings = ratingsOf(trace, message.type)
  const ratingOf = ({ path }: Field) => ratings.get(path) ?? { weight: 0, isNovel: false }
  const ranked = [...all].sort((a, b) => ratingOf(b).weight - ratingOf(a).weight)
  const filled = (first: readonly Field[], maxChars: number, isWanted: (rating: Rating) => boolean) => {
    const fields = [...first]
    for (const field of ranked.filter((each) => !first.includes(each) && isWanted(ratingOf(each))))
      if (fields.length < maxFields && charsOf([...fields, field]) <= maxChars) fields.push(field)
    return fields
  }
  // The best field identifies the message, even if it explains nothing else.
  const traced = all.filter((field) => isAmong(message.traced, field)).slice(0, maxFields - 1)
  const telling = filled(
    traced.length > 0 ? traced : ranked.slice(0, 1),
    payloadChars.telling,
    ({ weight }) => weight >= tellingWeight,
  )
  // Beside the value that a reader has to follow, a label has little room.
  if (traced.length > 0 && all.length > maxFields) return { all, telling: traced, shown: traced }
  const isWhole = !evidenceOf(trace).knowsCauses || charsOf(all) <= payloadChars.whole
  return { all, telling, shown: isWhole ? all : filled(telling, payloadChars.novel, ({ isNovel }) => isNovel) }
}

interface Rating {
  /** False if the field has the same value in all messages of its type, or is blank in the only one. */
  readonly isNovel: boolean
  /** How well the field distinguishes this run from a correct one. */
  readonly weight: number
}

const rated = new WeakMap<Trace, Map<string, ReadonlyMap<string, Rating>>>()

/** By the path of a field. All messages of a type show the same fields, so that a reader can compare them. */
function ratingsOf(trace: Trace, type: string): ReadonlyMap<string, Rating> {
  const known = getOrMake(rated, trace, () => new Map())
  return getOrMake(known, type, () => {
    const { ofType, sentIn, takenIn, knowsCauses } = evidenceOf(trace)
    const all = ofType.get(type) ?? []
    // Most messages that stay in flight are not drawn, so nobody compares them.
    const taken = all.filter(({ id, deciding, stuck }) => deciding || stuck || takenIn.has(id))
    const messages = knowsCauses && taken.length > 0 ? taken : all
    const isSentOnce = new Set(messages.map(({ id }) => sentIn.get(id))).size === 1
    const uses = messages.flatMap((message) => fieldsOf(message).map((field) => ({ message, field })))
    const ratings = new Map<string, Rating>()
    for (const [path, own] of Map.groupBy(uses, ({ field }) => field.path)) {
      const varies = own.length < messages.length || own.some(({ field }) => field.value !== own[0].field.value)
      const isNovel = varies || (isSentOnce && !isBlank(own[0].field))
      // Of a late message, the field that nothing reads is often the one that should have been compared.
      const setsApart = varies || (isNovel && own.some(({ message }) => arrivesLate(trace, message)))
      const base = setsApart ? tellingWeight : Number(isNovel)
      const weights = own.map(({ message, field }) => base + 2 * signsOf(trace, message, field))
      ratings.set(path, { isNovel, weight: weights.reduce((a, b) => Math.max(a, b)) })
    }
    return ratings
  })
}

const isAmong = (paths: readonly string[] | undefined, field: Field): boolean =>
  paths?.some((path) => `${path}.`.startsWith(`${field.path}.`)) ?? false

const isBlank = ({ value }: Field): boolean => /^(0|null|undefined|""|\[\]|\w*\{\})$/.test(value)

function arrivesLate(trace: Trace, message: TraceMessage): boolean {
  const step = evidenceOf(trace).takenIn.get(message.id)
  return message.lateFor !== undefined || (step !== undefined && isLate(trace, message, step))
}

/** Counts the signs that a field has a part in the verdict. */
function signsOf(trace: Trace, message: TraceMessage, field: Field): number {
  const { centralKeys, takenIn } = evidenceOf(trace)
  const step = takenIn.get(message.id)
  const decides = isAmong(message.deciding, field)
  const isResult = trace.operations?.some(({ responded, result }) => responded === step && result === field.value)
  const signs = [decides, centralKeys.has(field.name), step && (isResult || isAtOdds(trace, message, field, step))]
  return signs.filter(Boolean).length
}

/** When the message arrives, does its receiver or its sender have another value under the field's name? */
function isAtOdds(trace: Trace, { from, to }: TraceMessage, { path, value }: Field, step: number): boolean {
  const nodes = evidenceOf(trace).states[step - 1]
  return [from, to].some((id) => {
    const own = fieldAt(nodes[id]?.context, path)
    return own !== undefined && trace.matters?.[id]?.includes(path.split('.')[0]) && itemText(own) !== value
  })
}

/** The user's own fields. Those that begin with `$` pair requests with replies, as the arrows already do. */
function fieldsOf({ event }: TraceMessage): Field[] {
  if (!isObject(event)) return []
  const keys = Object.keys(event).filter((key) => key !== 'type' && !key.startsWith('$'))
  const paths = keys.flatMap((key) =>
    itemText(event[key]).length > shortObjectChars && key !== 'from' ? fieldsIn({ [key]: event[key] }) : key,
  )
  const lastOf = (path: string) => (path in event ? path : path.replace(/.*\./, ''))
  const isClear = (name: string) => /^\D/.test(name) && paths.filter((path) => lastOf(path) === name).length === 1
  return paths.map((path) => ({
    path,
    name: isClear(lastOf(path)) ? lastOf(path) : pathText(path),
    value: itemText(fieldAt(event, path)),
  }))
}

const fieldText = ({ name, value }: Field): string => `${name} ${value}`

const charsOf = (fields: readonly Field[]): number => sumOf(fields, (field) => fieldText(field).length + 2) - 2
