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
import type { RunState, RunStepper } from '../deviations/runStepper.js'
import type { StuckRuns } from '../deviations/stuckRuns.js'

/** How far the replay of a script got. */
export interface ReplayResult {
  /** The run state that the replay reached; `undefined` if the search lacks the script's initial state. */
  readonly point: RunState | undefined
  /** Whether all moves were replayed. The replay stops early once the search has found what it looks for. */
  readonly isComplete: boolean
}

export class ScriptReplayer {
  readonly #sentByMoveId = new Map<number, readonly number[]>()
  /** Microseconds of the script's time that no clock tick has covered yet. Negative after a tick that overshoots. */
  #pendingMicroseconds = 0

  constructor(readonly stepper: RunStepper) {}

  /** Replays a script as far as possible. Yields often. */
  *follow({ setting: { start, luck }, moves }: RunScript): Generator<void, ReplayResult> {
    const { stepper } = this
    let point = stepper.withLuck(luck, () => stepper.first(start))
    this.#sentByMoveId.clear()
    this.#pendingMicroseconds = 0
    for (const move of point ? moves : []) {
      const from: RunState = point!
      const next =
        move.kind === ActionKind.tick
          ? yield* this.#replayTick(from, move)
          : stepper.withLuck(luck, () => this.#replayMove(from, move))
      if (!next) return { point: from, isComplete: false }
      if (next.trail.step) this.#sentByMoveId.set(move.id, next.trail.step.sent)
      point = next
      yield* stepper.yieldToCheckClock()
    }
    return { point, isComplete: point !== undefined }
  }

  #replayMove(before: RunState, move: RunMove): RunState | undefined {
    const { stepper } = this
    const from = { ...(move.waited > 0 ? stepper.agenda.advanced(before, move.waited / 1000) : before), burst: 0 }
    stepper.load(from)
    const outcomes = firstResult(this.#candidateActionsFor(move), (wanted) => stepper.take(from, wanted))
    return outcomes?.find(({ trail }) => areSameChoices(trail.step?.choices, move.choices)) ?? outcomes?.[0]
  }

  /** The actions of the loaded state that may correspond to the move, most likely first. */
  #candidateActionsFor(move: RunMove): ActionPattern[] {
    const { kind, node, operand, flight, timer } = move
    const { model, search } = this.stepper
    if (flight) return this.#messageActionsFor(move)
    if (timer !== undefined) {
      // Of several equal timers, only the first has an action, so try every timer with this name, nearest first.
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

  #messageActionsFor({ kind, node, operand, flight, hasArrived, left }: RunMove): ActionPattern[] {
    const { model, search } = this.stepper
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
    const content = this.#contentIdOf(flight!)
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

  /** Finds a message's content id via the step that sent it, as the run and the search may number calls differently. */
  #contentIdOf({ origin, ordinal, from, to, envelope }: NonNullable<RunMove['flight']>): number {
    const { envelopes, values } = this.stepper.model
    const sent = envelopes.all[this.#sentByMoveId.get(origin)?.[ordinal] ?? -1]
    if (sent?.to === to && sent.type === envelope.type) return sent.content
    return values.unnoted(() => envelopes.intern(from, to, envelope.sent))
  }

  /** Advances time by the move's duration, even where the model omits a tick because it would change nothing. */
  *#replayTick(before: RunState, { operand, way }: RunMove): Generator<void, RunState | undefined> {
    const { stepper } = this
    const { model, agenda, search } = stepper
    const { ways } = model.clock!
    let point = before
    for (this.#pendingMicroseconds += operand; this.#pendingMicroseconds > 0; yield* stepper.yieldToCheckClock()) {
      stepper.load(point)
      // The variants of a clock tick get their ids when a tick is first expanded, so expand one without taking it.
      if (way) stepper.take(point, { kind: ActionKind.tick, a: -1 })
      const number =
        way && ways.all.findIndex(({ length, clocks }) => length === way.length && `${clocks}` === `${way.clocks}`)
      const ticks = stepper.take({ ...point, burst: 0 }, { kind: ActionKind.tick, ...(way && { a: number! }) })
      if (ticks?.length === 0) return undefined
      if (!ticks) {
        const isTimed = model.environment.at(search.successors.configuration[model.nodes.length], slot.stabilise) === 0
        if (isTimed && !model.nodes.every((_, node) => search.successors.timeOf(node))) return undefined
        point = agenda.advanced(point, Math.ceil(this.#pendingMicroseconds / 1000))
        this.#pendingMicroseconds = 0
      } else {
        point = ticks[0]
        this.#pendingMicroseconds -= ways.all[point.trail.a].length
      }
    }
    return point
  }
}

/** Replays the steps of a trace. Yields often. @returns `undefined` if the model has no such run */
export function* followTrace(stuck: StuckRuns, trace: Trace): Generator<void, RunState | undefined> {
  const { stepper } = stuck
  const [run] = unlessThrown(() => runsLike(stepper.model, [trace], trace.tick), ProtocolError) ?? []
  let point = run && stepper.first(run.start)
  for (const action of point ? run.actions : []) {
    const next: RunState | undefined = stuck.follow(point!, action)
    if (!next) break
    point = next
    yield* stepper.yieldToCheckClock()
  }
  return point
}

/** Compares chosen values where possible: options may be reordered if the search ignores the order of a Set. */
function areSameChoices(some: readonly Choice[] = [], others: readonly Choice[] = []): boolean {
  const isSame = ({ options, index }: Choice, other: Choice | undefined) =>
    typeof options[index] === 'object' ? index === other?.index : options[index] === other?.options[other.index]
  return some.length === others.length && some.every((choice, place) => isSame(choice, others[place]))
}
