/**
 * Replays that the searches of one check lend each other. Each search numbers values in its own way, so a recording is
 * found by its text. A borrower interns the result and repeats the notes, and so cannot tell that it has not replayed.
 */
import type { Advanced, Recording } from '../../../../protocols/model/roles/asyncRuntime.js'
import { isReadOnly } from '../../../engine/code/objects.js'
import type { Note, Substitutions } from '../../../engine/confinement/substitutions.js'
import { keysIn } from '../../../engine/confinement/values/orders.js'
import { copy, isOrdinary } from './data.js'

interface Replayed {
  readonly advanced: Advanced
  readonly notes: readonly Note[]
}

/** A model frees its own replays when it ends. These last as long as the check, so those of a node are limited. */
const maxCharacters = 2 ** 22

export class SharedReplays {
  /** Each history has only the entries that its replay has added. */
  readonly #byText = new Map<string, Replayed>()
  #characters = 0

  /** @param watch refuses a change of the variables that the handler reads, as each replay does */
  constructor(readonly watch: () => void) {}

  borrow(recording: Recording, node: Substitutions): Advanced | undefined {
    const text = this.#byText.size > 0 ? recordingText(recording) : undefined
    const known = text === undefined ? undefined : this.#byText.get(text)
    if (!known) return undefined
    this.watch()
    for (const note of known.notes) note(node)
    const added = copy(known.advanced)
    return { ...added, history: [...recording.history, ...added.history] }
  }

  lend(recording: Recording, advanced: Advanced, notes: readonly Note[]): void {
    const { length } = recording.history
    // An idle tick is taken out of the history again.
    if (this.#characters > maxCharacters || advanced.history.length < length) return
    const added = { ...advanced, history: advanced.history.slice(length) }
    const text = recordingText(recording)
    if (text === undefined || textOf(added) === undefined) return
    this.#characters += text.length
    this.#byText.set(text, { advanced: copy(added), notes })
  }
}

const recordingText = ({ id, event, clients, history }: Recording): string | undefined =>
  joined([id, event, clients, ...history])

const textsOfStates = new WeakMap<object, string | undefined>()

/** `undefined` for all but primitives, arrays and objects. What a replay makes of the rest depends on the search. */
function textOf(value: unknown): string | undefined {
  if (typeof value === 'string') return JSON.stringify(value)
  if (typeof value === 'function' || typeof value === 'symbol' || typeof value === 'bigint') return undefined
  if (typeof value !== 'object' || value === null) return Object.is(value, -0) ? '-0' : String(value)
  if (!isOrdinary(value)) return undefined
  if (!isReadOnly(value)) return objectText(value)
  if (!textsOfStates.has(value)) textsOfStates.set(value, objectText(value))
  return textsOfStates.get(value)
}

function objectText(object: object): string | undefined {
  const isList = Array.isArray(object)
  const parts = joined(isList ? object : keysIn(object).flatMap((key) => [key, object[key as never]]))
  return parts === undefined ? undefined : isList ? `[${parts}]` : `{${parts}}`
}

function joined(values: readonly unknown[]): string | undefined {
  const texts = Array.from(values, (value, at) => (at in values ? textOf(value) : 'hole'))
  return texts.includes(undefined) ? undefined : texts.join()
}
