/** Compares the actions and states of a protocol with the steps that an author or a log wrote down. */
import { matchesState } from 'xstate'
import {
  type Action,
  type EventPattern,
  type RunStep,
  type RunStepKind,
  runStepKinds,
  type SeenAfterwards,
} from '../../../protocols/model/index.js'
import { kindsWithNode } from '../../common/report/actionKinds.js'
import { instanceOf, opaqueName, shownInstance } from '../../common/util/instances.js'
import { fromJson, toJson } from '../../common/util/json.js'
import { nodeOf } from '../../common/wording/steps.js'
import { isObject, valueText } from '../../common/wording/values.js'
import { chosenIn, type Model, type Step } from '../semantics/index.js'
import { narratorOf } from '../traces/index.js'

/** Kind of a step; `undefined` if the step names only a node. */
export const kindOf = (step: RunStep): RunStepKind | undefined => runStepKinds.find((kind) => kind in step)

/** Keys of a step whose value is a node. */
export const nodeKeys = ['to', 'from', 'at', ...kindsWithNode, 'seen']

/** The message that a step delivers, duplicates or loses; `undefined` for other steps. */
export const messageOf = (step: RunStep): EventPattern | undefined =>
  'deliver' in step ? step.deliver : 'duplicate' in step ? step.duplicate : 'lose' in step ? step.lose : undefined

/**
 * Is an action the one that a step describes?
 * @param ignoresCopies if true, a delivery also fits a duplicate, and the other way round
 */
export function fitsAction(step: RunStep, action: Action, model: Model, ignoresCopies = false): boolean {
  // A `seen` step describes a state, so no action fits it.
  if ('seen' in step) return false
  const kind = kindOf(step)
  if ('node' in action && nodeOf(step) !== action.node) return false
  switch (action.type) {
    case 'deliver':
    case 'duplicate': {
      // A network that is a set keeps a copy at every delivery, which traces therefore call `duplicate`.
      const areAlike = ignoresCopies || model.mailboxes.discipline === 'set'
      if (kind !== undefined && kind !== action.type && (!areAlike || kind === 'lose')) return false
      return fitsMessage(step, action.from, action.message)
    }
    case 'lose':
      return 'lose' in step && step.to === action.to && fitsMessage(step, action.from, action.message)
    case 'timer':
      return kind === undefined || ('timer' in step && step.timer === action.timer)
    case 'input':
      return kind === undefined || ('input' in step && fitsEvent(step.input, action.event))
    case 'partition':
      return 'partition' in step && sameLinks(step.partition, action.blocked)
    case 'disconnect':
      return 'disconnect' in step && action.between.every((end) => step.disconnect.includes(end))
    case 'byzantine':
      return 'byzantine' in step && step.to === action.to && fitsEvent(step.byzantine, action.message)
    case 'tick':
      return 'tick' in step && (step.tick === 'jump') === (action.isJump ?? false)
    default:
      return kind === action.type
  }
}

/**
 * True if the node's choices match `chosen` in the written step.
 * @param taken step of the node; `undefined` if no machine takes part
 */
export const fitsChoices = ({ chosen }: RunStep, taken: Step | undefined): boolean =>
  chosen === undefined || fitsValue(chosen, fromJson(taken ? chosenIn(taken) : []))

/** True if a written step of the receiving node may refer to this message. */
export function fitsMessage(step: RunStep, from: string, message: { readonly type: string }): boolean {
  const asked = messageOf(step)
  if (asked === undefined) return kindOf(step) === undefined
  return fitsEvent(asked, message) && (!('from' in step) || step.from === undefined || step.from === from)
}

/** Is a node in the state that a step describes? @param local id of its local state */
export function fitsState({ state: asked, context: keys }: SeenAfterwards, model: Model, local: number): boolean {
  const { snapshot, context } = model.localStates.all[local]
  // Traces show a node that is down or absent in the state `{}`.
  if (asked !== undefined && !matchesState(asked, snapshot?.value ?? {})) return false
  if (keys === undefined || fitsValue(keys, context)) return true
  const shown = narratorOf(model).reworded?.(model, local)
  return shown !== undefined && fitsValue(keys, { ...context, ...shown })
}

export const fitsEvent = (pattern: EventPattern, event: { readonly type: string }): boolean =>
  typeof pattern === 'string' ? pattern === event.type : fitsValue(pattern, event)

/** Matches a value against a pattern. Plain objects in the pattern may omit keys; all other values must be equal. */
function fitsValue(pattern: unknown, value: unknown): boolean {
  if (Object.is(pattern, value)) return true
  // A log has an integer beyond 2^53 as a bigint, even if a number was written.
  if (typeof value === 'number' && typeof pattern === 'bigint')
    return String(pattern) === String(value) || (Number.isInteger(value) && pattern === BigInt(value))
  // JSON has `NaN` and the infinities as strings, and `-0` as 0.
  if (typeof value === 'number') return pattern === (Number.isFinite(value) ? value : String(value))
  if (opaqueName(value) !== undefined || (isRecord(value) && instanceOf(value))) return fitsSpecial(pattern, value)
  if (!isRecord(pattern)) return same(pattern, isRecord(value) ? lookAlikeOf(value) : value)
  if (!isRecord(value)) return false
  return Object.entries(pattern).every(([key, inner]) => fitsValue(inner, value[key]))
}

/**
 * Matches a class instance or opaque constant against its JSON form in traces. An instance also matches an equal one.
 */
function fitsSpecial(pattern: unknown, value: unknown): boolean {
  if (!isRecord(pattern) || opaqueName(pattern) !== undefined) return false
  const tagged = fromJson(toJson(value))
  if (shownInstance(pattern) || Object.getPrototypeOf(pattern) === Object.prototype)
    return fitsValue(fromJson(toJson(pattern)), tagged)
  return (
    pattern.constructor === (value as object).constructor &&
    String(pattern) === String(value) &&
    fitsValue({ ...pattern }, tagged)
  )
}

/** What an object such as `{ $set: [1] }` is taken for when its JSON is read. */
const lookAlikeOf = (record: object): unknown =>
  Object.keys(record).some((key) => key.startsWith('$')) ? fromJson(toJson(record)) : record

function same(a: unknown, b: unknown): boolean {
  if (Array.isArray(a)) {
    return Array.isArray(b) && a.length === b.length && [...a].every((inner, index) => fitsValue(inner, b[index]))
  }
  if (a instanceof Set || a instanceof Map) {
    if (a.constructor !== b?.constructor) return false
    // Compare Sets and Maps regardless of insertion order, which authors do not record.
    const texts = (all: Iterable<unknown>) => [...all].map(valueText).sort().join('\n')
    const all = b as Set<unknown>
    // Two items may have the same JSON, as `NaN` and `'NaN'` do.
    return texts(a) === texts(all) || texts(a) === texts(fromJson(toJson(all)) as Set<unknown>)
  }
  return Object.is(a, b)
}

const isRecord = (value: unknown): value is Record<string, unknown> =>
  isObject(value) && !(value instanceof Map) && !(value instanceof Set)

type Links = readonly (readonly [string, string])[]

function sameLinks(a: Links, b: Links): boolean {
  const texts = (links: Links) => links.map(([from, to]) => `${from} ${to}`).sort()
  return texts(a).join('\n') === texts(b).join('\n')
}
