/** Verdict on a written run or a log itself: can it happen? */

import type { PropertyReport } from '../../common/report/report.js'
import type { Trace, TraceStep } from '../../common/report/trace/trace.js'
import { capital, number, plural } from '../../common/util/amounts.js'
import { toJson } from '../../common/util/json.js'
import { nodeOf } from '../../common/wording/steps.js'
import { shownValue, stateText, valueText } from '../../common/wording/values.js'
import { inTask, pure } from '../../engine/confinement/index.js'
import { Followed, type FollowedRun, type Middle, writtenStepText } from '../../engine/following/index.js'
import { vectorsOf } from '../../engine/semantics/index.js'
import { Replay } from '../../engine/traces/writer.js'
import type { Written } from './claims.js'
import type { LoggedStep } from './logSteps.js'
import { traceSteps, withPlaces } from './runTrace.js'
import { inSlices } from './slices.js'
import type { SomeOrder } from './someOrder.js'

export async function verdictOf(
  written: Written,
  { runs, entries, stuck, reordered }: Furthest,
  steps: FollowedRun['steps'],
  other: SomeOrder | undefined,
): Promise<Pick<PropertyReport, 'verdict' | 'text' | 'trace'>> {
  const { name, file, signal, earlier } = written
  const placed = file && !written.omitsPlaces ? withPlaces(steps, entries) : steps
  const states = other?.outcome === 'found' ? other.states : runs.states
  const trace = (purpose: Trace['purpose'], text: string) =>
    inSlices(traceSteps(states, placed, { purpose, property: name, text }, earlier), signal)
  const whole = runs.count === entries.length || other?.outcome === 'found'
  if (whole) {
    const isSingle = entries.length === 1
    const text = file
      ? `The log is a behaviour of the model: ${allEntries(entries.length, file)} can happen${orderText(steps, entries)}.`
      : isSingle
        ? 'The step can be taken.'
        : `All ${plural(entries.length, 'step')} can be taken one after the other.`
    return { verdict: 'holds', text, trace: await trace('witness', text) }
  }
  if (runs.full) {
    const each = file ? 'entry' : 'step'
    const text = `More than ${number(runs.how.states)} states fit the first ${plural(runs.count, each)}. Write more into each ${each}, hide less, or raise \`states\`.`
    return { verdict: 'unknown', text }
  }
  if (runs.paths.leftOut || other?.paths.leftOut) {
    const text =
      'No run was found that fits. But hidden steps could send messages without end, ' +
      'and runs with very many messages in flight were left out. Hide less, write down more steps, or raise `states`.'
    return { verdict: 'unknown', text }
  }
  const why = await inTask(() => whyNot(written, runs, stuck))
  const inOrder = reordered
    ? `This is so in the order that explains most entries: ${plural(runs.count, 'other entry')} can come before this one.`
    : 'This is so in the order in which the log is written.'
  if (other?.outcome === 'too many') {
    const text = `${why} ${inOrder} After ${plural(other.tried, 'attempt')} it is unknown whether the log fits in another order. Raise \`states\`, write more into each entry, or set \`order: 'written'\` if the log has the real order.`
    return { verdict: 'unknown', text }
  }
  const nor = "The log fits in no other order that keeps each host's entries in sequence."
  const text = other ? `${why} ${reordered ? `${inOrder} ` : ''}${nor}` : why
  return { verdict: 'violated', text, trace: await trace('violation', text) }
}

export const allEntries = (count: number, file: string): string =>
  `${count === 1 ? 'the only entry' : `all ${plural(count, 'entry')}`} of ${file}`

/**
 * Says whether the entries happened in the written order. If not, names the first entry that has to
 * wait, and the entry it waits for.
 */
function orderText(steps: FollowedRun['steps'], entries: readonly LoggedStep[]): string {
  const order = steps.flatMap(({ entry }) => (entry === undefined ? [] : [entry]))
  let due = 0
  for (const [index, entry] of order.entries()) {
    // A `seen` entry has no step.
    while (due < entry && 'seen' in entries[due].step) due++
    if (entry === due) {
      due++
      continue
    }
    const last = order[order.indexOf(due, index) - 1]
    return `, though not in the order in which they are written: ${entries[due].place} has to wait for ${entries[last].place}`
  }
  return entries.length > 1 ? ' one after the other' : ''
}

// Says in words why a written run cannot go on: which entry is stuck, and what could have happened there.

/** Sentence that says why no run continues with an entry. */
async function whyNot({ file, signal }: Written, runs: Followed, { step: entry, place }: LoggedStep): Promise<string> {
  const fault = file
    ? `${capital(place)} of ${file} is the first entry that the model does not allow: ${writtenStepText(entry)}.`
    : `${capital(place)} cannot happen: ${writtenStepText(entry)}.`
  if ('seen' in entry) return `${fault} In the model ${entry.seen} is ${placesText(runs, entry.seen)} there.`
  const budget = 'timer' in entry && runs.budgetAgainst(entry.timer, entry.at)
  if (budget) return `${fault} The budget of this timer is spent: raise it in \`${budget}\`.`
  const almost = runs.almost(entry)
  const instead = almost.length > 0 ? almost : runs.possible(nodeOf(entry))
  const others = instead.length > 0 ? instead : runs.possible(undefined)
  const replays = new Map<number, Replay>()
  const texts: string[] = []
  for (const { at, from, action } of others) {
    if (!replays.has(at)) replays.set(at, await replayTo(runs, at, signal))
    const step = await inTask(() => pure(() => new Replay(runs.states, '', replays.get(at)).step(from, action)))
    texts.push(`${step.text}${changesText(step.changes)}`)
  }
  const different = [...new Set(texts)]
  const some = different.slice(0, 6).join('; ')
  const more = different.length > 6 ? `; and ${different.length - 6} more` : ''
  if (different.length === 0) return `${fault} Nothing can happen there any more.`
  return `${fault} Possible instead: ${some}${more}.`
}

/** Text of the states in which a node can be after the entries so far. */
function placesText(runs: Followed, node: string): string {
  const texts = runs.localStates(node).map((local) => {
    const { up, snapshot, context } = runs.model.localStates.all[local]
    return up ? `${stateText(snapshot?.value)} ${valueText(toJson(context))}` : 'down'
  })
  const different = [...new Set(texts)]
  return different.length > 4 ? `${different.slice(0, 4).join(', or ')}, or in another state` : different.join(', or ')
}

async function replayTo(runs: Followed, at: number, signal: AbortSignal | undefined): Promise<Replay> {
  const replay = new Replay(runs.states, '')
  // Replay the earlier steps first, because message ids depend on them.
  const { steps, start } = runs.run(at)
  await inTask(() =>
    pure(() => (runs.states.isInitial(start) ? replay.initial(start) : replay.resume(vectorsOf(runs.states, start)))),
  )
  const replayed = function* () {
    for (const { from, action } of steps) yield replay.step(from, action)
  }
  await inSlices(replayed(), signal)
  return replay
}

function changesText(changes: TraceStep['changes']): string {
  const texts = Object.values(changes).flatMap((changed) =>
    changed.map(({ path, after }) => `${path.replace(/^context\./, '')} ${valueText(shownValue(path, after))}`),
  )
  return texts.length > 0 ? ` (${texts.slice(0, 4).join(', ')})` : ''
}

/** The longest part of a log that can be followed. */
interface Furthest {
  readonly runs: Followed
  /** All entries, in the order in which they are followed. */
  readonly entries: readonly LoggedStep[]
  /** The first entry that cannot happen. */
  readonly stuck: LoggedStep
  /** True if `entries` is not in the order of the log. */
  readonly reordered: boolean
}

/**
 * Follows the log in the order that goes furthest. In the written order, an entry can be stuck although it is correct,
 * only because another host's entry is written too late.
 *
 * @param middle where the log goes on. Default: it begins in an initial state.
 */
export async function furthestOf(
  runs: Followed,
  entries: readonly LoggedStep[],
  other: SomeOrder | undefined,
  signal: AbortSignal | undefined,
  middle?: Middle,
): Promise<Furthest> {
  const written = { runs, entries, stuck: entries[runs.count], reordered: false }
  if (!other || other.outcome === 'found' || runs.full) return written
  const { order, next } = other.stuck
  if (order.length <= runs.count || next.length === 0) return written
  const done = new Set(order)
  const rest = entries.flatMap((_, index) => (done.has(index) ? [] : [index]))
  const reordered = [...order, ...rest].map((index) => entries[index])
  const again = await inTask(() => pure(() => new Followed(runs.model, reordered, runs.how, middle)))
  await inSlices(again.follow(order.length), signal)
  if (again.count < order.length) return written
  // Prefer to blame an entry whose action is enabled but whose reported state differs. The other entries may just be
  // waiting for an action that never happens.
  const stuck = (await inTask(() => next.find((index) => again.almost(entries[index].step).length > 0))) ?? next[0]
  return { runs: again, entries: reordered, stuck: entries[stuck], reordered: true }
}
