/**
 * Finds the context keys, changes and fields of messages that a verdict depends on: a backward slice of the causal cone.
 * It starts from what the property read. A value decides a step if another one changes the transitions, the receivers,
 * or a value that decides later. This finds a condition wherever it is written: in a guard, in `enqueueActions`, or in a
 * helper.
 */

import type { EventObject } from 'xstate'
import { mapMessages, messagesOf } from '../../../common/report/trace/actions.js'
import { keyOfChange } from '../../../common/report/trace/changes.js'
import { fieldsIn } from '../../../common/report/trace/fields.js'
import type { Change, NodeState, Trace, TraceMessage, TraceStep } from '../../../common/report/trace/trace.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { keyOfPath } from '../../../common/wording/trace/notes/evidence.js'
import { kindOf } from '../../code/nodeKind.js'
import { tryBriefly } from '../../confinement/index.js'
import { localEventOf } from '../../semantics/index.js'
import { apartInPieces } from './deciding.js'
import { type Fact, keyOf, messagesIn, messageText } from './facts.js'
import { OtherValues, variantsOf } from './otherValues.js'
import { StepTrials } from './stepTrials.js'
import type { Story } from './story.js'

/** Work limits: steps examined at the end of the cone, and trials in total. */
const maxSteps = 60
const maxTrials = 1500

/**
 * The trace with `matters` and `judged`, and with its deciding changes and fields marked.
 * @param facts facts that decide the property
 */
export function* withCauses(trace: Trace, story: Story, facts: readonly Fact[]): Generator<undefined, Trace> {
  const slice = new Slice(story, facts)
  yield* apartInPieces(slice.walk())
  const marked = (sent: TraceMessage): TraceMessage => {
    const message: TraceMessage = isJudged(sent, story, facts) ? { ...sent, judged: true } : sent
    // The label of a call has all its arguments.
    const deciding = message.awaited ? undefined : slice.fields.get(message.id)
    return deciding && deciding.size > 0 ? { ...message, deciding: [...deciding] } : message
  }
  const markedChanges = (step: TraceStep) =>
    Object.entries(step.changes).map(([id, own]) => [
      id,
      own.map((change): Change => (slice.decides(step, id, change) ? { ...change, decides: true } : change)),
    ])
  const matters = mattersOf(trace, facts, slice)
  const judged = trace.nodes.map(({ id }) => [id, pathsRead(facts, id)] as const).filter(([, { length }]) => length > 0)
  const steps = trace.steps.map((step) => ({
    ...step,
    changes: Object.fromEntries(markedChanges(step)),
    ...(slice.read.has(step) && { read: slice.read.get(step)! }),
  }))
  return {
    ...mapMessages({ ...trace, steps }, marked),
    ...(matters && { matters }),
    ...(judged.length > 0 && { judged: Object.fromEntries(judged) }),
  }
}

function isJudged({ id, from, to, type }: TraceMessage, { trace, states }: Story, facts: readonly Fact[]): boolean {
  const isRead = ({ name }: Fact) =>
    messagesIn(states.at(-1)!).some(
      (each) => each.from === from && each.to === to && each.message.type === type && messageText(each) === name,
    )
  const isTaken = ({ action }: TraceStep) => 'message' in action && action.message === id
  return facts.some((fact) => fact.kind === 'message' && isRead(fact)) && !trace.steps.some(isTaken)
}

const pathsRead = (facts: readonly Fact[], id: string): string[] => [
  ...new Set(facts.flatMap(({ kind, node, name }) => (kind === 'context' && node!.id === id ? name : []))),
]

const keysRead = (facts: readonly Fact[], id: string): string[] => pathsRead(facts, id).map(keyOfPath)

/** What the property read comes first, and then what a crash has erased. @returns `undefined` if no key matters */
function mattersOf({ nodes, steps }: Trace, facts: readonly Fact[], slice: Slice): Trace['matters'] {
  const entries = nodes.flatMap(({ id }) => {
    const keys = [...slice.keys.get(id)!]
    const lost = steps.flatMap(({ action, changes }) => (action.type === 'crash' && changes[id]) || []).map(keyOfChange)
    const ordered = new Set([...keysRead(facts, id), ...keys.filter((key) => lost.includes(key)), ...keys])
    return ordered.size > 0 ? [[id, [...ordered]] as const] : []
  })
  return entries.length > 0 ? Object.fromEntries(entries) : undefined
}

class Slice {
  /** By node: the keys that decide at some time. */
  readonly keys: ReadonlyMap<string, Set<string>>
  /** By the id of a message: the paths of its deciding fields. */
  readonly fields = new Map<string, Set<string>>()
  /** For the calls of a service that change nothing: the keys that decide their answers. */
  readonly read = new Map<TraceStep, string[]>()
  /** By node: the keys whose present values decide, at the step that the walk has come to. The property's always do. */
  readonly #live: ReadonlyMap<string, Set<string>>
  /** The changes whose values decide in a later step. */
  readonly #lasting = new Set<Change>()
  readonly #others: OtherValues
  #trials = 0

  constructor(
    readonly story: Story,
    readonly facts: readonly Fact[],
  ) {
    const { trace, replayed } = story
    const read = () => new Map(trace.nodes.map(({ id }) => [id, new Set(keysRead(facts, id))]))
    this.keys = read()
    this.#live = read()
    this.#others = new OtherValues(replayed, maxSteps * 2)
    const types = facts.flatMap(({ kind, name }) => (kind === 'message' ? name.split(/[( ]/)[0] : []))
    for (const message of messagesOf(trace).values()) if (types.includes(message.type)) this.#addAllFields(message)
  }

  *walk(): Generator<undefined, void> {
    const cone = [...this.story.trace.steps.entries()].filter(([, { inCone }]) => inCone !== false)
    for (const [age, [index, step]] of cone.reverse().entries()) {
      for (const [id, changes] of Object.entries(step.changes))
        for (const change of changes) if (this.#live.get(id)!.has(keyOfChange(change)!)) this.#lasting.add(change)
      // Without trials, the keys that decide after a step also do before it.
      if (age >= maxSteps || this.#trials >= maxTrials) continue
      this.#examine(index, step)
      yield
    }
  }

  /**
   * A reader follows a key through the whole trace, and compares it among peers. So all changes of a deciding key count,
   * except one that only tidies up, as when a leader forgets its votes.
   */
  decides(step: TraceStep, id: string, change: Change): boolean {
    const { nodes, initial } = this.story.trace
    const key = keyOfChange(change)
    if (step.inCone === false) return false
    // Trials do not run child machines, so what these change may decide.
    if (key === undefined) return /^actor .*: context/.test(change.path)
    if (this.#lasting.has(change)) return true
    const { role } = nodes.find((node) => node.id === id)!
    // No message shows what the runs of a handler tell each other.
    if (key === 'memory' && kindOf(this.story.replayed.model.protocol.nodes[role].machine).isReplayed) return true
    const [first, now] = [initial, step].map((each) => keyOf(Object(each.nodes[id].context)[key]))
    return first !== now && nodes.some((node) => node.role === role && this.keys.get(node.id)!.has(key))
  }

  #examine(index: number, step: TraceStep): void {
    const { trace, replayed } = this.story
    const { model, states, coded } = replayed
    const taken = localEventOf(model, coded[index], states[index].locals)
    const local = taken && states[index].locals[taken.node]
    if (local === undefined || model.localStates.all[local].chart?.status !== 'active') return
    const { node, event } = taken!
    const { id, kind } = model.nodes[node]
    const message = 'message' in step.action ? messagesOf(trace).get(step.action.message) : undefined
    if (message && (kind.isReplayed || hasChildMachine(step.nodes[id]))) this.#addAllFields(message)
    // A handler keeps its state in its history, which the messages of the trace repeat.
    if (kind.isReplayed) return
    const live = this.#live.get(id)!
    const fieldsOfType = (type: string) =>
      step.sent.flatMap((each) => (each.type === type ? [...(this.fields.get(each.id) ?? [])] : []))
    const trials = new StepTrials(model, local, event, { keys: [...live], fieldsOfType })
    const changed = (step.changes[id] ?? []).map(keyOfChange)
    const examine = () => {
      if (!trials.isPossible()) return trials.count
      const read = step.taken?.some(({ on }) => on === 'always') ? trials.keysReadByAlways() : undefined
      for (const key of changed) if (key && read?.has(key)) this.keys.get(id)!.add(key)
      for (const key of Object.keys(model.localStates.all[local].context)) {
        if ((live.has(key) && !changed.includes(key)) || kind.hidden?.keys.includes(key)) continue
        if (this.#others.ofKey(index, node, key).some((value) => trials.turnsWithKey(key, value))) {
          live.add(key)
          this.keys.get(id)!.add(key)
        } else if (!keysRead(this.facts, id).includes(key)) live.delete(key)
      }
      for (const path of message ? trials.fieldsRead() : []) {
        const values = this.#others.ofField(event, path)
        if (values.length === 0 || values.some((value) => trials.turnsWithField(path, value)))
          this.#addField(message!, path)
      }
      if (changed.length === 0 && kind.methods && !kind.isReadyMade) this.#addRead(step, local, event, fieldsOfType)
      return trials.count
    }
    const count = unlessThrown(() => tryBriefly(examine))
    // The next step would probably hang, too.
    this.#trials = count === undefined ? maxTrials : this.#trials + count
  }

  #addRead(step: TraceStep, local: number, event: EventObject, fieldsOfType: (type: string) => string[]): void {
    const { model } = this.story.replayed
    const trials = new StepTrials(model, local, event, { keys: [], fieldsOfType })
    const entries = trials.isPossible() ? Object.entries(model.localStates.all[local].context) : []
    const read = entries.flatMap(([key, value]) =>
      variantsOf(value).some((other) => trials.turnsWithKey(key, other)) ? key : [],
    )
    if (read.length > 0) this.read.set(step, read)
    this.#trials += trials.count
  }

  #addField({ id }: TraceMessage, path: string): void {
    this.fields.set(id, (this.fields.get(id) ?? new Set<string>()).add(path))
  }

  #addAllFields(message: TraceMessage): void {
    for (const path of fieldsIn(message.event)) this.#addField(message, path)
  }
}

const hasChildMachine = (state: NodeState | undefined): boolean =>
  Object.values(state?.children ?? {}).some(({ context }) => context !== undefined)
