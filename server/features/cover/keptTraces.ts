/**
 * Traces saved as files, for people to read and for `cover` to replay. Each JSON line is a step, with a sentence that
 * says what the node sends in that step.
 */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { readText } from '../../../notebooks/format/encoding.js'
import { subjectOf } from '../../../protocols/model/errorSubject.js'
import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { jsonLinesIn } from '../../common/exchange/logs/jsonLines.js'
import { LogError } from '../../common/exchange/logs/logError.js'
import { recordedStart, recordedSteps } from '../../common/exchange/recorded.js'
import type { SystemLog } from '../../common/report/log.js'
import type { PropertyReport } from '../../common/report/report.js'
import type { Trace, TraceStep } from '../../common/report/trace/trace.js'
import { capital, listed } from '../../common/util/amounts.js'
import { appendTo } from '../../common/util/collections.js'
import { fromJson } from '../../common/util/json.js'
import { stepText } from '../../common/wording/steps.js'
import { eventText } from '../../common/wording/values.js'
import { makeFolder, writeNew } from '../../runtime/execution/files.js'
import { UntranslatedEntry } from '../../tools/replay/index.js'
import { judged, placing, taskOfLog } from '../../tools/replay/replayRun.js'

const ending = '.jsonl'

/** The result of replaying a saved trace. */
export type Taken = Pick<PropertyReport, 'verdict' | 'text' | 'trace'>

/** A trace as text. */
export interface KeptTrace {
  /** Name of the file, without its ending. */
  readonly name: string
  readonly text: string
}

/** The traces of a folder, in the order of their names. @throws ProtocolError if it is not a folder */
export function readTraces(folder: string): KeptTrace[] {
  if (!existsSync(folder)) return []
  if (!statSync(folder).isDirectory()) throw new ProtocolError(`${folder} is a file. Choose a folder for the traces.`)
  const files = readdirSync(folder).filter((file) => file.endsWith(ending))
  return files.sort().map((file) => ({
    name: file.slice(0, -ending.length),
    text: readText(readFileSync(join(folder, file)), file),
  }))
}

/** Writes a trace into a new file. @returns a warning if that fails, or if the file exists */
export function writeTrace(folder: string, { name, text }: KeptTrace): string | undefined {
  try {
    makeFolder(folder)
    writeNew(join(folder, `${name}${ending}`), text)
    return undefined
  } catch (error) {
    return `Not all traces could be kept in "${folder}": ${(error as Error).message}.`
  }
}

/**
 * The trace as text. The first line says what the trace is for.
 *
 * @param hasStates whether the lines need the states of the nodes, because a step alone may lead to several states
 */
export function textOf(trace: Trace, title: string, hasStates: boolean): string {
  const [first, ...others] = trace.nodes.map(({ id }) =>
    hasStates ? recordedStart(id, trace.initial.nodes[id]) : { seen: id },
  )
  const starts = [{ ...first, text: title }, ...(hasStates ? others : [])]
  const steps = recordedSteps(trace).map(({ state, context, ...step }, index) => ({
    ...step,
    ...(hasStates && state !== undefined && { state, context }),
    ...sentIn(trace.steps[index]),
  }))
  return [...starts, ...steps].map((line) => `${JSON.stringify(line)}\n`).join('')
}

/** What a trace is for, as its first line says. */
export const titleOf = (trace: KeptTrace): string => logOf(trace).entries[0].text

function logOf({ name, text }: KeptTrace): SystemLog {
  const file = `${name}${ending}`
  const entries = jsonLinesIn(text.split(/\r\n?|\n/), file)
  if (entries.length === 0) throw new LogError(file, '', 'the file is empty.')
  return { type: 'log', version: 1, file, format: 'jsonl', entries }
}

/** Sentence that says what a node sends: `voter1 sends yes to candidate1`. */
function sentIn({ sent }: TraceStep): { readonly text?: string } {
  const receivers = new Map<string, string[]>()
  for (const { from, to, event } of sent) {
    const words = `${from} sends ${eventText(fromJson(event) as { readonly type: string })}`
    appendTo(receivers, words, to)
  }
  const sentences = [...receivers].map(([words, names]) => `${words} to ${listed(names)}`)
  return sentences.length > 0 ? { text: sentences.join('; ') } : {}
}

/**
 * Replays the steps of a saved trace.
 *
 * @param folder folder of the file, for the advice; `undefined` if there is no file
 * @returns `violated` if the protocol cannot take them any more, or if a node sends something else
 */
export async function takenAgain(
  protocol: Protocol,
  trace: KeptTrace,
  folder: string | undefined,
  signal: AbortSignal | undefined,
): Promise<Taken> {
  const taken = await taking(protocol, trace, signal)
  if (taken.verdict === 'holds') return taken
  const file = `${trace.name}${ending}`
  const path = folder === undefined ? file : `${basename(folder)}/${file}`
  const renew = `If the protocol is right, delete ${path} and run this again: then it gets a new trace.`
  return { ...taken, text: `${taken.text} ${renew}` }
}

async function taking(protocol: Protocol, kept: KeptTrace, signal: AbortSignal | undefined): Promise<Taken> {
  try {
    const log = logOf(kept)
    const task = taskOfLog({ ...protocol, properties: {} } as Protocol, log, { hidden: [], order: 'written', signal })
    const report = await placing(protocol, new Error().stack ?? '', () => judged({ ...task, omitsPlaces: true }))
    const [found] = Object.values(report.properties)
    const { trace } = found
    const difference = found.verdict === 'holds' && trace ? differenceFrom(log, trace) : undefined
    const { verdict, text: told } = difference ? { verdict: 'violated' as const, text: difference } : found
    return { verdict, text: told, ...(trace && { trace }) }
  } catch (error) {
    // The file uses names that the protocol lacks. The error's advice about `conforms` does not apply here.
    if (error instanceof UntranslatedEntry) return { verdict: 'violated', text: error.problem }
    if (!(error instanceof LogError || subjectOf(error).log)) throw error
    return { verdict: 'violated', text: (error as Error).message }
  }
}

/** Compares what the nodes send with what the file's sentences say they send. @returns the first difference */
function differenceFrom({ entries, file }: SystemLog, { steps }: Trace): string | undefined {
  const taken = entries.filter(({ step }) => step && !('seen' in step))
  for (const [index, { step = {}, text, place }] of taken.entries()) {
    const { text: sent = 'nothing is sent' } = sentIn(steps[index])
    if (text === sent || text === stepText(step) || !text.includes(' sends ')) continue
    return `${capital(place)} of ${file} says: ${text}. In the protocol ${sent}.`
  }
  return undefined
}
