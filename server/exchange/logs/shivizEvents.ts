/**
 * Finds the events in the text of a log for ShiViz. A regular expression in the first line describes an event, and one
 * in the second line separates executions. Without them, ShiViz's default applies.
 */
import { plural, shortened } from '../../wire/text/amounts.js'
import { isObject, LogError, parsed } from './logError.js'

export interface ShivizOptions {
  readonly parser?: string
  readonly delimiter?: string
  readonly execution?: number | string
}

/** Default expression of ShiViz. */
const usual = '(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})'
/** Expression for the log of a process as GoVector writes it. */
const govector = '(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)'

const clockLine = /^\S+ \{"[^\n]*\}\s*$/
const saysExpression = (text: string): boolean => /^[^\n]*\(\?<\w+>/.test(text)
const beginsWithClock = (text: string): boolean => clockLine.test(text.split('\n', 1)[0])

export interface Event {
  readonly line: number
  readonly host: string
  readonly clock: { readonly [host: string]: number }
  readonly text: string
  readonly fields: { readonly [name: string]: string }
}

/** Does the text begin like a log for ShiViz? */
export const isShiviz = (text: string): boolean =>
  saysExpression(text) || text.split('\n', 2).some((line) => clockLine.test(line))

interface Execution {
  readonly label: string | undefined
  readonly text: string
  /** Line of the file on which the text begins. */
  readonly line: number
}

/** The events of one execution. The warnings say which parts of the file are left out. */
export function eventsIn(text: string, file: string, options: ShivizOptions): { events: Event[]; warnings: string[] } {
  const lines = text.split('\n')
  const header = saysExpression(text) ? lines.splice(0, 2) : []
  const parser = compiled(options.parser ?? header[0] ?? (beginsWithClock(text) ? govector : usual), file)
  const delimiter = options.delimiter ?? (header[1] && `^${header[1].trim()}$`)
  const whole = { label: undefined, text: lines.join('\n'), line: header.length + 1 }
  const parts = delimiter ? split(whole, compiled(delimiter, file)) : [whole]
  // What precedes the first delimiter is an execution only if it has an event.
  const executions = parts.filter((part, at) => (at === 0 ? part.text.search(parser) >= 0 : part.text.trim() !== ''))
  if (executions.length === 0) throw new LogError(file, '', `no event matches the regular expression ${parser.source}`)
  const { execution = 1 } = options
  const chosen = executions.find(({ label }, at) => execution === label || execution === at + 1)
  const names = executions.map(({ label }, at) => (label ? `${at + 1} “${label}”` : at + 1)).join(', ')
  const choices = `${plural(executions.length, 'execution')}: ${shortened(names, 200)}`
  if (!chosen)
    throw new LogError(file, '', `there is no execution ${JSON.stringify(execution)}. The file has ${choices}.`)
  const { events, skipped } = matched(chosen, parser, file)
  const warnings: string[] = []
  if (executions.length > 1 && options.execution === undefined)
    warnings.push(`${file} has ${choices}. Only the first is read; the option execution of openLog chooses another.`)
  if (skipped.length > 0) {
    const [{ line, text }] = skipped
    warnings.push(
      `Skipped text that matches no event in ${plural(skipped.length, 'line')} of ${file}, first in line ${line}: “${shortened(text, 60)}”.`,
    )
  }
  return { events, warnings }
}

function split({ text, line, label }: Execution, delimiter: RegExp): Execution[] {
  const parts: Execution[] = []
  let from = 0
  for (const match of text.matchAll(delimiter)) {
    parts.push({ label, text: text.slice(from, match.index), line })
    const end = match.index + match[0].length
    line += newLines(text.slice(from, end))
    label = match.groups?.trace
    from = end
  }
  return [...parts, { label, text: text.slice(from), line }]
}

function matched({ text, line }: Execution, parser: RegExp, file: string) {
  const events: Event[] = []
  const skipped: { line: number; text: string }[] = []
  const skip = (between: string) => {
    for (const [at, part] of between.split('\n').entries())
      if (part.trim() !== '') skipped.push({ line: line + at, text: part.trim() })
    line += newLines(between)
  }
  let end = 0
  for (const match of text.matchAll(parser)) {
    if (match[0] === '') continue
    skip(text.slice(end, match.index))
    const { host, clock, event, ...fields } = match.groups ?? {}
    if (host === undefined || clock === undefined)
      throw new LogError(file, '', 'the regular expression needs the groups (?<host>...) and (?<clock>...).')
    events.push({ line, host, clock: clockOf(clock, file, line), text: event ?? '', fields: withoutGaps(fields) })
    line += newLines(match[0])
    end = match.index + match[0].length
  }
  skip(text.slice(end))
  return { events, skipped }
}

function compiled(text: string, file: string): RegExp {
  try {
    return new RegExp(text, 'gm')
  } catch (error) {
    throw new LogError(file, '', `this is not a valid regular expression: ${(error as Error).message}.`)
  }
}

function clockOf(text: string, file: string, line: number): Event['clock'] {
  // TLC prints a clock as a string, with escaped quotes.
  const clock = parsed(/^\{\s*\\"/.test(text) ? text.replaceAll('\\"', '"') : text, file, line)
  if (!isObject(clock) || !Object.values(clock).every((count) => Number.isSafeInteger(count) && (count as number) >= 0))
    throw new LogError(
      file,
      `line ${line}`,
      `${text} is not a vector clock. Write the number of events of each host, such as {"a": 1}.`,
    )
  return clock as Event['clock']
}

const newLines = (text: string): number => text.split('\n').length - 1

const withoutGaps = (fields: { readonly [name: string]: string | undefined }): { readonly [name: string]: string } =>
  Object.fromEntries(Object.entries(fields).filter((field): field is [string, string] => field[1] !== undefined))
