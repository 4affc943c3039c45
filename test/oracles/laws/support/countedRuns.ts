/**
 * The runs with few deviations, as `docs/large-models.md` defines them. This lists all actions of each state, and asks
 * what each costs. It shares the semantics with the search, and nothing of `strategies/bugFinding`.
 */

import type { DeviationCounts } from '../../../../server/common/report/established.js'
import { getOrMake } from '../../../../server/common/util/collections.js'
import { envelopesIn } from '../../../../server/engine/search/vectorPairs.js'
import {
  ActionKind,
  actorOf,
  anyTime,
  areRivals,
  type CodedAction,
  changeTimers,
  computedRange,
  copyInto,
  copyOf,
  firstRange,
  indexIn,
  isDownForever,
  isFailure,
  type Model,
  type Step,
  Successors,
  slot,
  type VectorPair,
} from '../../../../server/engine/semantics/index.js'

interface Action extends CodedAction {
  readonly step: Step | undefined
  readonly state: VectorPair
}

interface Letter {
  readonly content: number
  readonly isLate: boolean
}

interface Run {
  readonly state: VectorPair
  /** The messages that have yet to arrive, the oldest first. */
  readonly letters: readonly Letter[]
  /** By node and timer. */
  readonly msLeft: readonly (readonly number[])[]
  /** The nodes on one side of the cut. */
  readonly side: readonly number[]
  readonly stepsSinceQuiet: number
  readonly freeInputs: number
  readonly waits: number
  /** Only counted if runs have a duration. */
  readonly now: number
}

/** What the fault-free schedule does next, with all outcomes. */
interface Scheduled {
  readonly next: Run[]
  readonly node?: number
  readonly delivered?: Letter
}

type Kind = keyof typeof ActionKind

export const textOf = ({ configuration, network }: VectorPair): string => `${configuration} ${network}`

export class CountedRuns {
  /** The states of the runs so far, each with the last action of a run to it. */
  readonly states = new Map<string, string>()
  readonly #successors: Successors
  readonly #actions = new Map<string, Action[]>()
  readonly #nodes: number[]

  /** @param duration of all runs, in milliseconds. Default: a run ends six waits after its last disturbance. */
  constructor(
    readonly model: Model,
    readonly isInside: (state: VectorPair) => boolean,
    readonly duration?: number,
  ) {
    this.#successors = new Successors(model)
    this.#nodes = [...model.nodes.keys()]
  }

  /**
   * Yields when {@link states} has those of all runs with at most 0, 1, 2 ... deviations. Ends if they are too many.
   */
  *levels(counted: keyof DeviationCounts, maxRuns: number): Generator<void, void> {
    const seen = new Set<string>()
    for (let open = this.#starts(); open.length > 0;) {
      const level: Run[] = []
      for (const run of open) {
        const key = JSON.stringify({ ...run, state: textOf(run.state) })
        if (seen.has(key)) continue
        if (seen.add(key).size > maxRuns) return
        level.push(run)
        open.push(...(this.#scheduled(run)?.next ?? [...this.#freeEvents(run), ...this.#waiting(run)]))
      }
      yield
      open = level.flatMap((run) => {
        const scheduled = this.#scheduled(run)
        const from = { ...run, waits: 0, stepsSinceQuiet: scheduled ? run.stepsSinceQuiet : 0 }
        if (counted === 'cuts') return this.#cuts(from, scheduled?.delivered)
        return [...this.#faults(from, scheduled), ...(counted === 'mishaps' ? this.#badTiming(from, scheduled) : [])]
      })
    }
  }

  #starts(): Run[] {
    return [...this.#successors.starts].flatMap((start) => {
      const steps = this.#successors.initialise(start)
      const state = copyOf(this.#successors)
      if (!this.isInside(state)) return []
      this.states.set(textOf(state), 'start')
      const letters = this.#inFlight(
        state,
        [],
        steps.flatMap(({ sent }) => [...sent]),
      )
      const msLeft = steps.map((step, node) => this.#timersAfter([], node, step))
      return { state, letters, msLeft, side: [], stepsSinceQuiet: 0, freeInputs: 0, waits: 0, now: 0 }
    })
  }

  #isEndlessBurst(run: Run): boolean {
    return run.stepsSinceQuiet >= 50 + 4 * this.#nodes.length ** 2
  }

  /** @returns `undefined` at a quiet moment */
  #scheduled(run: Run): Scheduled | undefined {
    if (this.#isEndlessBurst(run)) return undefined
    for (const node of this.#nodes)
      for (const [at, timer] of this.#timersOf(run.state, node).entries()) {
        const cannotWait = timer.held !== undefined || (this.#isTimed(run) && timer.left?.latest === 0)
        if (run.msLeft[node][at] > 0 && !cannotWait) continue
        const outcomes = this.#firings(run, false).filter(
          ({ a, b }) => a === node && (indexIn(b) === at || areRivals(timer, this.#timersOf(run.state, a)[indexIn(b)])),
        )
        if (outcomes.length > 0) return { node, next: this.#after(run, outcomes) }
      }
    for (const letter of run.letters.filter(({ isLate }) => !isLate)) {
      const { from, to } = this.model.envelopes.all[letter.content]
      const isCut = run.side.includes(from) !== run.side.includes(to)
      const isLost = (isCut && this.model.protocol.network.loss === 'unbounded') || this.#isKeptOut(run, letter)
      if (isLost) return { next: this.#after(run, this.#fates(run, letter, 'lose'), letter) }
      const outcomes = isCut ? [] : this.#fates(run, letter, 'deliver')
      if (outcomes.length > 0) return { node: to, delivered: letter, next: this.#after(run, outcomes, letter) }
    }
    return undefined
  }

  /** Is the receiver down or the link cut, by a fault that loses messages? */
  #isKeptOut({ state: { configuration } }: Run, letter: Letter): boolean {
    const { envelopes, localStates, environment, partitions, losses, nodes } = this.model
    const { from, to, order } = envelopes.all[letter.content]
    if (envelopes.peers[from].has(to)) return false
    const isMissed = !localStates.all[configuration[to]].isReachable && !order
    if (isMissed && !losses.ofDeadLetters) return false
    const partition = partitions[environment.at(configuration[nodes.length], slot.partition) - 1]
    return (isMissed && losses.byCrash) || (losses.byPartition && partition?.blocks(from, to) === true)
  }

  /** The crash of its sender loses a message, and on a FIFO link all those behind it, the last one first. */
  #lostWithSender(run: Run, letter: Letter): Run[] {
    const { envelopes, localStates, mailboxes, losses } = this.model
    const { from, to } = envelopes.all[letter.content]
    const isDown = !localStates.all[run.state.configuration[from]].isReachable
    if (!losses.byCrash || !isDown || envelopes.peers[from].has(to)) return []
    const isOnLink = ({ content }: Letter) => envelopes.all[content].from === from && envelopes.all[content].to === to
    const suffix = mailboxes.discipline === 'fifo' ? run.letters.filter(isOnLink) : [letter]
    return suffix.reduceRight(
      (runs, lost) => runs.flatMap((each) => this.#after(each, this.#fates(each, lost, 'lose'), lost)),
      [run],
    )
  }

  #waiting(quiet: Run): Run[] {
    const soonest = Math.min(...quiet.msLeft.flat().filter((ms) => ms > 0))
    if (this.duration !== undefined && quiet.now + (soonest === anyTime ? 0 : soonest) > this.duration) return []
    let run = quiet
    for (let passed = 0; passed < (soonest === anyTime ? 1 : soonest); passed += this.model.clock!.tick) {
      const [next] = this.#after(run, this.#possible(run, 'tick').slice(0, 1))
      if (!next && soonest !== anyTime && this.#isIdle(run)) run = later(run, soonest - passed)
      if (!next) break
      run = later(next, this.model.clock!.tick)
    }
    // The search tries one more wait, to learn whether its horizon cuts off a run.
    if (quiet.waits === 6 || (run === quiet && !this.#isEndlessBurst(run))) return []
    const age = this.duration === undefined ? { waits: quiet.waits + 1, now: 0 } : {}
    return [{ ...run, stepsSinceQuiet: 0, ...age }]
  }

  /** May time pass without a change of the state? */
  #isIdle(run: Run): boolean {
    if (this.#possible(run, 'tick').length > 0) return false
    copyInto(this.#successors, run.state)
    return !this.#isTimed(run) || this.#nodes.every((node) => this.#successors.timeOf(node))
  }

  #freeEvents(quiet: Run): Run[] {
    const run = { ...quiet, stepsSinceQuiet: 0, waits: 0 }
    return [
      ...this.#after(run, [
        ...this.#possible(run, 'restart', 'join', 'heal', 'stabilise'),
        ...this.#inputs(run, false),
      ]),
      ...(run.freeInputs < 2 ? this.#after({ ...run, freeInputs: run.freeInputs + 1 }, this.#inputs(run, true)) : []),
      ...(run.side.length > 0 ? [{ ...run, side: [] }] : []),
      ...run.letters.filter(({ isLate }) => isLate).map((letter) => withLateness(run, letter, false)),
    ]
  }

  #faults(run: Run, scheduled: Scheduled | undefined): Run[] {
    const { envelopes, mailboxes, partitions } = this.model
    const mayHit = (node: number) => !scheduled || scheduled.node === node
    const ofNodes = [
      ...[...this.#possible(run, 'crash', 'leave'), ...this.#firings(run, true)].filter(({ a }) => mayHit(a)),
      ...this.#possible(run, 'disconnect').filter(({ a, b }) => mayHit(a) || mayHit(b)),
    ]
    const outOfTurn = this.#possible(run, 'deliver').flatMap((action) => {
      const { to, isNotice } = envelopes.all[action.a]
      if (!mayHit(to)) return []
      const letter = run.letters.find((each) => this.#fates(run, each, 'deliver').includes(action))
      const overtakes = isNotice || mailboxes.isOptional(run.state.network[to], indexIn(action.b))
      return !letter || overtakes ? this.#after(run, [action], letter) : []
    })
    const lies = this.#nodes.filter(mayHit).flatMap((node) => this.#lies(run, node))
    const all = [...this.#after(run, ofNodes), ...outOfTurn, ...lies]
    const letter = scheduled?.delivered
    if (!letter) return all
    const { from, to } = envelopes.all[letter.content]
    const rejections = this.#possible(run, 'lose').filter(({ a, b }) => b < 0 && envelopes.all[a].to === to)
    const rejected = ({ a, b }: Action) => run.letters.find((each) => this.#isAt(run, each, a, indexIn(-1 - b)))
    const blocking = this.#possible(run, 'partition').filter(({ a }) => partitions[a - 1].blocks(from, to))
    return [
      ...all,
      ...this.#after(run, this.#fates(run, letter, 'lose'), letter),
      ...this.#lostWithSender(run, letter),
      ...this.#after(withLateness(run, letter, true), this.#fates(run, letter, 'duplicate')),
      ...this.#after(run, blocking),
      ...rejections.flatMap((action) => this.#after(run, [action], rejected(action))),
    ]
  }

  #lies(run: Run, node: number): Run[] {
    const { lies, envelopes } = this.model
    const own = lies.filter(({ to }) => to === node)
    const groups = Map.groupBy(own, ({ envelope }) => JSON.stringify(envelopes.all[envelope].sent))
    const tell = (before: Run, lie: (typeof lies)[number]): Run[] => {
      const sending = this.#possible(before, 'byzantine').filter(({ b }) => lies[b] === lie)
      if (sending.length === 0) return [before]
      return this.#after(before, sending).flatMap((sent) => {
        const letter = sent.letters.find(({ content }) => content === envelopes.all[lie.envelope].content)
        const arrivals = letter ? this.#fates(sent, letter, 'deliver') : []
        return arrivals.length > 0 ? this.#after(sent, arrivals, letter) : sent
      })
    }
    return [...groups.values()]
      .flatMap((same) => same.reduce((runs, lie) => runs.flatMap((each) => tell(each, lie)), [run]))
      .filter((each) => each !== run)
  }

  #badTiming(run: Run, scheduled: Scheduled | undefined): Run[] {
    if (!scheduled)
      return this.#after(run, [...this.#firings(run, false), ...(run.freeInputs < 2 ? [] : this.#inputs(run, true))])
    const inputs = this.#after(run, this.#possible(run, 'input'))
    if (!scheduled.delivered) return inputs
    const { from, to } = this.model.envelopes.all[scheduled.delivered.content]
    const isolations = from === to ? [] : [from, to].map((node) => ({ ...run, side: [node] }))
    return [...inputs, withLateness(run, scheduled.delivered, true), ...isolations]
  }

  #cuts(run: Run, letter: Letter | undefined): Run[] {
    if (!letter) return []
    const { from, to } = this.model.envelopes.all[letter.content]
    const sides = this.#nodes.reduce<number[][]>((all, node) => all.flatMap((side) => [side, [...side, node]]), [[]])
    return sides.filter((side) => side.includes(from) && !side.includes(to)).map((side) => ({ ...run, side }))
  }

  /** @param gone the message that these actions take from the network */
  #after(run: Run, actions: readonly Action[], gone?: Letter): Run[] {
    return actions.flatMap(({ kind, a, step, state }) => {
      if (!this.isInside(state)) return []
      getOrMake(this.states, textOf(state), () => `action ${kind} ${a} after ${JSON.stringify(run)}`)
      const rest = run.letters.filter((letter) => letter !== gone)
      const msLeft = run.msLeft.map((left, node) => {
        if (this.#timersOf(state, node).length === 0) return []
        return step && node === actorOf(this.model, kind, a) ? this.#timersAfter(left, node, step) : left
      })
      const letters = this.#inFlight(state, rest, [...(step?.sent ?? [])])
      return { ...run, state, letters, msLeft, stepsSinceQuiet: run.stepsSinceQuiet + 1 }
    })
  }

  /** Leaves out what the network has dropped or merged, and adds the notices that it has made. */
  #inFlight(state: VectorPair, older: readonly Letter[], sent: readonly number[]): Letter[] {
    const { model } = this
    const waiting = [...state.network]
      .flatMap((mailbox) => envelopesIn(model, mailbox).map((id) => model.envelopes.all[id]))
      .filter(({ arrived, to, order }) => !arrived && (order || !isDownForever(model, state.configuration[to])))
      .map(({ content }) => content)
    const hidesArrivals = model.mailboxes.discipline === 'set' && !model.mailboxes.marksArrivals
    const newer = [...sent, ...(hidesArrivals ? [] : waiting)].map((content) => ({ content, isLate: false }))
    return [...older, ...newer].filter(
      ({ content }) => waiting.includes(content) && waiting.splice(waiting.indexOf(content), 1),
    )
  }

  #timersAfter(before: readonly number[], node: number, step: Step): number[] {
    const { protocol, clock } = this.model
    const left = [...before]
    changeTimers(left, step.timers, (delay) => {
      if (delay === anyTime) return delay
      const range = computedRange(delay) ?? Object.values(protocol.delays)[delay - firstRange] ?? delay
      const { min, max } = typeof range === 'number' ? { min: range, max: range } : range
      const tick = clock?.tick ?? 1
      return tick * Math.round((min + ((max - min) * (node + 1)) / (this.#nodes.length + 1)) / tick)
    })
    return left
  }

  #fates(run: Run, letter: Letter, kind: Kind): Action[] {
    return this.#possible(run, kind).filter(({ a, b }) => b >= 0 && this.#isAt(run, letter, a, indexIn(b)))
  }

  /** Is a message the one at this position of its mailbox? Of equal ones, the older is ahead, and has less time left. */
  #isAt({ letters, state }: Run, letter: Letter, envelope: number, position: number): boolean {
    const { all } = this.model.envelopes
    if (all[envelope].content !== letter.content) return false
    const rank = letters.filter(({ content }) => content === letter.content).indexOf(letter)
    const copies = [...envelopesIn(this.model, state.network[all[envelope].to]).entries()].filter(
      ([, id]) => all[id].content === letter.content && !all[id].arrived,
    )
    if (this.model.mailboxes.discipline === 'fifo') return copies[rank][0] === position
    return copies.map(([, id]) => id).sort((x, y) => (all[x].left ?? 0) - (all[y].left ?? 0))[rank] === envelope
  }

  #inputs(run: Run, areAmple: boolean): Action[] {
    const { inputs, environment } = this.model
    return this.#possible(run, 'input').filter(({ b }) => {
      const max = environment.at(environment.initial, inputs[indexIn(b)].budget)
      return (max < 0 || max > 4) === areAmple
    })
  }

  #firings(run: Run, areFailures: boolean): Action[] {
    return this.#possible(run, 'timer').filter(
      ({ a, b }) => isFailure(this.#timersOf(run.state, a)[indexIn(b)]) === areFailures,
    )
  }

  #possible({ state }: Run, ...kinds: Kind[]): Action[] {
    const successors = this.#successors
    const all = getOrMake(this.#actions, textOf(state), () => {
      const found: Action[] = []
      copyInto(successors, state)
      successors.expand({
        successor: (kind, a, b, step) => found.push({ kind, a, b, step, state: copyOf(successors) }) > 0,
      })
      return found
    })
    return all.filter(({ kind }) => kinds.some((name) => ActionKind[name] === kind))
  }

  #timersOf({ configuration }: VectorPair, node: number) {
    return this.model.localStates.all[configuration[node]].timers
  }

  #isTimed({ state }: Run): boolean {
    const { clock, environment, nodes } = this.model
    return clock !== undefined && environment.at(state.configuration[nodes.length], slot.stabilise) === 0
  }
}

const later = (run: Run, ms: number): Run => ({
  ...run,
  now: run.now + ms,
  msLeft: run.msLeft.map((timers) => timers.map((left) => Math.max(0, left - ms))),
})

const withLateness = (run: Run, letter: Letter, isLate: boolean): Run => ({
  ...run,
  letters: run.letters.map((each) => (each === letter ? { ...letter, isLate } : each)),
})
