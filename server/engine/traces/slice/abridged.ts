/** Chooses the steps of a long counterexample that are drawn. The others are folded, but not called needless. */
import { countBy, uniqBy } from 'es-toolkit'
import { messagesOf } from '../../../common/report/trace/actions.js'
import { isNeedless, isShown } from '../../../common/report/trace/shownSteps.js'
import type { Trace } from '../../../common/report/trace/trace.js'
import { mergedTicks } from '../../../common/wording/trace/mergedTicks.js'
import { evidenceOf } from '../../../common/wording/trace/notes/evidence.js'
import type { Slice } from './slice.js'

/** A trace with no more rows is drawn whole. A longer one is filled up to this many, of which a fold is one. */
const maxRows = 28
/** A step that a node takes this often is a part of a round. It is drawn only if the report names or lists it. */
const minRounds = 3

/** @param named the steps that the report names */
export function abridged(trace: Trace, slice: Slice, named: readonly number[]): Trace {
  const { steps, loop, conditions = [], rules = [] } = trace
  if (mergedTicks(trace).filter(({ step }) => !isNeedless(step)).length <= maxRows) return trace
  const own = [...named, ...rules.map(({ step }) => step)]
  const drawn = [
    ...own,
    ...own.map((step) => evidenceOf(trace).sentIn.get(Object(steps[step - 1].action).message) ?? 0),
    ...conditions.map(({ step }) => step),
    ...firstLosses(trace, slice.end),
    ...endsOfNamedMessages(trace),
    ...numbersIn(trace, (step) => steps[step - 1].judged || (step === slice.end && loop === undefined)),
    ...numbersIn(trace, (step) => step <= slice.end && isShown({ steps, shown: [] }, step)),
  ]
  const shown = new Set([0, ...drawn])
  const counts = countBy(slice.kinds, (kind) => kind)
  const rows = () => shown.size + [...shown].filter((step) => !shown.has(step + 1)).length
  for (const { step } of slice.steps) if (counts[slice.kinds[step - 1]] < minRounds && rows() < maxRows) shown.add(step)
  // Folding a single step saves no room.
  for (const step of [...shown]) if (shown.has(step + 2) || step + 1 === steps.length) shown.add(step + 1)
  return { ...trace, shown: [...shown].filter(Boolean).sort((a, b) => a - b) }
}

const numbersIn = ({ steps }: Trace, fits: (step: number) => unknown): number[] =>
  steps.flatMap((_, index) => (fits(index + 1) ? index + 1 : []))

/** The first loss of each type of message on each link stands for those that repeat it. */
function firstLosses(trace: Trace, end: number): number[] {
  const losses = numbersIn(trace, (step) => step <= end && trace.steps[step - 1].action.type === 'lose')
  return uniqBy(losses, (step) => {
    const { type, from, to } = messagesOf(trace).get(Object(trace.steps[step - 1].action).message)!
    return `${type} ${from} ${to}`
  })
}

/** The steps that send and take the messages which the reason and the line of causes name. */
function endsOfNamedMessages(trace: Trace): number[] {
  const { sentIn, takenIn } = evidenceOf(trace)
  const named = [...messagesOf(trace).values()].filter(({ stuck, judged, lateFor }) => stuck || judged || lateFor)
  return named.flatMap(({ id }) => [sentIn.get(id)!, takenIn.get(id) ?? 0])
}
