/**
 * Matches a live log in stretches of entries. Each stretch starts from the possible end states of the previous one. Old
 * stretches are discarded, so the cost of a new entry does not depend on the length of the log.
 */
import type { RunStepKind } from '../../../../protocols/model/index.js'
import type { PropertyReport } from '../../../common/report/report.js'
import { sumOf } from '../../../common/util/collections.js'
import { pure } from '../../../engine/confinement/index.js'
import {
  EntryPaths,
  Followed,
  type FollowedRun,
  type Following,
  type HiddenSteps,
  hiddenStepsOf,
  type Middle,
} from '../../../engine/following/index.js'
import { StateSpace } from '../../../engine/properties/index.js'
import { emptyMailbox, Model } from '../../../engine/semantics/index.js'
import type { Written } from '../../../tools/replay/claims.js'
import type { LoggedStep } from '../../../tools/replay/logSteps.js'
import { Precedence } from '../../../tools/replay/precedence.js'
import { violationsOf } from '../../../tools/replay/report.js'
import { furthestOf, verdictOf } from '../../../tools/replay/runVerdict.js'
import { inSlices } from '../../../tools/replay/slices.js'
import { SomeOrder } from '../../../tools/replay/someOrder.js'
import { OldMessages } from './oldMessages.js'

/** A batch of consecutive entries that were matched together. */
interface Stretch {
  readonly entries: readonly LoggedStep[]
  /** Ids of the states in which the system may be before the first of these entries. */
  readonly starts: readonly number[]
  readonly runs: Followed
}

/** The part of a run that covers consecutive stretches, with their log entries. */
interface PartOfRun extends FollowedRun {
  readonly entries: readonly LoggedStep[]
}

export interface GrowingOptions extends Omit<Following, 'hidden'> {
  readonly hidden: readonly RunStepKind[]
  /** True if the entries of different hosts may be logged out of order. */
  readonly reorders: boolean
  /** Minimum number of local states before the model's tables are rebuilt to free memory. Default: 50,000. */
  readonly leastLocals?: number
}

/** Number of recent entries that are kept, and thus how many positions too late an entry may be logged. */
export const maxKept = 1000
/** Window sizes to try in turn: how many already matched entries a search for another order may rearrange. */
const reaches = [0, 16, 128, maxKept]
/** If several runs still match after this many entries, the first is taken to be the real one. */
const maxOpen = 500
/** Largest number of possible runs that are compared. */
const maxCompared = 20

export class GrowingRun {
  #states: StateSpace
  #paths: EntryPaths
  #how: Following
  #old: OldMessages | undefined
  #stretches: Stretch[] = []
  /** Entries that no run fits so far. */
  #pending: readonly LoggedStep[] = []
  /** Ids of the states in which the system can be after all matched entries. */
  #ends: readonly number[]
  /** Number of steps in the discarded beginning of the run. */
  #earlier = 0
  /** Index of the first batch of entries (`Stretch`) that more than one run may still match. */
  #open = 0
  /** The causes of each entry: entries that happened before it, wherever they are in the log. */
  readonly #causes = new WeakMap<LoggedStep, readonly LoggedStep[]>()
  /** First entries that mention a partition or its end, because these steps can be hidden, too. */
  readonly #partitions: LoggedStep[] = []
  /** Number of entries matched so far. */
  count = 0

  /** Number of local states at which `#renew` next rebuilds the model's tables. */
  #maxLocals: number

  constructor(
    model: Model,
    readonly written: Written,
    readonly options: GrowingOptions,
  ) {
    this.#states = pure(() => new StateSpace(model))
    this.#ends = this.#states.initial
    this.#maxLocals = this.#leastLocals
    this.#how = this.#following()
    this.#paths = this.#newPaths()
  }

  get states(): StateSpace {
    return this.#states
  }

  /** The current model. Any call of {@link take} may replace it. */
  get model(): Model {
    return this.#states.model
  }

  /** The first entry that fits in no order so far; `undefined` if all fit. */
  get stuck(): LoggedStep | undefined {
    return this.#pending[0]
  }

  /** Number of entries that are held up, including the one that is {@link stuck}. */
  get waiting(): number {
    return this.#pending.length
  }

  /** Matches new entries. @throws the signal's reason if it aborts; call this method again to resume */
  async take(entries: readonly LoggedStep[], signal: AbortSignal | undefined): Promise<void> {
    for (const entry of entries) {
      const causes = entry.causes?.map((cause) => entries[cause])
      if (causes) this.#causes.set(entry, causes)
    }
    this.#notePartitions(entries)
    this.#pending = [...this.#pending, ...entries]
    if (this.model.localStates.all.length > this.#maxLocals) await this.#renew()
    while (this.#pending.length > 0) {
      const runs = this.#followed(this.#pending, this.#middle())
      await inSlices(runs.follow(this.#pending.length), signal)
      if (runs.count > 0) this.#add({ entries: this.#pending.slice(0, runs.count), starts: this.#ends, runs })
      this.#pending = this.#pending.slice(runs.count)
      if (this.#pending.length > 0 && (runs.full || !(await this.#reorder(signal)))) return
    }
  }

  /**
   * Properties that the log violates, with a trace of the latest steps. While several runs fit, all of them must
   * violate a property. After {@link maxOpen} ambiguous entries, or at the end of the log, the first run decides.
   */
  async violations(isKnown: (property: string) => boolean, isLast: boolean): Promise<Record<string, PropertyReport>> {
    const [first, ...others] = this.#ends
    const length = sumOf(this.#stretches.slice(this.#open), ({ entries }) => entries.length)
    const isDecided = others.length === 0 || isLast || length > maxOpen
    const found = isDecided || others.length < maxCompared ? [...this.#judged(first, isKnown)] : []
    const isInAll = (property: string) => others.every((end) => this.#judged(end, isKnown).has(property))
    const violated = new Set(isDecided ? found : found.filter(isInAll))
    const reports = violated.size > 0 ? await this.#reports(first, violated) : {}
    if (isDecided) this.#open = this.#stretches.length
    return reports
  }

  /** Verdict on the entry that does not fit. */
  async refusal(): Promise<Pick<PropertyReport, 'verdict' | 'text' | 'trace'>> {
    const { stuck } = this
    const entries = [...this.#stretches.flatMap((stretch) => stretch.entries), ...this.#pending]
    const middle = this.#middle(0)
    const runs = this.#followed(entries, middle)
    await inSlices(runs.follow(entries.length), undefined)
    const precedence = new Precedence(this.model, this.#withCauses(entries), this.options.reorders)
    const other =
      runs.full || precedence.leavesOpen
        ? pure(() => new SomeOrder(this.model, entries, precedence, this.#how, middle))
        : undefined
    if (other) await inSlices(other.search(), undefined)
    const furthest = await furthestOf(runs, entries, other, undefined, middle)
    const { steps } = furthest.runs.run()
    const written = { ...this.written, earlier: this.#earlier }
    const verdict = await verdictOf(written, furthest, steps, other)
    const lacksMessage = stuck && furthest.runs.almost(stuck.step).length === 0
    if (verdict.verdict !== 'violated' || !lacksMessage || !this.#old?.mayNeed(stuck.step)) return verdict
    const text = `${verdict.text} But it may be a message that has been on its way for very long, and was forgotten.`
    return { verdict: 'unknown', text }
  }

  get #leastLocals(): number {
    return this.options.leastLocals ?? 50_000
  }

  /**
   * Frees memory by switching to a fresh model, because the old one's tables hold every state seen so far. The retained
   * entries are matched again.
   */
  async #renew(): Promise<void> {
    if (this.model.observers.all.length > 0 || this.#stretches.length === 0) return
    const entries = this.#stretches.flatMap((stretch) => stretch.entries)
    const [old, oldPaths] = [this.#states, this.#paths]
    const { starts } = this.#middle(0)
    this.#states = pure(() => new StateSpace(new Model(old.model.protocol, old.model)))
    this.#paths = this.#newPaths()
    const adopted = pure(() => starts.map((state) => adoptedState(old, state, this.#states)))
    const runs = this.#followed(entries, { ...this.#middle(), starts: adopted })
    await inSlices(runs.follow(entries.length), undefined)
    this.#maxLocals = Math.max(this.#leastLocals, 2 * this.model.localStates.all.length)
    if (runs.count < entries.length) {
      // Some value of the protocol cannot be copied to the fresh model, so keep the old model permanently.
      this.#states = old
      this.#paths = oldPaths
      this.#maxLocals = Number.POSITIVE_INFINITY
      return
    }
    this.#stretches = [{ entries, starts: adopted, runs }]
    this.#ends = [...new Set(runs.ends)]
    this.#open = 0
  }

  #following(): Following {
    const hidden = hiddenStepsOf(this.model, this.options.hidden, this.#partitions)
    return { ...this.options, hidden: { ...hidden, losesSurplus: false } }
  }

  #newPaths(): EntryPaths {
    const { hidden, ignoresCopies, states } = this.#how
    const paths = new EntryPaths(this.#states, this.model, hidden, ignoresCopies, states)
    const { losesSurplus }: HiddenSteps = hiddenStepsOf(this.model, this.options.hidden, this.#partitions)
    if (losesSurplus) this.#old = new OldMessages(this.model, paths, this.#old?.forgotten)
    return paths
  }

  #notePartitions(entries: readonly LoggedStep[]): void {
    const isNew = (word: 'heal' | 'partition') => !this.#partitions.some(({ step }) => word in step)
    const found = (['heal', 'partition'] as const).flatMap(
      (word) => (isNew(word) && entries.find(({ step }) => word in step)) || [],
    )
    if (found.length === 0) return
    this.#partitions.push(...found)
    this.#how = this.#following()
    this.#paths = this.#newPaths()
  }

  /** The start states of the stretch at index `first`. Default: the end states of the last stretch. */
  #middle(first = this.#stretches.length): Middle {
    return { paths: this.#paths, starts: this.#stretches[first]?.starts ?? this.#ends, unneeded: this.#old }
  }

  #followed = (entries: readonly LoggedStep[], middle: Middle): Followed =>
    pure(() => new Followed(this.model, entries, this.#how, middle))

  #add(stretch: Stretch): void {
    this.#stretches.push(stretch)
    this.#ends = [...new Set(stretch.runs.ends)]
    this.count += stretch.entries.length
    let kept = sumOf(this.#stretches, ({ entries }) => entries.length)
    while (this.#open > 0 && kept - this.#stretches[0].entries.length >= maxKept) {
      const [oldest] = this.#stretches.splice(0, 1)
      kept -= oldest.entries.length
      this.#earlier += oldest.runs.run().steps.length
      this.#open--
    }
  }

  /**
   * Searches for an order of the latest entries in which the stuck entry matches.
   * @returns true if one was found; it then replaces the logged order
   */
  async #reorder(signal: AbortSignal | undefined): Promise<boolean> {
    if (!this.options.reorders) return false
    let last = -1
    for (const reach of reaches) {
      const first = this.#firstWithin(reach)
      if (first === last) continue
      last = first
      const earlier = this.#stretches.slice(first).flatMap((stretch) => stretch.entries)
      const entries = [...earlier, ...this.#pending]
      const precedence = new Precedence(this.model, this.#withCauses(entries), true)
      if (!precedence.leavesOpen) continue
      const middle = this.#middle(first)
      const needed = earlier.length + 1
      const search = pure(() => new SomeOrder(this.model, entries, precedence, this.#how, middle, needed))
      await inSlices(search.search(), signal)
      if (search.outcome !== 'found') continue
      const { order } = search.stuck
      const reordered = order.map((index) => entries[index])
      // Retry without dropping old messages, because a reordered entry may need one.
      const runs = this.#followed(reordered, { ...middle, unneeded: undefined })
      await inSlices(runs.follow(reordered.length), signal)
      if (runs.count < reordered.length) continue
      const done = new Set(order)
      this.#stretches.length = first
      this.#open = Math.min(this.#open, first)
      this.count -= earlier.length
      this.#pending = entries.filter((_, index) => !done.has(index))
      this.#add({ entries: reordered, starts: middle.starts, runs })
      return true
    }
    return false
  }

  /** The entries, with their `causes` renumbered as indices into this list. */
  #withCauses(entries: readonly LoggedStep[]): LoggedStep[] {
    const indexOf = new Map(entries.map((entry, index) => [entry, index]))
    return entries.map((entry) => {
      const causes = this.#causes.get(entry)?.flatMap((cause) => indexOf.get(cause) ?? [])
      return { step: entry.step, place: entry.place, ...(causes && { causes }) }
    })
  }

  /** Index of the oldest batch of entries (`Stretch`) needed to cover the last `reach` entries. */
  #firstWithin(reach: number): number {
    let first = this.#stretches.length
    for (let left = reach; left > 0 && first > 0;) left -= this.#stretches[--first].entries.length
    return first
  }

  /** The run from the stretch at index `first` to the state `end`. */
  #runTo(end: number, first: number): PartOfRun {
    let at = end
    const parts = this.#stretches
      .slice(first)
      .reverse()
      .map(({ runs, entries }) => {
        const run = runs.runTo(at)
        at = run.start
        return { run, entries }
      })
    const entries: LoggedStep[] = []
    const [steps, ends]: [FollowedRun['steps'], number[]] = [[], []]
    for (const part of parts.reverse()) {
      const before = entries.length
      for (const step of part.run.steps)
        steps.push(step.entry === undefined ? step : { ...step, entry: step.entry + before })
      ends.push(...part.run.ends)
      entries.push(...part.entries)
    }
    return { start: at, steps, ends, entries }
  }

  /** Names of the properties that the run to a state violates, in the part that is not certain yet. */
  #judged(end: number, isKnown: (property: string) => boolean): Set<string> {
    const { start, steps, ends } = this.#runTo(end, this.#open)
    pure(() => this.#states.judgePart(start, steps, ends))
    return new Set(this.#states.findings.map(({ property }) => property).filter((name) => !isKnown(name)))
  }

  async #reports(end: number, properties: ReadonlySet<string>): Promise<Record<string, PropertyReport>> {
    const { start, steps, ends, entries } = this.#runTo(end, 0)
    pure(() => this.#states.judgePart(start, steps, ends))
    const written = { ...this.written, earlier: this.#earlier }
    const found = await violationsOf(written, this.#states, entries, steps)
    return Object.fromEntries(Object.entries(found).filter(([name]) => properties.has(name)))
  }
}

// Carries states over to a new model of the same protocol, whose tables are empty.

/** Copies a state to the state space `into`, and returns its id there. Only for protocols without observers. */
function adoptedState(states: StateSpace, state: number, into: StateSpace): number {
  const [old, fresh] = [states.model, into.model]
  states.load(state)
  const { configuration, network } = states.successors
  const { configuration: locals, network: mailboxes } = into.successors
  const nodes = old.nodes.length
  for (let node = 0; node < nodes; node++) {
    locals[node] = fresh.localStates.adopted(old.localStates, configuration[node])
    let mailbox = emptyMailbox
    for (let position = 0; position < old.mailboxes.count(network[node]); position++) {
      const message = old.envelopes.all[old.mailboxes.at(network[node], position)]
      const content = fresh.envelopes.intern(message.from, message.to, message.sent)
      mailbox = fresh.mailboxes.put(mailbox, fresh.envelopes.timedLike(content, message))
    }
    mailboxes[node] = mailbox
  }
  locals[nodes] = fresh.environment.adopted(old.environment, configuration[nodes])
  // Give the state a placeholder predecessor, so that it does not count as an initial state.
  return into.add(0)
}
