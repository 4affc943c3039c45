/** What the diagram says beside a node: why it acted, and those of its changes that matter for the verdict. */

import { actionTraits } from '../../../../server/common/report/actionKinds.js'
import { actionName, actsOn } from '../../../../server/common/report/trace/actions.js'
import { lastProgressOf } from '../../../../server/common/report/trace/shownSteps.js'
import type { Clocks, NodeId, Trace, TraceAction, TraceStep } from '../../../../server/common/report/trace/trace.js'
import { getOrMake } from '../../../../server/common/util/collections.js'
import type { JsonValue } from '../../../../server/common/util/json.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import {
  awaitLine,
  awaitsOf,
  failedCallText,
  isAboutFailure,
  shownChoices,
} from '../../../../server/common/wording/trace/awaits.js'
import { evidenceOf, peersOf } from '../../../../server/common/wording/trace/notes/evidence.js'
import { notedWrites } from '../../../../server/common/wording/trace/notes/notedWrites.js'
import { watcherNote } from '../../../../server/common/wording/trace/notes/watcherNote.js'
import {
  isSetBack,
  lossText,
  shortValueChars,
  writeText,
} from '../../../../server/common/wording/trace/notes/writes.js'
import {
  conditionTexts,
  progressText,
  refusalText,
  refusalWord,
} from '../../../../server/common/wording/trace/traceTexts.js'
import { changesText, eventText, itemText, valueText } from '../../../../server/common/wording/values.js'
import { contextOf } from './states.js'
import { falseSince } from './truth.js'

export interface Note {
  readonly text: string
  /** Shorter text without values, for when space is tight. */
  readonly brief?: string
  /** `fault`: something is lost or wrong. */
  readonly tone: 'cause' | 'change' | 'fault'
  /** True if the trace cannot be understood without the whole text. */
  readonly decides?: boolean
}

/** Largest number of initial values that are noted at a node. */
const maxStartValues = 2

/** Notes for a node in a step, the most important first. Step 0 is the start. */
export function notesOf(trace: Trace, step: number, node: NodeId): Note[] {
  const all = allNotesOf(trace, step, node)
  // A cycle says itself what its transactions read and wrote.
  if (trace.cycle) return all.filter(({ tone }) => tone !== 'change')
  const mark =
    step === falseSince(trace) ? l10n.t('violation begins') : step === lastProgressOf(trace) && progressText()
  if (!mark || step === 0 || actsOn(trace.steps[step - 1].action) !== node) return all
  return [...all.slice(0, 1), { text: mark, tone: 'fault' }, ...all.slice(1)]
}

function allNotesOf(trace: Trace, step: number, node: NodeId): Note[] {
  const operations = trace.cycle ? [] : operationNotes(trace, step, node)
  if (step === 0)
    return [
      ...operations,
      ...choiceNotes(trace, shownChoices(trace.initial.chosen?.[node], trace.initial)),
      ...awaitNotes(trace, trace.initial, node),
      ...clockNotes(trace.initial.clocks, node),
      ...startNotes(trace, node),
    ]
  const taken = trace.steps[step - 1]
  const { action } = taken
  const changes = taken.changes[node] ?? []
  if (actsOn(action) !== node) return [...operations, ...changeNotes(trace, step, node)]
  if (action.type === 'crash') return lossNotes(trace, step, node)
  // Omit an input that starts an operation: the operation's note already describes it.
  const refusals = refusalNotes(trace, step)
  const cause = refusals.length > 0 || (action.type === 'input' && operations.length > 0) ? '' : causeOf(action)
  const failures = (taken.failedCalls ?? []).map(
    (call): Note => ({ text: failedCallText(call), tone: 'fault', decides: true }),
  )
  const brief = withoutValues(cause)
  const decides = action.type === 'input' && brief !== cause
  const isEarly = action.type === 'timer' && (action.isPremature || evidenceOf(trace).early.has(step))
  return [
    ...changes.flatMap((change): Note[] =>
      change.path === 'error' && change.after !== undefined ? [{ text: changesText([change]), tone: 'fault' }] : [],
    ),
    ...(cause && failures.length === 0
      ? [{ text: cause, brief, tone: isEarly ? 'fault' : decides ? 'change' : 'cause', decides } as const]
      : failures),
    ...refusals,
    ...conditionNotes(trace, step),
    ...operations,
    ...choiceNotes(trace, shownChoices(taken.chosen, taken)),
    ...awaitNotes(trace, taken, node),
    ...changeNotes(trace, step, node),
    ...readNotes(trace, step, node),
    ...observedNotes(trace, taken),
  ]
}

/** A refusal that the trace names must be read whole. Any other is said only once. */
function refusalNotes({ steps, reasonSteps, rules }: Trace, step: number): Note[] {
  const { refusal } = steps[step - 1]
  const decides = Boolean(reasonSteps?.includes(step) || rules?.some((rule) => rule.step === step))
  const isNew = (text: string) => steps.findIndex((each) => each.refusal?.text === text) === step - 1
  return refusal && (decides || isNew(refusal.text))
    ? [
        {
          text: refusalText(steps[step - 1]),
          brief: refusalWord(steps[step - 1]),
          tone: decides ? 'fault' : 'cause',
          decides,
        },
      ]
    : []
}

const conditionNotes = (trace: Trace, step: number): Note[] =>
  conditionTexts(trace, step).map((text) => ({ text, tone: 'cause' }))

const withoutValues = (call: string): string => call.replace(/\(.+\)$/s, '')

function causeOf(action: TraceAction): string {
  switch (action.type) {
    case 'deliver':
    case 'duplicate': {
      const connection =
        'connection' in action && l10n.t(action.connection === 'new' ? 'new connection' : 'old connection')
      return [connection, !action.handled && l10n.t('ignored')].filter(Boolean).join(', ')
    }
    case 'event':
      return action.label ?? ''
    case 'timer': {
      const name = action.label ?? action.timer
      const isNamed = action.isOutcome || /time(out|r)| /i.test(name)
      const text = isNamed ? name : l10n.t(/^\d+$/.test(name) ? 'timeout after {0} ms' : 'timer {0}', name)
      return action.isPremature ? l10n.t('premature {0}', text) : text
    }
    case 'input':
      return eventText(action.event)
    case 'byzantine':
      return l10n.t('byzantine')
    default:
      return actionTraits(actionName(action)).words?.label() ?? ''
  }
}

function operationNotes({ operations = [] }: Trace, step: number, node: NodeId): Note[] {
  const own = operations.filter(({ process }) => process === node)
  return [
    ...own
      .filter(({ responded }) => responded === step)
      .map(
        ({ text, result, conflicting }): Note => ({
          text: result === undefined ? l10n.t('{0} is done', text) : l10n.t('{0} returns {1}', text, result),
          brief: result === undefined ? l10n.t('done') : `→ ${result}`,
          tone: conflicting ? 'fault' : 'change',
        }),
      ),
    ...own
      .filter(({ invoked }) => invoked === step)
      .map(({ text }): Note => ({ text: l10n.t('calls {0}', text), brief: text, tone: 'change' })),
  ]
}

function choiceNotes({ steps }: Trace, all: readonly JsonValue[] = []): Note[] {
  // How a call is going to fail is said where it does.
  const chosen = all.filter((choice) => !isAboutFailure(choice) || !steps.some(({ failedCalls }) => failedCalls))
  return chosen.length > 0 ? [{ text: l10n.t('chooses {0}', chosen.map(valueText).join(', ')), tone: 'change' }] : []
}

/** The line at which a handler begins to wait. A file's name crowds the arrows, so it shows only among several. */
function awaitNotes(trace: Trace, { awaits }: Pick<TraceStep, 'awaits'>, node: NodeId): Note[] {
  const first = awaits?.find((each) => each.node === node && each.place)
  if (!first) return []
  const place = awaitLine(first)
  const brief = l10n.t('line {0}', place.split(/:|^line /)[1])
  return [{ text: awaitedFileCount(trace) > 1 ? place : brief, brief, tone: 'cause' }]
}

const fileCounts = new WeakMap<Trace, number>()

const awaitedFileCount = (trace: Trace): number =>
  getOrMake(fileCounts, trace, () => {
    const files = [trace.initial, ...trace.steps]
      .flatMap(awaitsOf)
      .map((each) => awaitLine(each).split(/:|(?<=^line) /)[0])
    return new Set(files.filter(Boolean)).size
  })

/** The values from which a service has made its answer. A long one is left to the label of the answer. */
function readNotes({ initial, steps }: Trace, step: number, node: NodeId): Note[] {
  const values = (steps[step - 1].read ?? []).flatMap((key) => {
    const { nodes } = steps.filter(({ nodes }, at) => at < step && nodes[node]).at(-1) ?? initial
    const value = itemText(contextOf(nodes[node])[key])
    return value.length > shortValueChars ? [] : `${key} = ${value}`
  })
  return values.length > 0 ? [{ text: l10n.t('reads {0}', values.join(', ')), tone: 'change' }] : []
}

const clockNotes = (clocks: Clocks | undefined, node: NodeId): Note[] =>
  areApart(clocks) && node in clocks ? [{ text: l10n.t('clock {0} ms', clocks[node]), tone: 'change' }] : []

/** Do the clocks show different times? */
export const areApart = (clocks: Clocks | undefined): clocks is Clocks => new Set(Object.values(clocks ?? {})).size > 1

/** Notes for the initial context values that affect the verdict and differ among the nodes of a role. */
function startNotes(trace: Trace, node: NodeId): Note[] {
  const { initial, matters } = trace
  const peers = peersOf(trace, node).filter((id) => initial.nodes[id]?.up)
  const textAt = (id: NodeId, key: string) => itemText(contextOf(initial.nodes[id])[key])
  // Skip node names, as in `self` and `peers`: they always differ between nodes.
  const tells = (key: string, text: string) =>
    peers.some((id) => textAt(id, key) !== text) && !peers.some((id) => text.includes(id))
  return (initial.nodes[node].up ? (matters?.[node] ?? []) : [])
    .filter((key) => tells(key, textAt(node, key)))
    .slice(0, maxStartValues)
    .map((key) => ({ text: `${key} = ${textAt(node, key)}`, tone: 'change' }))
}

/**
 * Notes for emitted events and monitor changes. Events are omitted if the trace has operations, which get their own,
 * or if its property reads contexts. So are measurements, which are for plots.
 */
function observedNotes(trace: Trace, step: TraceStep): Note[] {
  const { operations, judged } = trace
  const isOfHandler = step.awaited && step.awaited.node === actsOn(step.action)
  const texts =
    operations || (judged && !isOfHandler)
      ? []
      : step.observed
          .filter((event) => Object(event).type !== 'measure')
          .map(eventText)
          .map((text) => (isOfHandler ? text : l10n.t('emits {0}', text)))
  return [...texts, watcherNote(trace, step)]
    .filter(Boolean)
    .map((text) => ({ text, brief: withoutValues(text), tone: 'change' }))
}

function changeNotes(trace: Trace, step: number, node: NodeId): Note[] {
  const clock = trace.steps[step - 1].changes[node]?.filter(({ path }) => path === 'clock') ?? []
  return [
    ...clock.map((change): Note => ({ text: changesText([change]), tone: 'change' })),
    ...notedWrites(trace, step, node).map(
      (write): Note => ({
        text: writeText(write),
        tone: isSetBack(write) && evidenceOf(trace).centralKeys.has(write.name) ? 'fault' : 'change',
        decides: write.decides,
      }),
    ),
  ]
}

/** A crash always names what it erased, because no later step shows it. */
const lossNotes = (trace: Trace, step: number, node: NodeId): Note[] =>
  notedWrites(trace, step, node).map((write) => {
    const [text, brief] = [lossText(write), write.key].map((what) => l10n.t('loses {0}', what))
    return { text, brief, tone: 'fault', decides: write.decides }
  })
