/** The rows of a schedule. Steps that are only machinery share the row that they lead to. */

import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { awaitLine } from '../../../../server/common/wording/trace/awaits.js'
import type { Entry, Schedule } from '../../../../server/common/wording/trace/schedule/entries.js'
import { entryText } from '../../../../server/common/wording/trace/schedule/lines.js'
import type { Slot } from '../reading/slots.js'

/** @param opened the rows to expand into one row per step, each identified by the number of its first step */
export function scheduleSlots(
  { steps, loop }: Trace,
  schedule: Schedule,
  shown: (step: number) => boolean,
  opened: ReadonlySet<number>,
): Slot[] {
  const slotAt = (step: number, kind: Slot['kind'] = 'step'): Slot => {
    const entries = kind === 'step' && schedule.entries.get(step)
    return { kind, first: step, last: step, ...(entries && { said: saidIn(schedule, entries) }) }
  }
  const slots: Slot[] = [{ kind: 'step', first: 0, last: 0 }]
  let first = 1
  for (let step = 1; step <= steps.length; step++) {
    const isEnd = step === steps.length || step === loop
    const previous = slots[slots.length - 1]
    const mayJoin = previous.last > 0 && previous.last !== loop
    if (schedule.entries.has(step)) {
      const kind =
        step < steps.length && !shown(step) ? 'folded' : steps[step - 1].action.type === 'tick' ? 'time' : 'step'
      if (mayJoin && kind !== 'step' && kind === previous.kind) slots[slots.length - 1] = { ...previous, last: step }
      else slots.push({ ...slotAt(step, kind), first })
    } else if (!isEnd) continue
    else if (mayJoin) slots[slots.length - 1] = { ...previous, last: step }
    else slots.push({ ...slotAt(step), first })
    first = step + 1
  }
  return slots.flatMap((slot) =>
    opened.has(slot.first) && slot.first > 0
      ? Array.from({ length: slot.last - slot.first + 1 }, (_, at) => slotAt(slot.first + at))
      : slot,
  )
}

function saidIn({ columns }: Schedule, entries: readonly Entry[]): NonNullable<Slot['said']> {
  const [{ step, awaited }] = entries
  const texts = entries.map((entry) =>
    entry.column === undefined ? entryText(entry) : `${columns[entry.column].name}: ${entryText(entry)}`,
  )
  const place = awaited?.place && `(${awaitLine(awaited)})`
  const text = [texts.join('; '), place].filter(Boolean).join(' ')
  return { step, text, link: { place, at: awaited?.place?.at } }
}
