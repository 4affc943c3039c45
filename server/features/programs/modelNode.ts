/**
 * Compares a program with the machine of its node: could the machine have sent the same messages, if it had received
 * the same ones? It cannot be observed when the program's timers fire or when it handles a message, so all
 * possibilities are followed.
 */
import type { EventObject } from 'xstate'
import { appendTo, bisect, getOrMake, sumOf } from '../../common/util/collections.js'
import { eventText } from '../../common/wording/values.js'
import { type Model, outcomesOf, type Step } from '../../engine/semantics/index.js'
import { wordOf, wordsOf } from './bodies.js'

/** An event at the node of a program. */
export type NodeEvent =
  /** A message has arrived, or an input. Inputs have no sender. */
  | { readonly type: 'received'; readonly from: number | undefined; readonly message: EventObject }
  | { readonly type: 'sent'; readonly to: number; readonly message: EventObject }
  | { readonly type: 'crashed' }
  | { readonly type: 'restarted' }

export type Comparison =
  | { readonly outcome: 'possible' }
  /** `at`: index of the first event that is impossible. */
  | { readonly outcome: 'impossible'; readonly at: number; readonly instead: readonly string[] }
  /** There are too many possibilities. `at`: index of the last event that could be compared. */
  | { readonly outcome: 'unknown'; readonly at: number }

/** A candidate: a state in which the machine could be after the events so far. */
interface Candidate {
  readonly local: number
  /** Indices of the events that the machine has not handled yet. */
  readonly waiting: readonly number[]
  /** Messages that the machine has sent but the program has not yet, sorted. */
  readonly due: readonly string[]
}

/** The machine's step on a waiting event; `index` is the event's index in `events`. */
interface Handled {
  readonly index: number
  readonly step: Pick<Step, 'next' | 'sent'>
}

/** Maximum number of candidate states that one comparison visits. */
const maxCandidates = 100_000
/** Maximum number of unanswered messages that are examined. */
const maxSilent = 8
/** Maximum number of unhandled messages in the first, in-order pass of the comparison. */
const maxWaiting = 64
const maxInstead = 4

const nameOf = ({ local, waiting, due }: Candidate): string => `${local}|${waiting.join()}|${due.join('\n')}`

/** Index of the first number that is not below `least`, in an ascending list. */
function lowerBound(least: number, numbers: readonly number[]): number {
  return bisect(0, numbers.length, (at) => numbers[at] >= least)
}

const addressed = (to: number, word: string): string => `${to} ${word}`

/** @param node index of the node @param events all events at the node, in their order */
export function compared(model: Model, node: number, events: readonly NodeEvent[]): Comparison {
  // Programs nearly always handle messages in order, so try that first: it visits few candidates.
  const quick = new Comparing(model, node, events, true).result()
  return quick.outcome === 'possible' ? quick : new Comparing(model, node, events, false).result()
}

/** A message that the machine would have answered. */
export interface Awaited {
  /** Index of its arrival among the events. */
  readonly at: number
  /** Messages that the machine could have sent. */
  readonly instead: readonly string[]
}

/**
 * Finds a message that the machine would have answered for certain, though the program has sent nothing since.
 *
 * @param events all events at the node, in their order
 */
export function awaited(model: Model, node: number, events: readonly NodeEvent[]): Awaited | undefined {
  const last = events.findLastIndex(({ type }) => type !== 'received')
  if (events[last]?.type === 'crashed' || last === events.length - 1) return undefined
  return new Comparing(model, node, events, false).awaitedAfter(last)
}

class Comparing {
  #candidates: readonly Candidate[]
  #visited = 0
  /** For each message: indices of the events in which the program sends it. */
  readonly #shown = new Map<string, number[]>()
  /** For each send event: the keys of the machine messages that would match it. */
  readonly #words: (readonly string[])[] = []
  /** For each event: index in `events` of the next crash, or the length of `events` if there is none. */
  readonly #lifeEnds: number[] = []
  #at = 0

  /** @param inOrder whether messages are handled in the order of their arrival */
  constructor(
    readonly model: Model,
    readonly node: number,
    readonly events: readonly NodeEvent[],
    readonly inOrder: boolean,
  ) {
    let end = events.length
    for (let at = events.length - 1; at >= 0; at--) {
      if (events[at].type === 'crashed') end = at
      this.#lifeEnds[at] = end
    }
    for (const [at, event] of events.entries()) {
      if (event.type !== 'sent') continue
      this.#words[at] = wordsOf(event.message).map((word) => addressed(event.to, word))
      for (const word of this.#words[at]) {
        appendTo(this.#shown, word, at)
      }
    }
    const { localStates } = model
    const starts = localStates.nodes[node].inputs.flatMap((_, input) => outcomesOf(localStates.initial(node, input)))
    this.#candidates = starts.map(({ next, sent }) => ({ local: next, waiting: [], due: this.#addDue([], sent) }))
  }

  result(count = this.events.length): Comparison {
    for (const [at, event] of this.events.slice(0, count).entries()) {
      this.#at = at
      const next = this.#after(event, at)
      if (next === undefined) return { outcome: 'unknown', at }
      if (next.length === 0) return { outcome: 'impossible', at, instead: this.#instead() }
      this.#candidates = next
    }
    return { outcome: 'possible' }
  }

  /** @param last index of the last event that is not an arrival; -1 if there is none */
  awaitedAfter(last: number): Awaited | undefined {
    if (this.result(last + 1).outcome !== 'possible') return undefined
    const end = Math.min(this.events.length, last + 1 + maxSilent)
    for (let at = last + 1; at < end; at++) {
      this.#candidates = this.#candidates.map((candidate) => ({
        ...candidate,
        waiting: [...candidate.waiting, at],
        due: [],
      }))
      if (!this.#mayBeSilent()) return { at, instead: this.#instead() }
    }
    return undefined
  }

  /** Can the machine handle everything that waits without sending anything? */
  #mayBeSilent(): boolean {
    const left = [...this.#candidates]
    const known = new Set(left.map(nameOf))
    for (let candidate = left.pop(); candidate; candidate = left.pop()) {
      const handled = [...this.#handled(candidate)]
      if (handled.length === 0 || ++this.#visited > maxCandidates) return true
      const timers = this.#onTimers(candidate.local)
      for (const { index, step } of [...timers.map((step) => ({ index: -1, step })), ...handled]) {
        if (step.sent.length > 0) continue
        const after = this.#afterHandling(candidate, { index, step })
        if (known.has(nameOf(after))) continue
        known.add(nameOf(after))
        left.push(after)
      }
    }
    return false
  }

  /** Candidate states after an event; `undefined` if there are too many. */
  #after(event: NodeEvent, at: number): readonly Candidate[] | undefined {
    const { localStates } = this.model
    switch (event.type) {
      case 'received':
        return this.#received(at)
      case 'restarted':
        return this.#candidates
          .flatMap(({ local }) => outcomesOf(localStates.restart(local)))
          .map(({ next, sent }) => ({ local: next, waiting: [], due: this.#addDue([], sent) }))
      case 'crashed': {
        // It is unknown how much the program has done since its last message. A timer may have fired just before the
        // crash.
        const before = this.#reached(() => undefined)?.all.flatMap(({ local }) => [
          local,
          ...this.#onTimers(local).map(({ next }) => next),
        ])
        const locals = before && new Set(before.flatMap((local) => localStates.crashes(local)))
        return locals && [...locals].map((local) => ({ local, waiting: [], due: [] }))
      }
      case 'sent':
        return this.#reached((candidate) => {
          const word = this.#words[at].find((word) => candidate.due.includes(word))
          if (word === undefined) return undefined
          return { ...candidate, due: candidate.due.toSpliced(candidate.due.indexOf(word), 1) }
        })?.found
    }
  }

  /** Candidate states with one more unhandled message; `undefined` if there are too many. */
  #received(at: number): readonly Candidate[] | undefined {
    const candidates = this.#candidates.map((candidate): Candidate => {
      const more = { ...candidate, waiting: [...candidate.waiting, at] }
      // A long list would be copied for every message. The in-order pass handles the oldest instead, which is also
      // valid.
      const [first] = this.inOrder && more.waiting.length > maxWaiting ? this.#handled(more) : []
      return first ? this.#afterHandling(more, first) : more
    })
    this.#visited += sumOf(candidates, ({ waiting }) => waiting.length) / maxWaiting
    return this.#visited > maxCandidates ? undefined : candidates
  }

  /**
   * Follows the steps that the machine may take by itself.
   *
   * @param isFound returns the candidate after the event, if the given one explains it. No step is taken from there,
   *   because the machine can still take it later.
   */
  #reached(
    isFound: (candidate: Candidate) => Candidate | undefined,
  ): { all: Candidate[]; found: Candidate[] } | undefined {
    const known = new Map(this.#candidates.map((candidate) => [nameOf(candidate), candidate]))
    const found = new Map<string, Candidate>()
    // The loop also visits the candidates that it adds.
    for (const current of known.values()) {
      if (++this.#visited > maxCandidates) return undefined
      const after = isFound(current)
      if (after) {
        found.set(nameOf(after), after)
        continue
      }
      // The in-order pass stops at the first explanation.
      if (this.inOrder && found.size > 0) break
      for (const candidate of this.#steps(current)) getOrMake(known, nameOf(candidate), () => candidate)
    }
    return { all: [...known.values()], found: [...found.values()] }
  }

  /** Candidate states after one step of the machine. */
  *#steps(candidate: Candidate): Iterable<Candidate> {
    const { local, waiting, due } = candidate
    for (const handled of this.#handled(candidate)) yield this.#afterHandling(candidate, handled)
    for (const step of this.#onTimers(local)) {
      const after = this.#addDue(due, step.sent)
      // Keep a timer step only if it changes the state silently, or sends a message that the program really sends.
      if (step.sent.length === 0 ? step.next !== local : after.length > due.length) {
        yield { local: step.next, waiting, due: after }
      }
    }
  }

  #onTimers(local: number): readonly Step[] {
    return this.model.localStates.onTimers(local).flatMap((step) => (step ? outcomesOf(step) : []))
  }

  #afterHandling({ waiting, due }: Candidate, { index, step }: Handled): Candidate {
    return {
      local: step.next,
      waiting: waiting.filter((each) => each !== index),
      due: this.#addDue(due, step.sent),
    }
  }

  /** Steps on the messages and inputs that the machine may handle next. */
  *#handled({ local, waiting }: Candidate): Iterable<Handled> {
    const { localStates, envelopes, protocol } = this.model
    const senders = new Set<number | undefined>()
    for (const index of waiting) {
      const event = this.events[index] as NodeEvent & { type: 'received' }
      const { from, message } = event
      if (protocol.network.order === 'fifo' && senders.has(from)) continue
      senders.add(from)
      const step =
        from === undefined
          ? localStates.onEvent(local, message)
          : localStates.onMessage(local, envelopes.intern(from, this.node, message))
      const waits = protocol.network.unhandled === 'keep' && step?.silent
      if (waits) continue
      for (const outcome of step ? outcomesOf(step) : [{ next: local, sent: [] }]) yield { index, step: outcome }
      if (this.inOrder) return
    }
  }

  /**
   * Adds messages to those that the program is still expected to send. A message that the program does not send before
   * its next crash is left out: it may be late, or the network may have lost it.
   */
  #addDue(due: readonly string[], sent: readonly number[]): readonly string[] {
    const all = [...due]
    for (const envelope of sent) {
      const { to, sent: message } = this.model.envelopes.all[envelope]
      const word = addressed(to, wordOf(message))
      const shown = this.#shown.get(word) ?? []
      const left = lowerBound(this.#lifeEnds[this.#at] ?? this.events.length, shown) - lowerBound(this.#at, shown)
      if (all.filter((each) => each === word).length < left) all.push(word)
    }
    return all.length > due.length ? all.sort() : due
  }

  /** Texts of messages that the machine could have sent in place of the impossible one. */
  #instead(): readonly string[] {
    const { envelopes, nodes } = this.model
    const texts = new Set<string>()
    for (const candidate of this.#candidates) {
      const timers = this.#onTimers(candidate.local)
      for (const { sent } of [...[...this.#handled(candidate)].map(({ step }) => step), ...timers]) {
        for (const envelope of sent) {
          const { to, sent: message } = envelopes.all[envelope]
          if (texts.size < maxInstead) texts.add(`${eventText(message)} to ${nodes[to].id}`)
        }
      }
    }
    return [...texts]
  }
}
