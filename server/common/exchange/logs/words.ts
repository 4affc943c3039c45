/** Recognises, validates and reads log entries in the step format of `replay` and `conforms`. */

import { nearest } from '../../../../protocols/model/validation/nearest.js'
import { kindsWithEvent, kindsWithNode } from '../../report/actionKinds.js'
import type { LogEntry, SeenNode } from '../../report/log.js'
import type { JsonValue } from '../../util/json.js'
import { chosenText, nodeOf, stepText } from '../../wording/steps.js'
import { isObject } from '../../wording/values.js'
import { timeAt } from './times.js'

type Words = { readonly [word: string]: JsonValue }

/** The keys that name a kind of step, each with a validator for its value. */
const happenings: { readonly [word: string]: (value: unknown) => boolean } = {
  ...Object.fromEntries(kindsWithEvent.map((kind) => [kind, isEvent])),
  ...Object.fromEntries(['timer', ...kindsWithNode, 'seen'].map((word) => [word, isName])),
  partition: (value) => Array.isArray(value) && value.every(isPair),
  disconnect: isPair,
  heal: (value) => value === true,
  tick: (value) => value === true || value === 'jump',
  stabilise: (value) => value === true,
}
const places = ['at', 'to', 'from']
/** Step keys that unrelated logs also use, so that they alone do not identify the step format. */
const common = ['join', 'leave', 'disconnect']

/** All keys that an entry in the step format may have. */
const known = new Set([
  ...Object.keys(happenings),
  ...places,
  'chosen',
  'state',
  'context',
  'time',
  'text',
  'milliseconds',
])

/** Fields by which other logs name their node. Loggers add `hostname`, `logger` and `name` to any line, so these do not count. */
const foreignNode = /^(?:host|node|server|service|process|instance)(?:\.name)?$/

/**
 * The step key that a field probably misspells; `undefined` for a logger's own field. Ignoring a typo would drop a
 * claim of the log, which could then pass by mistake.
 */
function meantBy(field: string, entry: object): string | undefined {
  if (known.has(field)) return undefined
  const kinds = Object.keys(happenings)
  const wanted = [...places, 'chosen', 'state', 'context', ...(kinds.some((word) => word in entry) ? [] : kinds)]
  const lacking = wanted.filter((word) => !(word in entry))
  // Fields shorter than three letters get no tolerance: `ts` and `t` are not typos of `to`.
  return nearest(field, lacking, field.length < 3 ? 0 : Math.max(1, Math.floor(field.length / 4)))
}

function isEvent(value: unknown): boolean {
  return isName(value) || (isObject(value) && typeof value.type === 'string')
}

function isPair(value: unknown): boolean {
  return Array.isArray(value) && value.length === 2 && value.every(isName)
}

function isName(value: unknown): value is string {
  return typeof value === 'string'
}

/**
 * True if an entry is in the step format of `replay`: it names a kind of step, or a node together with a state or a
 * text. A timestamp in `at`, as other logs have, does not count as a node.
 */
export function usesWords(value: Readonly<Record<string, unknown>>): boolean {
  const said = Object.keys(happenings).filter((word) => word in value && happenings[word](value[word]))
  if (said.some((word) => !common.includes(word))) return true
  const hasPlace =
    isName(value.at) && ('state' in value || 'context' in value || ('text' in value && !timeAt(value, 'at')))
  if (said.length === 0 && !hasPlace) return false
  const others = Object.keys(value).filter((field) => !known.has(field))
  return others.length === 0 || (!timeAt(value, 'at') && !others.some((field) => foreignNode.test(field)))
}

/** What is wrong with an entry in the step format; `undefined` if it is valid. */
export function faultIn(entry: Readonly<Record<string, unknown>>): string | undefined {
  const kinds = Object.keys(happenings).filter((word) => word in entry)
  if (kinds.length > 1)
    return `the entry has ${kinds.join(' and ')}, but it can describe only one event. Write several entries.`
  const wrong = kinds.find((word) => !happenings[word](entry[word]))
  if (wrong) return `${wrong}: ${JSON.stringify(entry[wrong])} is not a valid value; see the format of logs.`
  const place = places.find((word) => word in entry && !isName(entry[word]))
  if (place) return `${place}: ${JSON.stringify(entry[place])} is not the name of a node.`
  const typo = Object.keys(entry).find((field) => meantBy(field, entry))
  if (typo)
    return `the field "${typo}" is unknown; did you mean "${meantBy(typo, entry)}"? If not, give it another name.`
  if ('context' in entry && !isObject(entry.context)) return 'context must be an object.'
  if ('chosen' in entry && !Array.isArray(entry.chosen)) return 'chosen must be a list.'
  return undefined
}

/** Splits an entry in the step format into its step, its host, its text, and what it reports about nodes. */
export function readWords(entry: Words): Pick<LogEntry, 'step' | 'host' | 'text' | 'seen' | 'fields'> {
  const { time, text, milliseconds, ...rest } = entry
  // Keep misspelt keys in the step, so that `conforms` rejects them.
  const isOurs = ([field]: [string, JsonValue]) => known.has(field) || meantBy(field, entry) !== undefined
  const step = Object.fromEntries(Object.entries(rest).filter(isOurs))
  const fields = Object.fromEntries(Object.entries(rest).filter((each) => !isOurs(each)))
  const host = nodeOf(step) ?? ''
  const { state, context } = step
  const seen: SeenNode = {
    ...(state !== undefined && { state }),
    ...(isObject(context) && { context: context as Words }),
  }
  // An entry with only `at` is not a step: it has nothing to compare a run with.
  const isStep = Object.keys(step).some((word) => word !== 'at')
  return {
    ...(isStep && { step }),
    host,
    text:
      typeof text === 'string'
        ? text
        : `${stepText(step, typeof milliseconds === 'number' ? { milliseconds } : {})}${chosenText(step.chosen as unknown[] | undefined)}`,
    seen: host && Object.keys(seen).length > 0 ? { [host]: seen } : {},
    fields: milliseconds === undefined ? fields : { ...fields, milliseconds },
  }
}
