/** Messages between programs: one JSON object in each line, as nodes for Maelstrom read and print them. */
import { unlessThrown } from '../../../common/util/errors.js'
import { jsonText, parseJson } from '../processes/exactJson.js'
import { type Body, quoted, readLines } from '../processes/lines.js'

export interface WireMessage {
  readonly src: string
  readonly dest: string
  readonly body: Body
}

/** Sender of inputs, which come from outside the protocol. */
export const outside = 'outside'
/** Asks a machine for its state. XState reserves the prefix `xstate.`, so no machine has an event of this type. */
export const snapshotRequest = 'xstate.snapshot'
export const snapshotAnswer = 'xstate.snapshot_ok'

export const lineOf = (message: WireMessage): string => `${jsonText(message)}\n`

/** @returns a sentence that says what is wrong if the line is not a message */
function messageIn(line: string): WireMessage | string {
  const form = 'A message is one line, such as {"src": "client", "dest": "server1", "body": {"type": "read"}}.'
  const fault = `${JSON.stringify(quoted(line))} is not a message. ${form}`
  const message = unlessThrown(() => parseJson(line) as Partial<WireMessage> | null)
  const isMessage =
    typeof message?.src === 'string' && typeof message.dest === 'string' && typeof message.body?.type === 'string'
  return isMessage ? (message as WireMessage) : fault
}

/** Reads messages from a stream. @param fail is called for each line that is not a message */
export function readMessages(
  stream: NodeJS.ReadableStream,
  receive: (message: WireMessage) => void,
  fail: (fault: string) => void,
): void {
  const take = (line: string) => {
    if (!line.trim()) return
    const message = messageIn(line.trimEnd())
    if (typeof message === 'string') fail(message)
    else receive(message)
  }
  const tooLong = () => fail('A line is too long. A message is one line.')
  const openLine = readLines(stream, () => {}, take, tooLong)
  stream.on('end', () => take(openLine()))
}
