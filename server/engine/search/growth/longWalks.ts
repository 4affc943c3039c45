/**
 * Long runs that show what grows. A calm one delivers messages soon, and a hasty one lets them pile up. A starved one
 * never delivers one type of message, so that a node which would soon finish has to retry for ever.
 */
import { groupBy } from '../../../common/wire/collections.js'
import type { Growing } from '../../../common/wire/estimate.js'
import { evaluate, now } from '../../confinement/index.js'
import {
  ActionKind,
  copyInto,
  copyOf,
  indexIn,
  isAboutMessage,
  isDelivery,
  isFault,
  type Model,
  mapSteps,
  nowhere,
  Successors,
  type VectorPair,
  Views,
} from '../../semantics/index.js'
import { workOf } from '../parts.js'
import { Random } from '../random.js'
import { Growth, recordsOfRun } from './growth.js'
import { carries, eachEntry, stepsOf, valuesAt } from './sites.js'

/** Steps of a walk. Messages pile up much faster than a term rises. */
const lengths = { calm: 600, hasty: 120, starved: 200 }
/** Limits of the walk to a ceiling. Each step copies a growing collection or mailbox, so their `size` has one too. */
const farthest = { steps: 256 * lengths.calm, starved: 4 * lengths.calm, size: 1000, ms: 10_000 }

interface Visit extends VectorPair {
  readonly inFlight: number
  readonly isByDelivery?: boolean
  /** The message whose delivery has led here. */
  readonly message?: object | undefined
  /** The timer that has led here, if it has sent something. */
  readonly sender?: string | undefined
}

export class LongWalks {
  readonly growing: Growing[] = []
  /** Names of the values that {@link seekCeiling} has seen stop growing. */
  capped: string[] = []
  /** Names of the growing numbers that only take over the values of others. */
  readonly copies = new Set<string>()
  /** The configuration in which the walks begin. */
  start: Int32Array = new Int32Array()
  readonly #successors: Successors
  readonly #views: Views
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
    this.#views = new Views(model)
  }

  *seekGrowth(): Iterable<unknown> {
    const starved = yield* this.#starvedWalks()
    // If only starved runs are endless, the calm walk would back out of dead ends until its work is used up.
    const share = starved.some((run) => this.#growthAlong(run).length > 0) ? 1 / 8 : 1
    const calm = yield* this.#walk(lengths.calm, (next) => this.#calmMerit(next), share * this.maxWork)
    for (const run of [calm, ...starved]) this.#noteValues(run)
    this.#notePile(yield* this.#walk(lengths.hasty, ({ inFlight }) => inFlight, this.maxWork, true))
  }

  /** Takes only the starved walks, which are the runs that a search for bugs lacks. */
  *seekRetries(): Iterable<unknown> {
    for (const run of yield* this.#starvedWalks()) this.#noteValues(run)
  }

  /** A bound on the others also bounds the copies. */
  withoutCopies(growing: readonly Growing[]): readonly Growing[] {
    const others = growing.filter(({ of }) => !this.copies.has(of))
    return others.some(({ unit }) => unit === 'value') ? others : growing
  }

  /** Notes the values that grow without a ceiling while one type of message is late. */
  *#seekEndlessRetries(): Iterable<unknown> {
    yield* this.#learnMessages()
    for (const type of this.#messageTypes()) {
      if (this.#growthAlong(yield* this.#starvedWalk(lengths.starved, type)).length === 0) continue
      const growth = yield* this.#walkToCeiling(this.#starvedWalk(farthest.starved, type), recordsOfRun(this.model))
      if (growth.found && !this.#isExhausted) {
        this.growing.push(...growth.all)
        return this.#uncap(growth)
      }
      this.capped.push(...growth.risen.map(({ of }) => of))
    }
  }

  /** A value that rises only after faults, such as an incarnation number, needs one more walk. */
  *seekCeiling(): Iterable<unknown> {
    yield* this.#seekEndlessRetries()
    if (this.growing.length > 0) return
    for (this.#takesFaults of [false, true]) {
      const growth = yield* this.#walkToCeiling(this.#walk(farthest.steps, (next) => this.#calmMerit(next)))
      if (growth.found && !this.#isExhausted) return this.#uncap(growth)
      this.capped.push(...growth.risen.map(({ of }) => of))
    }
  }

  /** A value that stops in one kind of run may grow for ever in another. */
  #uncap({ all }: Growth): void {
    this.capped = this.capped.filter((name) => !all.some(({ of }) => of === name))
  }

  /** Walks on until nothing grows any more, be it for a guard, a budget or a modulus. */
  *#walkToCeiling(walk: Iterable<Visit>, fewestRecords?: number): Generator<void, Growth> {
    const deadline = now() + farthest.ms
    const visited: Int32Array[] = []
    const measured = (): Growth => {
      const growth = new Growth(this.model, fewestRecords)
      growth.measureAlong(visited)
      return growth
    }
    for (const { configuration, inFlight } of walk) {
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

  *#starvedWalks(): Generator<unknown, Visit[][]> {
    yield* this.#learnMessages()
    const runs: Visit[][] = []
    for (const type of this.#messageTypes()) runs.push(yield* this.#starvedWalk(lengths.starved, type))
    return runs
  }

  /** A model knows only the messages of the steps that it has taken. */
  #learnMessages(): Iterable<unknown> {
    return this.#starvedWalk(lengths.starved)
  }

  /** Includes those that the caller's walks are the first to send. */
  *#messageTypes(): Iterable<string> {
    const types = new Set<string>()
    for (const { sent } of this.model.envelopes.all) if (types.size < types.add(sent.type).size) yield sent.type
  }

  #growthAlong(run: readonly Visit[]): Growing[] {
    // With `growing`, a search may end although numbers rise.
    if (this.model.protocol.growing) return []
    const growth = new Growth(this.model, recordsOfRun(this.model))
    growth.measureAlong(run.map(({ configuration }) => configuration))
    return growth.all
  }

  #noteValues(run: readonly Visit[]): void {
    for (const found of this.#growthAlong(run)) {
      if (!this.growing.some(({ of, unit }) => of === found.of && unit === found.unit)) {
        this.growing.push(found)
        if (found.unit === 'value') this.copies.add(found.of)
      }
      if (found.unit === 'value' && !this.#isCopied(found, run)) this.copies.delete(found.of)
    }
  }

  /** Has each new maximum of a number arrived in a message? The entries of a list mostly record a counter, too. */
  #isCopied({ site }: Growing, run: readonly Visit[]): boolean {
    const { nodes, localStates } = this.model
    const steps = stepsOf(site!.path)
    let largest = 0
    return (
      steps.includes(eachEntry) ||
      run.every(({ configuration, message }, at) => {
        const contexts = nodes.flatMap(({ role }, node) =>
          role === site!.role ? [localStates.all[configuration[node]].context] : [],
        )
        const numbers = contexts.flatMap((each) => valuesAt(each, steps)).filter((each) => typeof each === 'number')
        const before = largest
        largest = Math.max(largest, ...numbers.map(Math.abs))
        return at === 0 || largest === before || carries(message, largest)
      })
    )
  }

  /** @returns no states if the run has ended early */
  *#starvedWalk(length: number, withheld?: string): Generator<Visit, Visit[]> {
    const { mailboxes, envelopes, clock, protocol } = this.model
    // A message that waits would be tried on each new local state. Only here does it make no difference to drop it.
    const mayDrop = protocol.network.order !== 'fifo' && !clock && !protocol.within && !protocol.capacity
    const kept = (envelope: number) => (envelopes.all[envelope].sent.type === withheld ? nowhere : envelope)
    const lastWork = this.#work + this.maxWork
    const run = [this.#begin()]
    while (run.length < length) {
      const next = this.#after(run.at(-1)!, withheld)
      this.#isExhausted = next.length === 0
      if (this.#isExhausted || this.#work > lastWork) return []
      const deliveries = next.filter(({ isByDelivery }) => isByDelivery)
      const choices = deliveries.length > 0 && this.#random.below(16) > 0 ? deliveries : next
      const visit = choices[this.#random.below(choices.length)]
      if (mayDrop) visit.network.set(visit.network.map((mailbox) => mailboxes.map(mailbox, kept)))
      run.push(visit)
      yield visit
    }
    return run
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
  *#walk(
    length: number,
    merit: (next: Visit) => number,
    maxWork = this.maxWork,
    needsTimers = false,
  ): Generator<Visit, Visit[]> {
    const seen = new Set<string>()
    const run: Visit[] = []
    const lastWork = this.#work + maxWork
    const untried = [[this.#begin()]]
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

  #begin(): Visit {
    this.#successors.initialise()
    const visit = this.#visit()
    this.start = visit.configuration
    return visit
  }

  /** @param withheld type of the messages that may be lost, but not delivered */
  #after(from: Visit, withheld?: string): Visit[] {
    const { envelopes, localStates } = this.model
    // A long queue has few steps, but the semantics looks at each of its messages.
    this.#generated += from.inFlight
    copyInto(this.#successors, from)
    const all = mapSteps(this.#successors, ({ kind, a, b }, step) => {
      this.#generated++
      const message = isAboutMessage(kind) ? envelopes.all[a].sent : undefined
      const isWithheld = message !== undefined && message.type === withheld
      if (isWithheld ? kind !== ActionKind.lose : isFault(kind) && !this.#takesFaults) return []
      const hasSent = kind === ActionKind.timer && step?.sent.length
      const sender = hasSent ? localStates.all[from.configuration[a]].timers[indexIn(b)].name : undefined
      return { ...this.#visit(), isByDelivery: isDelivery(kind), message, sender }
    })
    return all.flat().filter((visit) => this.#isInside(visit))
  }

  #isInside({ configuration, network }: Visit): boolean {
    const { within } = this.model.protocol
    return !within || evaluate('within', () => Boolean(within(this.#views.of(configuration, network) as never)))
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
