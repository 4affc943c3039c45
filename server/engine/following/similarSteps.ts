/** The ways in which an edited protocol can take a written step, or one like it. */
import { type Action, type EventPattern, ProtocolError, type RunStep } from '../../../protocols/model/index.js'
import { kindsWithEvent } from '../../common/report/actionKinds.js'
import type { JsonValue } from '../../common/util/json.js'
import { toJson } from '../../common/util/json.js'
import type { StateSpace } from '../properties/index.js'
import {
  ActionKind,
  actionOf,
  type CodedAction,
  chosenIn,
  indexIn,
  type Step,
  TickTooLong,
} from '../semantics/index.js'
import { EntryPaths, type WrittenInput } from './entryPaths.js'
import { fitsAction, fitsChoices } from './fits.js'
import { hiddenStepsOf } from './hiddenSteps.js'

export interface CandidateStep {
  readonly from: number
  readonly action: CodedAction
  readonly end: number
  readonly decoded: Action
  readonly chosen: JsonValue
  /** The written step that it stands for. An inserted step has none. */
  readonly written?: RunStep
  /** Does it have all values of that step? */
  readonly isExact?: boolean
}

/** Inserted steps, and then the one that stands for the written step. Empty if that step is left out. */
export type Way = readonly CandidateStep[]

interface Match {
  readonly way: Way
  /** Number of the written values that the step lacks. */
  readonly distance: number
}

/** The states that are searched for a step that is not possible yet, and for a closer one than a possible step. */
const maxStates = { least: 20, forAny: 2000, forCloser: 200 }

/** The steps of a wait for a timer, of a longer wait for a clock, and of the deliveries after the last step. */
const maxSteps = { forTimer: 50_000, forClock: 300, atEnd: 100 }

export class SimilarSteps {
  /** Number of the states that it has expanded. */
  work = 0
  readonly paths: EntryPaths
  /** The keys of the steps that may be inserted before they are needed. */
  #early = new Set<string>()

  constructor(readonly space: StateSpace) {
    this.paths = new EntryPaths(space, space.model, hiddenStepsOf(space.model, [], []), false, 0)
  }

  /**
   * Yields often.
   * @param workLimit the nearer {@link work} is to it, the fewer states are searched
   * @returns at least one way, the likeliest first
   */
  *waysTo(state: number, step: RunStep, workLimit: number): Generator<void, Way[]> {
    const now = this.#matches(state, step, [])
    // An input that was added for the step may have the old names of a declared input's fields.
    const exact = now.filter(({ way: [move] }) => move.isExact && !this.#isAdded(move))
    if (exact.length > 0) return exact.map(({ way }) => way)
    if ('tick' in step || 'stabilise' in step) return now.length > 0 ? now.map(({ way }) => way) : [[]]
    const waited = 'timer' in step && now.length === 0 ? yield* this.#awaited(state, step) : []
    const limit = Math.max(maxStates.least, (workLimit - this.work) / 4)
    const found = waited.length > 0 ? waited : yield* this.#closest(state, step, now, limit)
    if (found.length === 0 && 'timer' in step) {
      const others = this.#timersAt(state, step.at).filter(({ name }) => stemOf(name) === stemOf(step.timer))
      for (const { name } of others) found.push(...(yield* this.#awaited(state, { timer: name, at: step.at })))
    }
    const ways = found.toSorted((one, other) => one.distance - other.distance).map(({ way }) => way)
    // After an inserted timeout, a similar step may belong to another round.
    const isSure = ({ way, distance }: Match) =>
      distance === 0 && way.every(({ written, decoded }) => written || decoded.type !== 'timer')
    return found.some(isSure) ? ways : [...ways, []]
  }

  /** Waits of any length. A machine that reads its clock may need more time, although every step is possible. */
  *longerWaits(state: number): Generator<void, Way[]> {
    const way: CandidateStep[] = []
    while (this.space.model.times && way.length < maxSteps.forClock) {
      const move = this.#towardsTick(way.at(-1)?.end ?? state)
      if (!move) break
      way.push(move)
      yield
    }
    return way.flatMap(({ decoded }, at) => (decoded.type === 'tick' ? [way.slice(0, at + 1)] : []))
  }

  /** Delivers the messages in flight, and those that follow from them. */
  deliveries(state: number): Way {
    const way: CandidateStep[] = []
    while (way.length < maxSteps.atEnd) {
      const move = this.#insertable(way.at(-1)?.end ?? state).find(({ decoded }) => decoded.type === 'deliver')
      if (!move) break
      way.push(move)
    }
    return way
  }

  /** Lets {@link earlySteps} offer steps like those that a run has inserted. @returns `false` if there are none */
  hasten(moves: readonly CandidateStep[]): boolean {
    this.#early = new Set(moves.flatMap(({ written, decoded }) => (!written && keyOf(decoded)) || []))
    return this.#early.size > 0
  }

  earlySteps(state: number): Way[] {
    const moves = this.#early.size > 0 ? this.#insertable(state) : []
    return moves.flatMap((move) => (this.#early.has(keyOf(move.decoded)!) ? [[move]] : []))
  }

  /** Searches breadth-first, so that it inserts only the steps that are needed. */
  *#closest(state: number, step: RunStep, now: readonly Match[], limit: number): Generator<void, Match[]> {
    const found = [...now]
    const visited = new Set([state])
    let distance = Math.min(...now.map((match) => match.distance))
    const mayGoOn = () => visited.size < Math.min(limit, found.length > 0 ? maxStates.forCloser : maxStates.forAny)
    for (let level: Way[] = [[]]; level.length > 0 && distance > 0 && mayGoOn();) {
      const next: Way[] = []
      const matches: Match[] = []
      for (const way of level) {
        for (const move of mayGoOn() ? this.#insertable(way.at(-1)?.end ?? state) : []) {
          if (visited.has(move.end)) continue
          visited.add(move.end)
          next.push([...way, move])
          matches.push(...this.#matches(move.end, step, next.at(-1)!))
        }
        yield
      }
      found.push(...matches.filter((match) => match.distance < distance))
      distance = Math.min(distance, ...matches.map((match) => match.distance))
      level = next
    }
    return found
  }

  /**
   * Lets time pass until a pending timer fires, unless something cancels it or sets it again.
   * @throws ProtocolError if that takes too many steps, since leaving the timer out would pass for a fix
   */
  *#awaited(state: number, step: RunStep & { timer: string; at: string }): Generator<void, Match[]> {
    const way: CandidateStep[] = []
    for (let [at, ticksLeft] = [state, Number.POSITIVE_INFINITY]; way.length < maxSteps.forTimer; yield) {
      const found = this.#matches(at, step, way)
      const left = this.#timersAt(at, step.at).find(({ name }) => name === step.timer)?.left
      if (found.length > 0 || !left || left.earliest > ticksLeft) return found
      // A timer that has run out waits only for those that were set before it.
      const move = this.#towardsTick(at)
      if (!move || (left.earliest === 0 && move.decoded.type === 'tick')) return []
      way.push(move)
      at = move.end
      ticksLeft = left.earliest
    }
    throw new ProtocolError(
      `The timer "${step.timer}" of ${step.at} takes too many ticks to replay. Use a longer \`tick\`.`,
    )
  }

  /** The longest tick, or else a step for which time waits. */
  #towardsTick(state: number): CandidateStep | undefined {
    if (!this.space.model.clock) return undefined
    const moves = this.#insertable(state)
    const isDue = ({ decoded, action }: CandidateStep) =>
      decoded.type === 'timer'
        ? this.#timersAt(state, decoded.node)[indexIn(action.b)].left?.latest === 0
        : 'due' in decoded
    const ticks = moves.filter(({ decoded }) => decoded.type === 'tick')
    return ticks.find(({ decoded }) => 'isJump' in decoded) ?? ticks[0] ?? moves.find(isDue)
  }

  /** The possible steps that differ from the written one at most in their values. @param before leads to the state */
  #matches(state: number, written: RunStep, before: Way): Match[] {
    const { model } = this.space
    const kind = kindsWithEvent.find((each) => each in written)
    const event: EventPattern | undefined = kind && Object(written)[kind]
    const loose = typeof event === 'object' ? { ...written, [kind!]: event.type } : written
    const wanted = valuesIn(toJson([typeof event === 'object' ? event : [], written.chosen ?? []]))
    const found: Match[] = []
    this.#expand(() =>
      this.paths.almost(state, loose, (action, was, _, step) => {
        const move = this.#moveOf(state, action, was, step)
        const isExact = fitsAction(written, move.decoded, model) && fitsChoices(written, step)
        const { message, event = message } = Object(move.decoded)
        const distance = isExact ? 0 : countMissing(wanted, valuesIn([toJson(event), move.chosen]))
        found.push({ way: [...before, { ...move, written, isExact }], distance })
      }),
    )
    return found
  }

  /** The steps that need no budget and no decision of the environment. */
  #insertable(state: number): CandidateStep[] {
    const { model } = this.space
    const arrival = model.mailboxes.discipline === 'set' ? ActionKind.duplicate : ActionKind.deliver
    const kinds = [ActionKind.deliver, arrival, ActionKind.timer, ActionKind.tick, ActionKind.heal]
    const found: CandidateStep[] = []
    this.#expand(() =>
      this.paths.expand(state, undefined, (action, was, _, step) => {
        if (kinds.includes(action.kind)) found.push(this.#moveOf(state, action, was, step))
      }),
    )
    return found
  }

  /** Code that fails in a state which the written run never had is the concern of a check. */
  #expand(work: () => void): void {
    this.work++
    try {
      work()
    } catch (error) {
      if (!(error instanceof ProtocolError) || error instanceof TickTooLong) throw error
    }
  }

  #moveOf(from: number, action: CodedAction, was: number | undefined, step: Step | undefined): CandidateStep {
    const { space } = this
    const decoded = actionOf(space.model, action, was)
    return { from, action, end: space.add(from), decoded, chosen: step ? chosenIn(step) : [] }
  }

  #isAdded({ action }: CandidateStep): boolean {
    const { inputs } = this.space.model
    return action.kind === ActionKind.input && (inputs[indexIn(action.b)].declared as WrittenInput).steps !== undefined
  }

  #timersAt(state: number, id: string) {
    const { model, successors } = this.space
    this.space.load(state)
    return model.localStates.all[successors.configuration[model.nodes.findIndex((node) => node.id === id)]].timers
  }
}

/** The name of a timer without its values: the delay of `after: { 100: ... }`, or the result of an actor. */
const stemOf = (timer: string): string => timer.replace(/(?<=^|: )\d+$| with .*|(?<= sends) .*/s, '')

/** Tells deliveries and timeouts apart, but not by their values. */
function keyOf(action: Action): string | undefined {
  if (action.type === 'timer') return `${action.node} ${action.timer}`
  return 'message' in action && 'from' in action
    ? `${action.from} ${Object(action).node} ${action.message.type}`
    : undefined
}

const valuesIn = (json: JsonValue): unknown[] =>
  typeof json === 'object' && json !== null ? Object.values(json).flatMap(valuesIn) : [json]

function countMissing(wanted: readonly unknown[], given: unknown[]): number {
  let missing = 0
  for (const value of wanted) {
    if (given.includes(value)) given.splice(given.indexOf(value), 1)
    else missing++
  }
  return missing
}
