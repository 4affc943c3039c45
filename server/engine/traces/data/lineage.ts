/**
 * Follows the values that decide a verdict back, through the steps that wrote them and the messages that carried them.
 * A value counts as carried if a field of the message has it. That is a guess, which only decides what is shown first.
 */

import { actsOn, messagesOf } from '../../../common/report/trace/actions.js'
import { placesOf } from '../../../common/report/trace/changes.js'
import type { NodeId, Trace, TraceMessage } from '../../../common/report/trace/trace.js'
import { getOrMake } from '../../../common/util/collections.js'
import type { JsonValue } from '../../../common/util/json.js'
import { evidenceOf, keyOfPath, peersOf } from '../../../common/wording/trace/notes/evidence.js'

/** A value that is further from the verdict tells a reader little. */
const maxDistance = 12

const lastName = (path: string): string => path.replace(/.*[.[]/, '')

export class Lineage {
  /** By the number of a step that has a part: its distance from the verdict. */
  readonly steps = new Map<number, number>()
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
    const message = this.cause(step, distance)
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
    const received = this.cause(step, distance)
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

  /** Notes a step, and the one that has sent its message. @returns that message */
  cause(step: number, distance: number): TraceMessage | undefined {
    const note = (each: number, far: number) => this.steps.set(each, Math.min(far, this.steps.get(each) ?? far))
    if (step === 0) return undefined
    note(step, distance)
    const { action } = this.trace.steps[step - 1]
    const message = 'handled' in action ? messagesOf(this.trace).get(action.message) : undefined
    const sending = message && evidenceOf(this.trace).sentIn.get(message.id)
    if (sending) note(sending, distance + 1)
    return message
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
