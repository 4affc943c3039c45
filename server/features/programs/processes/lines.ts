/** Messages of programs: one JSON object in each line, as nodes for Maelstrom read and print them. */

import { shortened } from '../../../common/util/amounts.js'
import { unlessThrown } from '../../../common/util/errors.js'
import type { JsonValue } from '../../../common/util/json.js'
import { jsonText, parseJson } from './exactJson.js'

/** Content of a message. `msg_id` and `in_reply_to` match a reply to its request. */
export interface Body {
  readonly type: string
  readonly msg_id?: JsonValue
  readonly in_reply_to?: JsonValue
  /** The node in `src`, if it is not the sender: a request that is passed on keeps its client there. */
  readonly src_?: string
  readonly [field: string]: JsonValue | undefined
}

/** Maximum number of characters in a line. */
const maxCharacters = 2 ** 24
/** Number of characters that an error quotes. */
const maxQuoted = 200

export const quoted = (text: string): string => shortened(text, maxQuoted)

/** Type of the message that wraps a body without a type. Between programs, a body may have any form. */
export const untyped = '(no type)'

/** Serialises a message as one line of JSON. */
export function lineOf(sender: string, dest: string, { src_: src = sender, ...body }: Body): string {
  return `${jsonText({ src, dest, body: body.type === untyped ? body.body : body })}\n`
}

/** Parses a line into a message. On failure, returns the rest of an error sentence whose subject is the node. */
export function messageIn(line: string, id: string): { readonly dest: string; readonly body: Body } | string {
  const found = JSON.stringify(quoted(line))
  const message: { readonly src?: unknown; readonly dest?: unknown; readonly body?: JsonValue } | undefined =
    unlessThrown(() => Object(parseJson(line)))
  if (!message) return `prints ${found}, which is not a message. Everything else belongs on stderr.`
  const { src, dest, body } = message
  if (typeof src !== 'string' || typeof dest !== 'string' || body === undefined) {
    return `prints ${found}; a message has the form {"src": "${id}", "dest": "...", "body": {"type": "..."}}.`
  }
  const typed = typeof Object(body).type === 'string' ? (body as Body) : { type: untyped, body }
  return { dest, body: src === id ? typed : { ...typed, src_: src } }
}

/**
 * Splits a stream into lines. Calls `begin` for each chunk, `read` for each line, and `tooLong` for an overlong line.
 *
 * @returns a function that gives the line that has begun, but not ended
 */
export function readLines(
  stream: NodeJS.ReadableStream,
  begin: () => void,
  read: (line: string) => void,
  tooLong: () => void,
): () => string {
  let rest = ''
  stream.setEncoding('utf8')
  stream.on('data', (text: string) => {
    const lines = (rest + text).split('\n')
    rest = lines.pop() ?? ''
    begin()
    for (const line of lines) if (line.trim()) read(line.trimEnd())
    if (rest.length <= maxCharacters) return
    rest = ''
    tooLong()
  })
  return () => rest
}
