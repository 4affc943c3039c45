/**
 * Follows the values that decide a verdict back, through the steps that wrote them and the messages that carried them.
 * A value counts as carried if a field of the message has it. That is a guess, which only decides what a label
 * shows first.
 */

import { actsOn, mapMessages, messagesOf } from '../../../common/report/trace/actions.js'
import { placesOf } from '../../../common/report/trace/changes.js'
import type { Change, NodeId, Trace, TraceMessage, TraceStep } from '../../../common/report/trace/trace.js'
import { getOrMake } from '../../../common/util/collections.js'
import type { JsonValue } from '../../../common/util/json.js'
import { evidenceOf, keyOfPath, peersOf } from '../../../common/wording/trace/notes/evidence.js'

/** A value that is further from the verdict tells a reader little. */
const maxDistance = 12

const lastName = (path: string): string => path.replace(/.*[.[]/, '')

export class Lineage {
  /** By node: the paths in its context, the nearest first. */
  readonly paths = new Map<NodeId, Set<string>>()
  /** By the id of a message: the paths of its fields. */
  readonly fields = new Map<string, Set<string>>()
  /** By the number of a step: the paths that it writes. */
  readonly #writes = new Map<number, Set<string>>()
  readonly #followed = new Map<string, number>()

  constructor(readonly trace: Trace) {}

  /** Follows the value that a part of a context has after a step. */
  value(node: NodeId, path: string, after: number, distance: number): void {
    if (!this.#isNew(`${node} ${path} ${after}`, distance)) return
    const textAfter = (step: number) => JSON.stringify(placesOf(this.#stateAfter(step, node).context).get(path))
    const text = textAfter(after)
    let step = after
    while (step > 0 && !(this.trace.steps[step - 1].nodes[node] && textAfter(step - 1) !== text)) step--
    if (step > 0 || distance > 0) getOrMake(this.paths, node, () => new Set()).add(path)
    if (step === 0) return
    getOrMake(this.#writes, step, () => new Set()).add(path)
    const message = this.received(step)
    const field = message && equalPart(message.event, path, text, () => true)
    if (field) this.field(message, field, distance + 1)
    this.value(node, path, step - 1, distance + (field ? 4 : 2))
  }

  /** Follows a field of a message to where its sender has it from. */
  field(message: TraceMessage, path: string, distance: number): void {
    if (!this.#isNew(`${message.id} ${path}`, distance)) return
    const { id, from, event } = message
    getOrMake(this.fields, id, () => new Set()).add(path.replace(/\[.*/, ''))
    const step = evidenceOf(this.trace).sentIn.get(id)!
    const text = JSON.stringify(placesOf(event).get(path))
    const decides = (other: string) => this.trace.matters?.[from]?.includes(keyOfPath(other)) ?? false
    const own = equalPart(this.#stateAfter(step, from).context, path, text, decides)
    const received = this.received(step)
    const passedOn = received && equalPart(received.event, path, text, () => false)
    if (own) this.value(from, own, step, distance + 1)
    else if (passedOn) this.field(received, passedOn, distance + 1)
  }

  /** With the inner parts of a context that are followed at a peer, because a reader compares them. */
  writtenIn(step: number): string[] {
    const node = actsOn(this.trace.steps[step - 1].action)
    const ofPeers = node ? peersOf(this.trace, node).flatMap((peer) => [...(this.paths.get(peer) ?? [])]) : []
    return [...(this.#writes.get(step) ?? []), ...ofPeers.filter((path) => path !== keyOfPath(path))]
  }

  /** The message that a step delivers. */
  received(step: number): TraceMessage | undefined {
    const action = this.trace.steps[step - 1]?.action
    return action && 'handled' in action ? messagesOf(this.trace).get(action.message) : undefined
  }

  #stateAfter(step: number, node: NodeId) {
    return evidenceOf(this.trace).states[step][node]
  }

  #isNew(key: string, distance: number): boolean {
    if (distance >= (this.#followed.get(key) ?? maxDistance)) return false
    this.#followed.set(key, distance)
    return true
  }
}

/** The part of a whole that has a value: one with the same name, or else the only one that may be meant. */
function equalPart(whole: JsonValue, name: string, text: string, mayBeMeant: (path: string) => boolean) {
  const equal = [...placesOf(whole)].flatMap(([path, value]) => (JSON.stringify(value) === text ? path : []))
  const others = equal.filter((path) => path !== 'type' && mayBeMeant(path))
  const isTelling = others.length === 1 && !/^(true|false|null)$/.test(text)
  return equal.find((path) => lastName(path) === lastName(name)) ?? (isTelling ? others[0] : undefined)
}

export function withLineage(trace: Trace, lineage: Lineage): Trace {
  const steps = trace.steps.map((step, index) => markedStep(step, lineage.writtenIn(index + 1)))
  const traced = Object.fromEntries([...lineage.paths].map(([node, paths]) => [node, innermost([...paths])]))
  const marked = { ...trace, steps, ...(lineage.paths.size > 0 && { traced }) }
  return mapMessages(marked, (message) => markedMessage(message, trace, lineage))
}

/** Prefers a part to the whole that contains it, but a list to its own length. */
function innermost(all: readonly string[]): string[] {
  const paths = all.filter((path) => !all.includes(path.replace(/\.length$/, '')) || !path.endsWith('.length'))
  return paths.filter((path) => !paths.some((other) => other !== path && isInside(other, path)))
}

const isInside = (inner: string, outer: string): boolean =>
  `${inner}.`.startsWith(`${outer}.`) || inner.startsWith(`${outer}[`)

function markedStep(step: TraceStep, written: readonly string[]): TraceStep {
  const isTraced = ({ path }: Change) =>
    written.some((own) => isInside(path, `context.${own}`) || isInside(`context.${own}`, path))
  const marked = (change: Change): Change => (isTraced(change) ? { ...change, decides: true, traced: true } : change)
  const changes = Object.fromEntries(Object.entries(step.changes).map(([node, own]) => [node, own.map(marked)]))
  return { ...step, changes }
}

/** The copies of a broadcast show the same fields. A lost message shows those that others of its type have carried. */
function markedMessage(message: TraceMessage, trace: Trace, { fields }: Lineage): TraceMessage {
  const { sentIn, takenIn } = evidenceOf(trace)
  const isLost = trace.steps[(takenIn.get(message.id) ?? 0) - 1]?.action.type === 'lose'
  const alike = [...fields.keys()].filter(
    (id) => messagesOf(trace).get(id)!.type === message.type && (isLost || sentIn.get(id) === sentIn.get(message.id)),
  )
  const traced = [...new Set(alike.flatMap((id) => [...(fields.get(id) ?? [])]))]
  if (traced.length === 0 || message.awaited) return message
  return { ...message, traced, deciding: [...new Set([...traced, ...(message.deciding ?? [])])] }
}
