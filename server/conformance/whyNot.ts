/** Says in words why a written run cannot go on: which entry is stuck, and what could have happened there. */
import { pure } from '../semantics/index.js'
import { Replay } from '../traces/index.js'
import { capital } from '../wire/text/amounts.js'
import { toJson } from '../wire/text/json.js'
import { nodeOf } from '../wire/text/steps.js'
import { shownValue, stateText, valueText } from '../wire/text/values.js'
import type { TraceStep } from '../wire/trace/trace.js'
import type { Written } from './claims.js'
import type { Followed, Possible } from './followed.js'
import type { LoggedStep } from './log/logSteps.js'
import { inSlices } from './slices.js'
import { writtenStepText } from './stepText.js'

/** Sentence that says why no run continues with an entry. */
export async function whyNot(
  { file, signal }: Written,
  runs: Followed,
  { step: entry, place }: LoggedStep,
): Promise<string> {
  const fault = file
    ? `${capital(place)} of ${file} is the first entry that the model does not allow: ${writtenStepText(entry)}.`
    : `${capital(place)} cannot happen: ${writtenStepText(entry)}.`
  if ('seen' in entry) return `${fault} In the model ${entry.seen} is ${placesText(runs, entry.seen)} there.`
  if ('timer' in entry && runs.isOverdrawn(entry.timer, entry.at))
    return `${fault} The budget of this timer is spent: raise it in \`timers\`.`
  const almost = runs.almost(entry)
  const instead = almost.length > 0 ? almost : runs.possible(nodeOf(entry))
  const others = instead.length > 0 ? instead : runs.possible(undefined)
  const after = new AfterRun(runs, signal)
  const texts: string[] = []
  for (const other of others) texts.push(await after.textOf(other))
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

/** Describes steps that could follow the runs so far. The run to each place is replayed once. */
class AfterRun {
  readonly #at = new Map<number, Replay>()

  constructor(
    readonly runs: Followed,
    readonly signal?: AbortSignal,
  ) {}

  async textOf({ at, from, action }: Possible): Promise<string> {
    const before = this.#at.get(at) ?? (await this.#replay(at))
    this.#at.set(at, before)
    const { states } = this.runs
    const { text, changes } = pure(() => new Replay(states, '', before).step(from, action))
    return `${text}${changesText(changes)}`
  }

  async #replay(at: number): Promise<Replay> {
    const replay = new Replay(this.runs.states, '')
    // Replay the earlier steps first, because message ids depend on them.
    const { steps, start } = this.runs.run(at)
    pure(() => (this.runs.states.isInitial(start) ? replay.initial(start) : replay.resume(start)))
    const replayed = function* () {
      for (const { from, action } of steps) yield replay.step(from, action)
    }
    await inSlices(replayed(), this.signal)
    return replay
  }
}

function changesText(changes: TraceStep['changes']): string {
  const texts = Object.values(changes).flatMap((changed) =>
    changed.map(({ path, after }) => `${path.replace(/^context\./, '')} ${valueText(shownValue(path, after))}`),
  )
  return texts.length > 0 ? ` (${texts.slice(0, 4).join(', ')})` : ''
}
