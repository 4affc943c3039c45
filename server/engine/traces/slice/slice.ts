/**
 * The dynamic backward slice of a run (Korel and Laski 1988). It starts from what the property reads, and follows each
 * step to those that sent its message, set its timer, entered its state, and wrote the keys that decide it. A value
 * decides a step if another one changes its transitions, its messages, or a value that decides later. This finds a
 * condition wherever it is written: in a guard, in `enqueueActions`, or in a helper.
 */

import { uniqBy } from 'es-toolkit'
import { activeStates } from '../../../common/editor/activity.js'
import { actsOn, messagesOf } from '../../../common/report/trace/actions.js'
import { keyOfChange } from '../../../common/report/trace/changes.js'
import { fieldsIn } from '../../../common/report/trace/fields.js'
import type { Change, NodeId, NodeState, Trace, TraceMessage, TraceStep } from '../../../common/report/trace/trace.js'
import { getOrMake } from '../../../common/util/collections.js'
import { evidenceOf, keyOfPath } from '../../../common/wording/trace/notes/evidence.js'
import { decidedIn, type Replayed } from '../explain/replayed.js'
import { kindsOf } from '../stepKinds.js'
import { StepReads } from './stepReads.js'

/** A step of the slice. */
export interface Dependency {
  readonly step: number
  /** The number of dependencies between it and the verdict. */
  readonly distance: number
  /** The keys of its node whose values after it decide something. */
  readonly keys: ReadonlySet<string>
}

/** A step that could have changed a deciding value, and did not, counts as this much further away than one that did. */
const omissionDistance = 2
/** A run that never reaches its goal depends on every step. Those that nothing else leads to come last. */
const farDistance = 1000
const never = Number.POSITIVE_INFINITY

/** Things by their distances. Each keeps the least. */
class Distances<Key> extends Map<Key, number> {
  add(key: Key, distance: number): void {
    if (distance < this.of(key)) this.set(key, distance)
  }

  of(...keys: readonly Key[]): number {
    return keys.reduce((least, key) => Math.min(least, this.get(key) ?? never), never)
  }
}

/** What of a node decides something later, at the step that the walk has come to. */
class Live {
  readonly keys = new Distances<string>()
  readonly states = new Distances<string>()
  /** By their names. */
  readonly timers = new Distances<string>()
  /** Set after a step that cannot be tried, and so may depend on any change of the node. */
  whole = never
}

export class Slice {
  /** By node: the keys that decide at some time. */
  readonly keys: ReadonlyMap<NodeId, Set<string>>
  /** By the id of a message: the paths of its deciding fields. */
  readonly fields = new Map<string, Set<string>>()
  /** For the calls of a service that change nothing: the keys that decide their answers. */
  readonly read = new Map<TraceStep, readonly string[]>()
  /** The changes whose values decide in a later step. */
  readonly lasting = new Set<Change>()
  /** By the index of a step: what it has in common with the steps of its node that repeat it. */
  readonly kinds: readonly string[]
  readonly #steps: Dependency[] = []
  readonly #starts = new Distances<number>()
  readonly #messages = new Distances<string>()
  readonly #live: ReadonlyMap<NodeId, Live>
  readonly #reads: StepReads
  /** Is the violation that something does not happen? */
  readonly #isStuck: boolean

  /**
   * @param named the steps that the report names
   * @param end the last step that counts. Those after it only repeat what is before it.
   */
  constructor(
    readonly trace: Trace,
    replayed: Replayed,
    named: readonly number[],
    readonly end: number,
  ) {
    const { nodes, steps, loop } = trace
    this.keys = new Map(nodes.map(({ id }) => [id, new Set(this.#judgedKeys(id))]))
    this.kinds = kindsOf(trace).map((kind, index) => `${actsOn(steps[index].action)} ${kind}`)
    this.#live = new Map(nodes.map(({ id }) => [id, new Live()]))
    this.#reads = new StepReads(trace, replayed, this.kinds)
    const decidedBy = decidedIn(replayed)?.decidedBy ?? 'path'
    this.#isStuck = loop !== undefined || decidedBy === 'path' || decidedBy === 'deadlock'
    for (const [id, live] of this.#live) {
      for (const key of this.#judgedKeys(id)) live.keys.add(key, 1)
      if (this.#isStuck) for (const state of this.#statesAfter(end, id)) live.states.add(state, 2)
    }
    for (const step of named) this.#starts.add(step, 1)
    for (const [index, { judged, observed, watcher }] of steps.entries()) {
      const isObserved = decidedBy === 'observations' && observed.length > 0
      if (judged || (index + 1 === end && loop === undefined)) this.#starts.add(index + 1, 0)
      if (watcher || isObserved || index >= (loop ?? never)) this.#starts.add(index + 1, 1)
    }
    const messages = [...messagesOf(trace).values()]
    const judgedTypes = new Set(messages.flatMap(({ judged, type }) => (judged ? type : [])))
    for (const message of messages) {
      if (message.judged || message.stuck) this.#messages.add(message.id, 1)
      if (judgedTypes.has(message.type)) this.#addFields(message, fieldsIn(message.event))
    }
  }

  /** The nearest first, and of those the latest. */
  get steps(): Dependency[] {
    return this.#steps.toSorted((one, other) => one.distance - other.distance)
  }

  /** The numbers of the {@link steps}, without those that repeat a nearer one. */
  get unlikeSteps(): number[] {
    return uniqBy(this.steps, ({ step }) => this.kinds[step - 1]).map(({ step }) => step)
  }

  *walk(): Generator<undefined, void> {
    for (let step = this.end; step > 0; step--) {
      if (this.trace.steps[step - 1].inCone === false) continue
      const trials = this.#reads.trials
      this.#visit(step)
      if (this.#reads.trials > trials) yield
    }
  }

  #visit(number: number): void {
    const step = this.trace.steps[number - 1]
    const { action, sent, taken = [] } = step
    const message = 'message' in action ? messagesOf(this.trace).get(action.message) : undefined
    const node = actsOn(action)
    let distance = Math.min(this.#starts.of(number), this.#messages.of(...sent.map(({ id }) => id)))
    if (!node) {
      if (message) this.#messages.add(message.id, distance + 1)
      return
    }
    const live = this.#live.get(node)!
    const keys = new Set(live.keys.keys())
    const changes = step.changes[node] ?? []
    const changed = changes.flatMap((change) => keyOfChange(change) ?? [])
    for (const change of changes) if (keys.has(keyOfChange(change)!)) this.lasting.add(change)
    const before = this.#statesAfter(number - 1, node)
    const entered = [...this.#statesAfter(number, node).difference(before)]
    const started = [...live.timers.keys()].filter((name) => this.#reads.setsTimer(number, name))
    const whole = changes.length > 0 ? live.whole : never
    distance = Math.min(
      distance,
      whole,
      live.keys.of(...changed),
      live.states.of(...entered),
      live.timers.of(...started),
    )
    const isNeeded = distance < never || this.#isStuck
    const omitted = Math.min(...live.keys.values(), ...live.states.values()) + omissionDistance
    if (!isNeeded && omitted === never) return
    const fieldsOfType = (type: string) =>
      sent.flatMap((each) => (each.type === type ? [...(this.fields.get(each.id) ?? [])] : []))
    const reads = this.#reads.of(number, { keys: [...keys], ...(isNeeded && { fieldsOfType }) })
    if (distance === never && reads && reads.keys.length + reads.fields.length > 0) distance = omitted
    if (this.#isStuck) distance = Math.min(distance, farDistance)
    if (distance === never) return
    this.#steps.push({ step: number, distance, keys })

    const next = distance + 1
    for (const state of entered) live.states.delete(state)
    for (const name of started) live.timers.delete(name)
    // A crash has no cause.
    if (action.type === 'crash') return
    // A step without a transition goes as it does because of all the states that its node is in.
    for (const state of taken.length > 0 ? taken.map((id) => (id.actor ? '' : id.state)) : before)
      if (before.has(state)) live.states.add(state, next)
    if (action.type === 'timer') {
      live.timers.add(action.timer, next)
      this.#reads.watchTimer(number, action.timer)
    }
    const isOpaque = reads === undefined || hasChildMachine(step.nodes[node])
    if (message) {
      this.#messages.add(message.id, next)
      this.#addFields(message, isOpaque ? fieldsIn(message.event) : reads.fields)
    }
    if (isOpaque && action.type !== 'restart') live.whole = Math.min(live.whole, next)
    if (!reads) return
    for (const key of changed) if (!this.#judgedKeys(node).includes(key)) live.keys.delete(key)
    for (const key of reads.keys) live.keys.add(key, next)
    for (const key of [...reads.keys, ...reads.ownKeys]) this.keys.get(node)!.add(key)
    if (reads.answeredBy.length > 0) this.read.set(step, reads.answeredBy)
  }

  #judgedKeys(node: NodeId): string[] {
    return this.trace.judged?.[node]?.map(keyOfPath) ?? []
  }

  /** Being down counts as a state, so that a restart depends on its crash. */
  #statesAfter(step: number, node: NodeId): Set<string> {
    const state = evidenceOf(this.trace).states[step][node]
    return state.up ? activeStates(state) : new Set(['(down)'])
  }

  #addFields({ id }: TraceMessage, paths: readonly string[]): void {
    for (const path of paths) getOrMake(this.fields, id, () => new Set()).add(path)
  }
}

const hasChildMachine = (state: NodeState | undefined): boolean =>
  Object.values(state?.children ?? {}).some(({ context }) => context !== undefined)
