/** Traces as Mermaid sequence diagrams, which Markdown viewers and wikis draw. */

import { messagesOf } from '../report/trace/actions.js'
import type { Trace, TraceMessage, TraceStep } from '../report/trace/trace.js'
import { withSigns } from '../util/printable.js'
import { timesOf } from '../wording/trace/mergedTicks.js'
import { momentIn } from '../wording/trace/traceTexts.js'
import { writtenNames } from './writtenNames.js'

/** Makes Mermaid break long texts into lines. */
const wrapped = '%%{init: {"sequence": {"wrap": true}}}%%'

/** Names such as `server1` (letters, then digits) need no escaping: no Mermaid keyword or arrow looks like them. */
const plain = /^\p{L}+\d+$/u
const written = (name: string): string => (plain.test(name) ? name : `node_${name.replace(/[^\p{L}\p{N}]+/gu, '_')}`)

export function mermaidOf(trace: Trace): string {
  const ids = trace.nodes.map(({ id }) => id)
  const names = writtenNames(ids, written)
  const messages = messagesOf(trace)
  const lines = [...names].map(
    ([id, name]) => `participant ${name}${name === id ? '' : ` as ${caption(id).trimStart()}`}`,
  )
  const everyone = `Note over ${[...new Set([ids[0], ids[ids.length - 1]])].map((id) => names.get(id)).join(',')}`
  const times = timesOf(trace)
  trace.steps.forEach((step, index) => {
    if (trace.loop === index) lines.push('loop forever')
    const time = times[index + 1] === times[index] ? '' : ` [${momentIn(trace, times[index + 1])}]`
    lines.push(lineOf(step, `${index + 1}.${time}`, { messages, names, everyone }))
  })
  const repeats = trace.loop !== undefined && trace.loop < trace.steps.length
  if (repeats) lines.push('end')
  lines.push(`${everyone}:${caption(trace.text)}`)
  return [
    wrapped,
    'sequenceDiagram',
    `  title ${escaped(trace.property)}`,
    ...lines.map((line) => `  ${line}`),
    '',
  ].join('\n')
}

interface DiagramContext {
  readonly messages: ReadonlyMap<string, TraceMessage>
  /** Names of the nodes in the diagram. */
  readonly names: ReadonlyMap<string, string>
  /** Start of a note over all lanes. */
  readonly everyone: string
}

function lineOf({ action, text }: TraceStep, head: string, { messages, names, everyone }: DiagramContext) {
  const note = (place: string) => `${place}:${caption(`${head} ${text}`)}`
  if ('message' in action) {
    const message = messages.get(action.message)
    if (!message) return note(everyone)
    const label = caption(`${head} ${labelOf(message)}`)
    const [from, to] = [message.from, message.to].map((id) => names.get(id))
    if (action.type === 'lose') return `${from}-x${to}:${label} (lost)`
    const copy = action.type === 'duplicate' ? ' (a copy stays)' : ''
    // A dashed arrow: the message had no effect.
    return action.handled ? `${from}->>${to}:${label}${copy}` : `${from}-->>${to}:${label}${copy} (ignored)`
  }
  return note('node' in action ? `Note over ${names.get(action.node)}` : everyone)
}

/** Label of a message's arrow, such as `requestVote {"term":1}`. */
function labelOf({ type, event }: TraceMessage): string {
  const { type: _, ...payload } = event as Record<string, unknown>
  return Object.keys(payload).length === 0 ? type : `${type} ${JSON.stringify(payload)}`
}

/**
 * What Mermaid would read as the end of a line, an entity, HTML, a formula, a comment or a `wrap:` prefix. It also drops
 * the last semicolon of a line that looks like a style rule, so a colon must not precede an entity within a word.
 */
const special = /[#;<>&$]|%(?=%)|:(?:(?<=wrap:)|(?=\S*[#;<>&$%]))/g

/** Text in one line, with entity codes for special characters. */
const escaped = (text: string): string =>
  withSigns(text.replace(/\s*[\r\n]+\s*/g, ' ')).replace(special, (character) => `#${character.charCodeAt(0)};`)

/** Text of an arrow, a note or a lane. Mermaid's own wrapping would cut through entity codes, so such a text is wrapped here. */
function caption(text: string): string {
  if (!escaped(text).includes('#')) return ` ${escaped(text)}`
  const lines = text.match(/\S.{0,59}(?!\S)|\S{60}/gu) ?? []
  return `nowrap: ${lines.map(escaped).join('<br/>')}`
}
