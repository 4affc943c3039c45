/** Confirms a random run by replaying its moves under the reference semantics, in a search that checks each state. */
import { ProtocolError } from '../../../../protocols/model/index.js'
import type { Trace } from '../../../common/report/trace/trace.js'
import { firstResult } from '../../../common/util/collections.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { runsLike } from '../../../engine/following/alongTrace.js'
import type { ActionPattern } from '../../../engine/search/faultFree/stepper.js'
import type { RunScript } from '../../../engine/search/runs/runs.js'
import type { RunMove } from '../../../engine/search/runs/world/moves.js'
import { envelopesIn } from '../../../engine/search/vectorPairs.js'
import { ActionKind, type Choice, slot } from '../../../engine/semantics/index.js'
import type { Moment, Moments } from '../deviations/moments.js'
import type { StuckRuns } from '../deviations/stuckRuns.js'

/** How far the replay of a script got. */
export interface Followed {
  /** `undefined` if the search has no such initial state. */
  readonly moment: Moment | undefined
  /** Whether all moves were taken. A search that has found what it seeks stops early. */
  readonly isWhole: boolean
}

export class Follower {
  /** By move id, the envelopes that its step sent. */
  readonly #sent = new Map<number, readonly number[]>()
  /** Microseconds by which the script's time is ahead of the ticks taken. Negative after a tick that overshoots. */
  #owed = 0

  constructor(readonly moments: Moments) {}

  /** Replays a script as far as possible. Yields often. */
  *follow({ setting: { start, luck }, moves }: RunScript): Generator<void, Followed> {
    const { moments } = this
    let moment = moments.withLuck(luck, () => moments.first(start))
    this.#sent.clear()
    this.#owed = 0
    for (const move of moment ? moves : []) {
      const from: Moment = moment!
      const next =
        move.kind === ActionKind.tick
          ? yield* this.#wait(from, move)
          : moments.withLuck(luck, () => this.#take(from, move))
      if (!next) return { moment: from, isWhole: false }
      if (next.trail.step) this.#sent.set(move.id, next.trail.step.sent)
      moment = next
      yield* moments.breakOff()
    }
    return { moment, isWhole: moment !== undefined }
  }

  #take(before: Moment, move: RunMove): Moment | undefined {
    const { moments } = this
    const from = { ...(move.waited > 0 ? moments.agenda.advanced(before, move.waited / 1000) : before), burst: 0 }
    moments.load(from)
    const outcomes = firstResult(this.#candidatesFor(move), (wanted) => moments.take(from, wanted))
    return outcomes?.find(({ trail }) => areSame(trail.step?.choices, move.choices)) ?? outcomes?.[0]
  }

  /** The actions of the loaded state that may correspond to the move, most likely first. */
  #candidatesFor(move: RunMove): ActionPattern[] {
    const { kind, node, operand, flight, timer } = move
    const { model, search } = this.moments
    if (flight) return this.#messagesFor(move)
    if (timer !== undefined) {
      // Of several equal timers, only the first has an action.
      const { timers } = model.localStates.all[search.successors.configuration[node]]
      const places = [...timers.keys()].filter((place) => timers[place].name === timer)
      return places
        .sort((a, b) => Math.abs(a - operand) - Math.abs(b - operand) || a - b)
        .map((b) => ({ kind, a: node, b }))
    }
    if (kind === ActionKind.byzantine) return [{ kind, b: operand }]
    if (node < 0) return [{ kind, a: operand }]
    const hasOperand = kind === ActionKind.input || kind === ActionKind.crash || kind === ActionKind.disconnect
    return [hasOperand ? { kind, a: node, b: operand } : { kind, a: node }]
  }

  #messagesFor({ kind, node, operand, flight, hasArrived, left }: RunMove): ActionPattern[] {
    const { model, search } = this.moments
    const { envelopes, mailboxes, clock } = model
    const mailbox = search.successors.network[node]
    const all = envelopesIn(model, mailbox)
    const wanted = (position: number) => ({ kind, a: all[position], b: operand < 0 ? -1 - position : position })
    const isPossible = (position: number) => operand >= 0 || search.successors.rejectable(node).includes(position)
    if (mailboxes.discipline === 'fifo') {
      const position = mailboxes.positionsFrom(mailbox, flight!.from)[operand < 0 ? -1 - operand : operand]
      const isSameType = position !== undefined && envelopes.all[all[position]].type === flight!.envelope.type
      return isSameType && isPossible(position) ? [wanted(position)] : []
    }
    const content = this.#contentOf(flight!)
    const distance = (position: number) => {
      const envelope = envelopes.all[all[position]]
      const apart = Math.abs((clock?.ways.timeOf(envelope.left!) ?? 0) - left)
      return envelope.arrived === hasArrived ? apart : apart + Number.MAX_SAFE_INTEGER / 2
    }
    return [...all.keys()]
      .filter((at) => envelopes.all[all[at]].content === content && mailboxes.losable(mailbox, at) && isPossible(at))
      .sort((a, b) => distance(a) - distance(b))
      .map(wanted)
  }

  /** Identifies a message by the step that sent it, because the two models may number calls differently. */
  #contentOf({ origin, ordinal, from, to, envelope }: NonNullable<RunMove['flight']>): number {
    const { envelopes, values } = this.moments.model
    const sent = envelopes.all[this.#sent.get(origin)?.[ordinal] ?? -1]
    if (sent?.to === to && sent.type === envelope.type) return sent.content
    return values.unnoted(() => envelopes.intern(from, to, envelope.sent))
  }

  /** Advances time by the move's duration, even where the model omits a tick because it would change nothing. */
  *#wait(before: Moment, { operand, way }: RunMove): Generator<void, Moment | undefined> {
    const { moments } = this
    const { model, agenda, search } = moments
    const { ways } = model.clock!
    let moment = before
    for (this.#owed += operand; this.#owed > 0; yield* moments.breakOff()) {
      moments.load(moment)
      // The variants of a tick are only numbered when it is first expanded.
      if (way) moments.take(moment, { kind: ActionKind.tick, a: -1 })
      const number =
        way && ways.all.findIndex(({ length, clocks }) => length === way.length && `${clocks}` === `${way.clocks}`)
      const ticks = moments.take({ ...moment, burst: 0 }, { kind: ActionKind.tick, ...(way && { a: number! }) })
      if (ticks?.length === 0) return undefined
      if (!ticks) {
        const isTimed = model.environment.at(search.successors.configuration[model.nodes.length], slot.stabilise) === 0
        if (isTimed && !model.nodes.every((_, node) => search.successors.timeOf(node))) return undefined
        moment = agenda.advanced(moment, Math.ceil(this.#owed / 1000))
        this.#owed = 0
      } else {
        moment = ticks[0]
        this.#owed -= ways.all[moment.trail.a].length
      }
    }
    return moment
  }
}

/** Replays the steps of a trace. Yields often. @returns `undefined` if the model has no such run */
export function* followTrace(stuck: StuckRuns, trace: Trace): Generator<void, Moment | undefined> {
  const { moments } = stuck
  const [run] = unlessThrown(() => runsLike(moments.model, [trace], trace.tick), ProtocolError) ?? []
  let moment = run && moments.first(run.start)
  for (const action of moment ? run.actions : []) {
    const next: Moment | undefined = stuck.follow(moment!, action)
    if (!next) break
    moment = next
    yield* moments.breakOff()
  }
  return moment
}

/** Compares chosen values where possible: options may be reordered if the search ignores the order of a Set. */
function areSame(some: readonly Choice[] = [], others: readonly Choice[] = []): boolean {
  const isSame = ({ options, index }: Choice, other: Choice | undefined) =>
    typeof options[index] === 'object' ? index === other?.index : options[index] === other?.options[other.index]
  return some.length === others.length && some.every((choice, place) => isSame(choice, others[place]))
}
