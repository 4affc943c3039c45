/** Rows of the diagram. A row shows one step, or several steps together. */

import type { SourceLink } from '../../../../server/common/report/sourcePosition.js'
import { type Abridged, storyOf } from '../../../../server/common/report/trace/shownSteps.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { foldText } from '../../../../server/common/wording/trace/folds.js'
import { numbersText, tickText, timePassingIn } from '../../../../server/common/wording/trace/mergedTicks.js'

export interface Slot {
  /**
   * `step`: one step, or the initial state. `time`: several ticks. `folded`: steps that are left out. `gap`: an empty
   * row, because only the trace beside this one has a step there.
   */
  readonly kind: 'step' | 'time' | 'folded' | 'gap'
  /** Numbers of the first and the last step in the row; 0 is the initial state. For a gap, the step before it. */
  readonly first: number
  readonly last: number
  /** In a schedule: the one step of the row that is not machinery, and what it does. */
  readonly said?: { readonly step: number; readonly text: string; readonly link: Partial<SourceLink> }
}

/**
 * Divides the steps into rows. Successive ticks share a row, and so do successive hidden steps. The initial state and
 * the last step are always visible, except for the end of an abridged loop. A row never contains steps from before and after the
 * beginning of a loop.
 *
 * @param shown is a step visible?
 * @param opened the folded rows to expand into one row per step, each identified by the number of its first step
 */
export function slotsOf(
  trace: Abridged & Pick<Trace, 'loop'>,
  shown: (step: number) => boolean = () => true,
  opened: ReadonlySet<number> = new Set(),
): Slot[] {
  const { steps, loop } = trace
  const slots: Slot[] = [{ kind: 'step', first: 0, last: 0 }]
  const kindOf = (step: number): Slot['kind'] => {
    if ((step < steps.length || storyOf(trace)) && !shown(step)) return 'folded'
    return steps[step - 1].action.type === 'tick' ? 'time' : 'step'
  }
  for (let first = 1; first <= steps.length;) {
    const kind = kindOf(first)
    let last = first
    while (kind !== 'step' && last < steps.length && last !== loop && kindOf(last + 1) === kind) last++
    if (kind !== 'step' && opened.has(first)) {
      for (let step = first; step <= last; step++) slots.push({ kind: 'step', first: step, last: step })
    } else slots.push({ kind: kind === 'time' && first === last ? 'step' : kind, first, last })
    first = last + 1
  }
  return slots
}

/** For each step, the index of its row in `slots`. */
export function slotOfSteps(slots: readonly Slot[]): readonly number[] {
  const found: number[] = []
  slots.forEach(({ kind, first, last }, slot) => {
    if (kind !== 'gap') for (let step = first; step <= last; step++) found[step] = slot
  })
  return found
}

/** Numbers of a slot's steps: `4` or `4–7`. @param before number of steps of the run before the trace begins */
export const slotNumber = ({ kind, first, last, said }: Slot, before = 0): string =>
  kind === 'gap' ? '' : said ? String(said.step) : numbersText(first + before, last + before)

/** Text of a slot with several steps. */
export function slotText({ kind, first, last }: Slot, trace: Trace): string {
  if (kind === 'time') return tickText(timePassingIn(trace.steps.slice(first - 1, last)))
  return kind === 'folded' ? foldText(trace, first, last) : ''
}
