/**
 * Finds the messages that reveal that a node has taken a step. The node is compared with a *twin*: a mutant that has
 * missed the step, lost a value in a crash, or skipped a guard. The difference is observable as soon as the node sends
 * something that the twin would not.
 */
import { chainTo } from '../../common/util/collections.js'
import type { CodedStep } from '../../engine/search/index.js'
import {
  ActionKind,
  actorOf,
  type CodedAction,
  findStep,
  kindsWith,
  outcomeOf,
  pickerOf,
  picksOf,
  type Step,
} from '../../engine/semantics/index.js'
import type { CoveringSearch, Goal, Occurrence } from './goals.js'
import { type Guards, twinStep } from './guards.js'

/** Largest number of steps that are tried for one goal. */
const maxSteps = 100_000

/**
 * Kinds of actions explored after node and twin diverge. A trace needs no further faults from there on, but losses are
 * often needed to stay within a bound on messages in flight.
 */
const isPlain = kindsWith(
  ({ number, subject, budget }) => number === ActionKind.lose || (!budget && subject !== 'time'),
)

/** A state in which node and twin differ, but no message has shown it yet. */
interface Place {
  readonly state: number
  readonly node: number
  /** Local state of the twin. */
  readonly twin: number
  readonly last: CodedStep
  readonly before: Place | undefined
}

/** What a twin does in a step: its next local state, and the messages that it sends. */
type TwinStep = Pick<Step, 'next' | 'sent'>

export class Twins {
  #tried = 0

  constructor(
    readonly search: CoveringSearch,
    readonly guards: Guards,
  ) {}

  /**
   * Step of a twin that lacks the goal's transition, durable key or guard. `undefined` if the goal is irrelevant to the
   * node's step.
   *
   * @param before local state of the node before the step
   */
  lacking(goal: Goal, { node, action, step }: Omit<Occurrence, 'state'>, before: number): TwinStep | undefined {
    const { model } = this.search
    if (goal.role !== model.nodes[node].role) return undefined
    const isRestart = action.kind === ActionKind.restart
    switch (goal.type) {
      case 'transition':
        return !isRestart && step.transitions.includes(goal.transition) ? { next: before, sent: [] } : undefined
      case 'durable':
        return isRestart ? { next: this.#without(goal.key, node, step), sent: step.sent } : undefined
      case 'guard':
        return isRestart ? undefined : this.guards.without(goal.role, goal.guard, model, before, action, step)
    }
  }

  /** Local state after a restart if the durable `key` had been reset to its initial value. */
  #without(key: string, node: number, restart: Step): number {
    const local = restart.next
    const { localStates } = this.search.model
    const start = localStates.initial(node, localStates.all[local].shape.input)
    const { context } = localStates.all[outcomeOf(start, pickerOf(picksOf(restart))).next]
    const lost = { [key]: (context as Record<string, unknown>)[key] }
    return localStates.renamed(local, node, { context: (own) => ({ ...own, ...lost }), value: (value) => value })
  }

  /** The twin's step for the node's action, with the same choices. `undefined` if the twin does nothing. */
  step(twin: number, local: number, action: CodedAction, own: Step): Step | undefined {
    const step = twinStep(this.search.model, local, action, twin)
    return step && outcomeOf(step, pickerOf(picksOf(own)))
  }

  /**
   * The shortest run from a step that exercises a goal to a message that reveals it.
   *
   * @returns that step and the following ones; `undefined` if no revealing message is found within {@link maxSteps}
   */
  *telling(goal: Goal): Generator<void, readonly CodedStep[] | undefined> {
    const { steps } = this.search
    const known = new Set<string>()
    let places: Place[] = []
    const first = this.#tried
    let next = 0
    for (let depth = 0; places.length > 0 || next < steps.length; depth++) {
      const reached: Place[] = []
      const add = (place: Place, local: number) => {
        const name = `${place.state} ${place.node} ${place.twin}`
        if (place.twin === local || place.state < 0 || known.has(name)) return
        known.add(name)
        reached.push(place)
      }
      for (; next < steps.length && this.#depth(steps[next].state) <= depth; next++) {
        yield
        const { state, action, node, step } = steps[next]
        this.search.load(state)
        const twin = this.lacking(goal, steps[next], this.search.successors.configuration[node])
        if (!twin) continue
        const last = { from: state, action }
        if (tells(step, twin)) return [last]
        if (twin.next !== step.next)
          add({ state: this.#after(state, action), node, twin: twin.next, last, before: undefined }, step.next)
      }
      for (const place of places) {
        const told = this.#expand(place, add)
        if (told) return told
        if (this.#tried - first > maxSteps) return undefined
        yield
      }
      places = reached
    }
    return undefined
  }

  /** @returns the run to a message in which node and twin differ; `undefined` if no step from `place` sends one */
  #expand(place: Place, add: (place: Place, local: number) => void): readonly CodedStep[] | undefined {
    const { search } = this
    const { successors, model } = search
    const { state, node, twin } = place
    search.load(state)
    const local = successors.configuration[node]
    let told: CodedStep | undefined
    successors.expand({
      successor: (kind, a, b, step) => {
        if (!isPlain(kind)) return true
        this.#tried++
        const action = { kind, a, b }
        const isOwn = step !== undefined && actorOf(model, kind, a) === node
        const other = isOwn ? this.step(twin, local, action, step) : undefined
        const after = search.find()
        if (after < 0) return true
        const last = { from: state, action }
        if (isOwn && tells(step, other)) told = last
        const now = successors.configuration[node]
        add({ state: after, node, twin: isOwn ? (other?.next ?? twin) : twin, last, before: place }, now)
        return told === undefined
      },
    })
    return told && [...chainTo(place).map(({ last }) => last), told]
  }

  /** Number of the state after an action. */
  #after(state: number, action: CodedAction): number {
    const { search } = this
    search.load(state)
    return findStep(search.successors, action, () => search.find()) ?? -1
  }

  #depth(state: number): number {
    const level = this.search.levelEnds.findIndex((end) => state < end)
    return level < 0 ? this.search.levelEnds.length : level
  }
}

/** Does the node send something that its twin would not send? */
export const tells = ({ sent }: Step, twin: TwinStep | undefined): boolean =>
  sent.length > 0 && (sent.length !== twin?.sent.length || sent.some((message, at) => message !== twin.sent[at]))
