/** Long runs that show what grows: a calm one delivers messages soon, and a hasty one lets them pile up. */
import { groupBy } from '../../../common/wire/collections.js'
import type { Growing } from '../../../common/wire/estimate.js'
import { now } from '../../confinement/index.js'
import {
  ActionKind,
  copyInto,
  copyOf,
  indexIn,
  isDelivery,
  isFault,
  type Model,
  mapSteps,
  Successors,
  type VectorPair,
} from '../../semantics/index.js'
import { workOf } from '../parts.js'
import { Random } from '../random.js'
import { Growth, recordsOfRun } from './growth.js'

/** Steps of a walk. Messages pile up much faster than a term rises. */
const lengths = { calm: 600, hasty: 120 }
/** Limits of the walk to a ceiling. Each step copies a growing collection or mailbox, so their `size` has one too. */
const farthest = { steps: 256 * lengths.calm, size: 1000, ms: 10_000 }

interface Visit extends VectorPair {
  readonly inFlight: number
  readonly isByDelivery?: boolean
  /** The timer that has led here, if it has sent something. */
  readonly sender?: string | undefined
}

export class LongWalks {
  readonly growing: Growing[] = []
  /** Names of the values that {@link seekCeiling} has seen stop growing. */
  readonly capped: string[] = []
  readonly #successors: Successors
  readonly #random = new Random(1)
  #generated = 0
  /** Has the latest walk run out of new states? */
  #isExhausted = false
  #takesFaults = false

  /** @param maxWork of each walk */
  constructor(
    readonly model: Model,
    readonly maxWork: number,
  ) {
    this.#successors = new Successors(model)
  }

  *seekGrowth(): Iterable<unknown> {
    const growth = new Growth(this.model, recordsOfRun(this.model))
    const calm = yield* this.#walk(lengths.calm, (next) => this.#calmMerit(next))
    growth.measureAlong(calm.map(({ configuration }) => configuration))
    // With `growing`, a search may end although numbers rise.
    if (!this.model.protocol.growing) this.growing.push(...growth.all)
    this.#notePile(yield* this.#walk(lengths.hasty, ({ inFlight }) => inFlight, true))
  }

  /** A value that rises only after faults, such as an incarnation number, needs a second walk. */
  *seekCeiling(): Iterable<void> {
    for (this.#takesFaults of [false, true]) {
      const growth = yield* this.#walkToCeiling()
      if (growth.found && !this.#isExhausted) return
      this.capped.push(...growth.risen.map(({ of }) => of))
    }
  }

  /** Walks on until nothing grows any more, be it for a guard, a budget or a modulus. */
  *#walkToCeiling(): Generator<void, Growth> {
    const deadline = now() + farthest.ms
    const visited: Int32Array[] = []
    const measured = (): Growth => {
      const growth = new Growth(this.model)
      growth.measureAlong(visited)
      return growth
    }
    for (const { configuration, inFlight } of this.#walk(farthest.steps, (next) => this.#calmMerit(next))) {
      if (visited.push(configuration) > farthest.steps || inFlight > farthest.size || now() > deadline) break
      yield
      // Measure whenever the steps have doubled.
      if (!Number.isInteger(Math.log2(visited.length / lengths.calm))) continue
      const { all, risen } = measured()
      if (risen.length > 0 && all.length === 0) break
      if (all.some(({ unit, largest }) => unit !== 'value' && largest > farthest.size)) break
    }
    return measured()
  }

  /** Messages come first. But an epoch rises only if a timer is early now and then. */
  #calmMerit({ isByDelivery, inFlight }: Visit): number {
    if (isByDelivery) return 1
    return inFlight <= 2 * this.model.nodes.length && this.#random.below(16) === 0 ? 2 : 0
  }

  /**
   * A run that repeats no state. It backs out of dead ends.
   *
   * @param merit of a step, to which chance adds up to 1
   * @returns no states if it has found no run of that length
   */
  *#walk(length: number, merit: (next: Visit) => number, needsTimers = false): Generator<Visit, Visit[]> {
    const seen = new Set<string>()
    const run: Visit[] = []
    const lastWork = this.#work + this.maxWork
    this.#successors.initialise()
    const untried = [[this.#visit()]]
    while (run.length < length) {
      this.#isExhausted = untried.length === 0
      if (this.#isExhausted || this.#work > lastWork) return []
      const visit = untried.at(-1)!.pop()
      if (!visit) {
        untried.pop()
        run.pop()
        continue
      }
      const key = `${visit.configuration}|${visit.network}`
      if (seen.has(key)) continue
      seen.add(key)
      const next = this.#after(visit)
      // The orders in which the last messages can arrive would use up the work.
      if (needsTimers && visit.sender && next.every(({ isByDelivery }) => isByDelivery)) continue
      const ranked = next.map((each) => ({ each, rank: merit(each) + this.#random.below(1000) / 1000 }))
      untried.push(ranked.sort((one, other) => one.rank - other.rank).map(({ each }) => each))
      // Forgetting old alternatives bounds the memory.
      untried.at(-2 * lengths.calm)?.splice(0)
      run.push(visit)
      yield visit
    }
    return run
  }

  get #work(): number {
    return workOf({ generated: this.#generated, localSteps: this.model.localStates.all.length })
  }

  #after(from: Visit): Visit[] {
    copyInto(this.#successors, from)
    return mapSteps(this.#successors, ({ kind, a, b }, step) => {
      this.#generated++
      if (isFault(kind) && !this.#takesFaults) return []
      const hasSent = kind === ActionKind.timer && step?.sent.length
      const sender = hasSent ? this.model.localStates.all[from.configuration[a]].timers[indexIn(b)].name : undefined
      return { ...this.#visit(), isByDelivery: isDelivery(kind), sender }
    }).flat()
  }

  #visit(): Visit {
    const inFlight = this.#successors.network.reduce((sum, mailbox) => sum + this.model.mailboxes.count(mailbox), 0)
    return { ...copyOf(this.#successors), inFlight }
  }

  /** Notes the fullest mailbox, if timers still fill the network in the last third of a run. */
  #notePile(run: readonly Visit[]): void {
    const { mailboxes, nodes } = this.model
    const late = run.slice(-run.length / 3)
    const before = Math.max(...run.slice(0, -late.length).map(({ inFlight }) => inFlight))
    const senders = late.flatMap(({ sender, inFlight }) => (sender && inFlight > before ? sender : []))
    if (senders.length < 3 || mailboxes.discipline === 'set') return
    const [[timer]] = [...groupBy(senders, (name) => name).values()].sort((one, other) => other.length - one.length)
    const counts = [...late.at(-1)!.network].map((mailbox) => mailboxes.count(mailbox))
    const largest = Math.max(...counts)
    const { role } = nodes[counts.indexOf(largest)]
    this.growing.push({ of: role, site: { role, path: '' }, unit: 'messages', largest, timer })
  }
}
