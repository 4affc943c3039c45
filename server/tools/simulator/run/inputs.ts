/** Gives the protocol's own inputs to random nodes of their role at random times, each as often as it allows. */
import type { EventObject } from 'xstate'
import { type Input, idsByRole, type Workload } from '../../../../protocols/model/index.js'
import { eventsFor } from '../../../../protocols/model/roles/anyNode.js'
import { countIn } from '../../../common/util/collections.js'
import { toJson } from '../../../common/util/json.js'
import { type FirstSteps, keyOf } from '../../../engine/following/index.js'
import { propertiesOf } from '../../../engine/properties/index.js'
import type { Random } from '../../../engine/search/index.js'
import { mayName } from '../faults/nodeChooser.js'
import type { Setting } from '../setting.js'
import { same } from '../shrinking/same.js'
import type { OpenWorld, VisibleWorld } from './world.js'

/** Mean time between two occurrences of an unbounded input. */
const unboundedPeriodMicros = 1_000_000
/** How many times per run an input is retried: after a drop, for a clock, or for its `when` if it is not fair. */
const pollsPerRun = 200

interface InputWorld extends OpenWorld, VisibleWorld {
  readonly prefix: FirstSteps | undefined
}

/** A declared input in a run. */
interface Source {
  readonly role: string
  readonly nodes: readonly number[]
  readonly events: readonly EventObject[]
  /** Does `when` allow it somewhere? */
  readonly isAllowed: () => boolean
  /** Does a node take an event, and does `when` allow that? @param place index in `events` */
  readonly isPossible: (node: number, place: number) => boolean
  readonly input: Input<EventObject>
  /** Occurrences that wait for a transition. */
  readonly waiting: Occurrence[]
  /** Occurrences that come as soon as `when` holds. */
  readonly blocked: Occurrence[]
  isPolling?: boolean
}

/** The node that is tried first, and the order of the payloads. */
interface Occurrence {
  readonly first: number
  readonly order: readonly number[]
}

const isUnblocked = ({ blocked, isAllowed }: Source): boolean => blocked.length > 0 && isAllowed()

export class Inputs {
  readonly #sources: Source[] = []

  constructor(readonly run: InputWorld) {}

  start(): void {
    const { run } = this
    const { protocol, span, duration, options } = run.setting
    const random = run.random('inputs')
    const ids = idsByRole(protocol)
    for (const [role, inputs] of Object.entries(protocol.inputs)) {
      const nodes = run.memory.model.nodes.flatMap((node, number) => (node.role === role ? [number] : []))
      for (const input of inputs.filter((each) => !isReplaced(run.setting, role, each))) {
        const { event, max, when } = input
        const source = this.#sourceOf(role, nodes, input, eventsFor(event, ids))
        this.#sources.push(source)
        const count = max === 'unbounded' ? Math.ceil(span / unboundedPeriodMicros) : max - this.#givenBefore(source)
        // Such an input is a reaction, like a failure detector's. A random delay would dominate the workload's figures.
        const isPrompt = options.workload && when
        for (let i = 0; i < count; i++) {
          const time = Math.floor(random.unit() * span)
          this.#schedule(source, isPrompt && i === 0 ? 0 : time, random)
        }
        if (max === 'unbounded' && duration > span) run.later(span, () => this.#repeat(source, random))
      }
    }
  }

  #sourceOf(role: string, nodes: readonly number[], input: Input<EventObject>, events: readonly EventObject[]): Source {
    const { run } = this
    const { conditions, inputs } = run.memory.model
    const first = inputs.findIndex((each) => each.role === role && each.declared === input)
    const isPossible = (node: number, place: number) =>
      run.takes(node, events[place]) && run.meets(conditions.of(first + place, node))
    const some = events.length > 0 && nodes.length > 0 ? conditions.of(first, nodes[0]) : undefined
    // A condition that is true only at a node that refuses the event must still be watched for the other nodes.
    const isAllowed =
      some?.node === undefined
        ? () => run.meets(some)
        : () => nodes.some((node) => events.some((_, place) => isPossible(node, place)))
    return { role, nodes, events, isAllowed, isPossible, input, waiting: [], blocked: [] }
  }

  /** Resumes the retries that the duration has cut off, and keeps unbounded inputs coming at the same rate. */
  startOvertime(): void {
    const { run } = this
    const { span, duration } = run.setting
    const random = run.random('inputs in overtime')
    for (const source of this.#sources) {
      for (const _ of source.waiting) this.#poll(() => this.#retry(source))
      this.#watchClocks(source)
      if (source.input.max !== 'unbounded' || duration > span) continue
      if (duration === span) this.#repeat(source, random)
      else run.later(span, () => this.#repeat(source, random))
    }
  }

  /** Keeps an unbounded input coming at the same rate. */
  #repeat(source: Source, random: Random): void {
    const { run } = this
    const { span } = run.setting
    const period = Math.ceil(span / Math.ceil(span / unboundedPeriodMicros))
    this.#schedule(source, run.now + 1 + random.below(period), random)
    run.later(run.now + period, () => this.#repeat(source, random))
  }

  #schedule(source: Source, time: number, random: Random): void {
    const { nodes, events } = source
    const first = random.below(nodes.length)
    const order = events.length > 1 ? random.shuffled(events.length) : [0]
    this.run.later(time, () => this.#give(source, { first, order }))
  }

  /** Called between any two events, so that no state in which a `when` holds is missed. @returns whether one held */
  giveUnblocked(): boolean {
    const source = this.#sources.find(isUnblocked)
    if (source) this.#give(source, source.blocked.shift()!)
    return source !== undefined
  }

  /** Retries the inputs that wait for a transition, if a node's step has enabled them. */
  moved(node: number): void {
    const { run } = this
    for (const source of this.#sources) {
      if (source.waiting.length === 0 || source.role !== run.memory.model.nodes[node].role) continue
      if (source.events.some((event) => run.takes(node, event))) run.later(run.now, () => this.#retry(source))
    }
  }

  #retry(source: Source): void {
    const occurrence = source.waiting.shift()
    if (occurrence) this.#give(source, occurrence)
  }

  #give(source: Source, occurrence: Occurrence): void {
    const { run } = this
    const { nodes, events, isAllowed, isPossible, input } = source
    const again = () => this.#give(source, occurrence)
    if (!isAllowed()) {
      if (isFair(run.setting, input) || !this.#poll(again)) source.blocked.push(occurrence)
      this.#watchClocks(source)
      return
    }
    // A full queue would drop an immediate retry, too.
    const onDropped = () => isFair(run.setting, input) && (this.#poll(again) || source.waiting.push(occurrence))
    for (const place of occurrence.order) {
      for (const offset of nodes.keys()) {
        const node = nodes[(occurrence.first + offset) % nodes.length]
        const isStillPossible = () => {
          const isStill = isPossible(node, place)
          if (!isStill) run.later(run.now, again)
          return isStill
        }
        if (isPossible(node, place) && run.give(node, events[place], { isAllowed: isStillPossible, onDropped })) return
      }
    }
    source.waiting.push(occurrence)
    this.#watchClocks(source)
  }

  /** A condition or a guard that reads a clock may become true without any event. */
  #watchClocks(source: Source): void {
    const { readsClocks } = this.run.memory.model.localStates
    if (source.blocked.length === 0 && !(readsClocks && source.waiting.length > 0)) return
    source.isPolling ||= this.#poll(() => {
      source.isPolling = false
      this.#retry(source)
      this.#watchClocks(source)
    })
  }

  /** @returns whether the run lasts until the call */
  #poll(call: () => void): boolean {
    const { span } = this.run.setting
    const next = this.run.now + Math.ceil(span / pollsPerRun)
    const lasts = next < span || this.run.isInOvertime
    if (lasts) this.run.later(next, call)
    return lasts
  }

  /** How often has the prefix given this input? */
  #givenBefore({ nodes, events }: Source): number {
    const { prefix, memory } = this.run
    if (!prefix) return 0
    const keys = nodes.flatMap((node) => events.map((event) => keyOf(memory.model.nodes[node].id, toJson(event))))
    return prefix.steps.filter(
      ({ action }) => action.type === 'input' && keys.includes(keyOf(action.node, action.event)),
    ).length
  }
}

/**
 * Beside workloads, only the fair inputs that they cannot send go on. The others need never come, and often stand for
 * faults, which only the scenario injects. `workload: []` replaces all inputs.
 */
function isReplaced(setting: Setting, role: string, input: Input<EventObject>): boolean {
  if (setting.options.workload === undefined) return false
  const workloads = [setting.options.workload].flat() as Workload[]
  const replaces = ({ to, event }: Workload) =>
    mayName(setting, to, role) && (typeof event === 'function' || event.type === input.event.type)
  return workloads.length === 0 || !isFair(setting, input) || workloads.some(replaces)
}

function isFair({ protocol }: Setting, { event, fairness }: Input<EventObject>): boolean {
  const declared = [protocol, ...Object.values(protocol.properties)].map((each) =>
    'fairness' in each ? each.fairness?.inputs : undefined,
  )
  const levels = declared.map((inputs) => (typeof inputs === 'object' ? inputs[event.type] : inputs))
  return [fairness, ...levels].some((level) => level === 'weak' || level === 'strong')
}

/** Which of the protocol's inputs a run could still get. Like a check, it is stuck only if there is none. */
export class InputsLeft {
  /** How often each budget was used, by its slot. */
  readonly #used = new Map<number, number>()
  readonly #isNeeded: boolean

  constructor(readonly run: VisibleWorld) {
    this.#isNeeded = propertiesOf(run.setting.protocol).some(([, { decidedBy }]) => decidedBy === 'deadlock')
  }

  /** Notes that a node has taken an event. */
  spend(node: number, event: EventObject): void {
    if (!this.#isNeeded) return
    const { inputs, nodes } = this.run.memory.model
    const fitting = inputs.filter((input) => input.role === nodes[node].role && same(input.event, event))
    const spent = fitting.find(({ budget }) => !this.#isSpent(budget)) ?? fitting[0]
    if (spent) countIn(this.#used, spent.budget)
  }

  get isAnyLeft(): boolean {
    return this.run.memory.model.inputs.some(({ budget }) => !this.#isSpent(budget))
  }

  /** Could a node that is up get an input now? */
  isAnyPossible(node: number): boolean {
    const { run } = this
    const { inputs, localStates, conditions } = run.memory.model
    return localStates
      .onInputs(run.steps.interned(node))
      .some(({ input }) => !this.#isSpent(inputs[input].budget) && run.meets(conditions.of(input, node)))
  }

  /** A `max` that a workload has exceeded says nothing about this run. */
  #isSpent(budget: number): boolean {
    const { environment } = this.run.memory.model
    return (this.#used.get(budget) ?? 0) === environment.at(environment.initial, budget)
  }
}
