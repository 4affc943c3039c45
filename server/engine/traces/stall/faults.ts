/** The faults that may have caused a stall: those that the rest of the run does not make up for. */
import { actionTraits } from '../../../common/report/actionKinds.js'
import { actionName, messagesOf, writtenStep } from '../../../common/report/trace/actions.js'
import type { Trace, TraceAction, TraceMessage, TraceStep } from '../../../common/report/trace/trace.js'
import { appendTo } from '../../../common/util/collections.js'
import { stepClause } from '../../../common/wording/steps.js'
import { code } from '../reason/words.js'
import type { Recurs } from './progress.js'

export interface Fault {
  /** Number of the step. */
  readonly step: number
  /** What happens, as a clause. */
  readonly text: string
  /** Id of the message that it hits, if any. */
  readonly message?: string
  /** Number of the step that ends a crash or a partition, if one does. */
  readonly end?: number | undefined
}

/** What happens in a step, as a clause. */
const faultText = (step: TraceStep): string => stepClause(writtenStep(step))

/** Is a message missed from a step on? */
type IsMissed = (message: TraceMessage, step: number) => boolean

const contentOf = ({ from, to, event }: TraceMessage): string => JSON.stringify([from, to, event])
const kindOf = ({ from, to, type }: TraceMessage): string => `${from} ${to} ${type}`
const nameOf = ({ from, to, type }: TraceMessage): string => `${code(type)} from ${from} to ${to}`

/** A message is missed unless an equal one is handled later, or such messages keep being handled. */
export function missedIn(trace: Trace, recurs: Recurs): IsMissed {
  const messages = messagesOf(trace)
  const lastHandled = new Map<string, number>()
  const handled = new Map<string, number[]>()
  for (const [index, { action }] of trace.steps.entries()) {
    if (!('handled' in action && action.handled)) continue
    const message = messages.get(action.message)!
    lastHandled.set(contentOf(message), index + 1)
    appendTo(handled, kindOf(message), index + 1)
  }
  const flowing = new Set([...handled].flatMap(([kind, steps]) => (recurs(steps) ? kind : [])))
  return (message, step) => (lastHandled.get(contentOf(message)) ?? 0) <= step && !flowing.has(kindOf(message))
}

/** All faults but duplicates, partitions that heal, and losses of messages that nobody misses. */
export function lastingFaults(trace: Trace, isMissed: IsMissed): Fault[] {
  const messages = messagesOf(trace)
  const lastHeal = trace.steps.findLastIndex(({ action }) => action.type === 'heal') + 1
  return trace.steps.flatMap(({ action, text, lost = [] }, index): Fault[] => {
    const step = index + 1
    if (action.type === 'event') return [{ step, text }]
    const { isFault, subject } = actionTraits(actionName(action))
    if (action.type === 'partition' && step < lastHeal) return []
    if (isFault && subject !== 'message') return [{ step, text: faultText(trace.steps[index]) }]
    const missed = (action.type === 'lose' ? [action.message] : lost)
      .map((id) => messages.get(id)!)
      .find((message) => isMissed(message, step))
    return missed ? [{ step, text: `${nameOf(missed)} is lost`, message: missed.id }] : []
  })
}

/** Messages that are as good as lost, because they are ignored or still under way at the end. The first of equal ones. */
export function unheardMessages(trace: Trace, isMissed: IsMissed): Fault[] {
  const { steps } = trace
  const arrivals = new Map(steps.map(({ action }, index) => [Object(action).message as string, index + 1]))
  const lost = new Set(steps.flatMap(({ action, lost = [] }) => (action.type === 'lose' ? action.message : lost)))
  const missed = steps.flatMap(({ sent }, index) =>
    sent.flatMap((message) =>
      isMissed(message, index + 1) && !lost.has(message.id) ? { message, at: index + 1 } : [],
    ),
  )
  return [...Map.groupBy(missed, ({ message }) => contentOf(message)).values()]
    .map(([{ message, at }]) => ({
      step: arrivals.get(message.id) ?? at,
      text: `${nameOf(message)} ${arrivals.has(message.id) ? 'arrives, but is ignored' : 'is sent, but never arrives'}`,
      message: message.id,
    }))
    .sort((a, b) => a.step - b.step)
}

/** A crash or a partition, with the stretch of a run in which it is in force. */
export interface Outage extends Fault {
  /** Does it keep a message from its receiver? */
  blocks(message: TraceMessage): boolean
}

export function outagesOf({ steps }: Trace): Outage[] {
  const all: Outage[] = []
  /** By node: the next step after which it is up. */
  const restarts = new Map<string, number>()
  let nextPartition: number | undefined
  for (let step = steps.length; step > 0; step--) {
    const { action, nodes } = steps[step - 1]
    if (action.type === 'crash' || action.type === 'partition') {
      const end = action.type === 'crash' ? restarts.get(action.node) : nextPartition
      all.push({ step, end, text: faultText(steps[step - 1]), blocks: (message) => blocks(action, message) })
    }
    if (action.type === 'partition' || action.type === 'heal') nextPartition = step
    for (const [node, { up }] of Object.entries(nodes)) if (up) restarts.set(node, step)
  }
  return all.reverse()
}

const blocks = (action: TraceAction & { readonly type: 'crash' | 'partition' }, { from, to }: TraceMessage): boolean =>
  action.type === 'crash' ? action.node === to : action.blocked.some(([a, b]) => a === from && b === to)
