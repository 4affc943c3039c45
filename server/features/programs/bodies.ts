/**
 * Translates between messages of the protocol and bodies of Maelstrom's format. They have the same fields, but a
 * program matches replies to requests by `msg_id` and `in_reply_to`, which most machines do not have.
 */

import type { EventObject } from 'xstate'
import { ProtocolError } from '../../../protocols/model/index.js'
import { getOrMake } from '../../common/util/collections.js'
import { instanceOf, opaqueName } from '../../common/util/instances.js'
import type { JsonValue } from '../../common/util/json.js'
import { toJson } from '../../common/util/json.js'
import { eventText, valueText } from '../../common/wording/values.js'
import { isLongInteger, jsonText, parseJson } from './processes/exactJson.js'
import type { Body } from './processes/lines.js'

/**
 * The name under which a machine sees a program's own field `from`, because the network writes the sender to `from`.
 */
const ownFrom = 'from_'

/** Gives a field another name. */
function renamed<T extends object>(message: T, name: string, other: string): T {
  if (!Object.hasOwn(message, name)) return message
  const { [name as keyof T]: value, ...rest } = message
  return { ...rest, [other]: value } as unknown as T
}

/** Converts a program's message body to a protocol message: renames `from` to `from_`. */
export const messageOf = (body: Body): Body => renamed(body, 'from', ownFrom)

/** Converts a protocol message to a body for a program: renames `from_` back to `from`. */
export const bodyOf = (message: Body): Body => renamed(message, ownFrom, 'from')

export class Bodies {
  #last = 0
  /**
   * The `msg_id`s that were assigned here to messages of machines, each prefixed with the index of the sending node.
   */
  readonly #given = new Set<string>()
  /** For each message: the `msg_id`s of its duplicates still in flight. Both copies share one `msg_id`. */
  readonly #copies = new Map<string, number[]>()

  /**
   * Converts a machine's message into a body for a program, adding a `msg_id` if it has none.
   *
   * @param from index of the machine's node; -1 for an input
   * @param to index of the program's node
   * @param hasCopy whether another copy of the message will arrive
   * @throws ProtocolError if JSON cannot express one of its values
   */
  ofMachine(message: EventObject, from: number, to: number, hasCopy: boolean): Body {
    const body = bodyOf(plainBody(message))
    if (body.msg_id !== undefined) return body
    const key = `${from}>${to} ${jsonText(body)}`
    const copies = getOrMake(this.#copies, key, () => [])
    const msg_id = copies.shift() ?? ++this.#last
    if (hasCopy) copies.push(msg_id)
    this.#given.add(`${from} ${msg_id}`)
    return { ...body, msg_id }
  }

  /**
   * Converts a body into a message for a machine. A reply to a `msg_id` assigned here loses its ids, which the machine
   * never saw.
   */
  toMachine(node: number, body: Body): EventObject {
    const { msg_id, in_reply_to, ...message } = body
    return this.#given.has(`${node} ${in_reply_to}`) ? message : body
  }
}

/** Body of a message. @throws ProtocolError if JSON cannot express one of the values */
export function plainBody(message: EventObject): Body {
  const checked = (key: string, value: unknown): unknown => {
    const isSpecial =
      opaqueName(value) !== undefined || (typeof value === 'object' && value !== null && instanceOf(value))
    const isCollection = value instanceof Map || value instanceof Set
    // A shorter bigint would arrive as a number.
    const isShort = typeof value === 'bigint' && !isLongInteger(String(value))
    const isNotFinite = typeof value === 'number' && !Number.isFinite(value)
    if (!isSpecial && !isCollection && !isShort && !isNotFinite) return value
    const what = isCollection ? `a ${value.constructor.name}` : valueText(value)
    throw new ProtocolError(`${eventText(message)} has ${what} in "${key}", but messages to programs are JSON.`)
  }
  return parseJson(jsonText(message, checked)) as Body
}

/**
 * Keys for comparing a program's message with a machine's. `msg_id` and `in_reply_to` count only if the machine's
 * message has them. Undefined fields count as missing.
 */
export function wordsOf(message: object): readonly string[] {
  const { msg_id, in_reply_to, ...rest } = message as { readonly [field: string]: unknown }
  const numbers = [{}, { msg_id }, { in_reply_to }, { msg_id, in_reply_to }]
  return [...new Set(numbers.map((some) => wordOf({ ...rest, ...some })))]
}

/** Text that is equal for messages with equal fields, in any order. */
export const wordOf = (message: object): string => JSON.stringify(sorted(toJson(message)))

function sorted(value: JsonValue): JsonValue {
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map(sorted)
  const fields = Object.entries(value).filter(([, each]) => each !== null && !Object(each).$undefined)
  return Object.fromEntries(
    fields.map(([key, each]) => [key, sorted(each)] as const).sort(([a], [b]) => (a < b ? -1 : 1)),
  )
}
