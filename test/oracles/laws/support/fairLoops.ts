/**
 * Is the loop of a trace fair? This reads the trace alone, by the manual's definition of weak fairness, and objects only
 * where the trace leaves no doubt.
 */
import assert from 'node:assert/strict'
import type { Fairness } from '../../../../protocols/model/index.js'
import type { NodeState, Trace, TraceMessage, TraceStep } from '../../../../server/common/report/trace/trace.js'
import { isNameOfHeld } from '../../../../server/engine/semantics/index.js'
import { type Place, rulesOf } from '../random/machines.js'
import type { ProtocolSpec } from '../random/protocols.js'

interface Moment {
  readonly nodes: Readonly<Record<string, NodeState>>
  /** Messages that are still owed, in the order of sending. */
  readonly owed: readonly TraceMessage[]
  readonly blocked: readonly (readonly [string, string])[]
}

function momentsOf({ initial, steps }: Trace): Moment[] {
  const moments: Moment[] = [{ nodes: initial.nodes, owed: initial.sent, blocked: [] }]
  for (const { action, nodes, sent, lost } of steps) {
    const { owed, blocked, nodes: before } = moments.at(-1)!
    moments.push({
      nodes: { ...before, ...nodes },
      owed: [...owed.filter(({ id }) => !('message' in action && action.message === id)), ...sent].filter(
        ({ id }) => !lost?.includes(id),
      ),
      blocked: action.type === 'partition' ? action.blocked : action.type === 'heal' ? [] : blocked,
    })
  }
  return moments
}

const isFair = (levels: Fairness['deliveries'], name: string): boolean =>
  (typeof levels === 'object' ? levels[name] : levels) !== 'none'

export function assertFair(trace: Trace, spec: ProtocolSpec, fairness: Fairness): void {
  const { steps, loop, initial } = trace
  const moments = momentsOf(trace).slice(loop)
  const repeated = steps.slice(loop)
  const isUp = (node: string) => moments.every(({ nodes }) => nodes[node]!.up)
  const story = steps.map(({ text }, index) => `\n  ${index === loop ? 'loop: ' : ''}${text}`).join('')
  if (fairness.rejections === 'finite')
    assert.ok(
      !repeated.some(({ action }) => action.type === 'lose' && 'node' in action),
      `a queue rejects forever:${story}`,
    )
  if (spec.timing.kind === 'partially synchronous') {
    assert.ok(
      steps.some(({ action }) => action.type === 'stabilise'),
      `the network never stabilises:${story}`,
    )
  }

  const messages = new Map([...initial.sent, ...steps.flatMap(({ sent }) => sent)].map((each) => [each.id, each]))
  const isLike = (one: TraceMessage, other: TraceMessage) =>
    one.from === other.from && one.to === other.to && JSON.stringify(one.event) === JSON.stringify(other.event)
  const isSet = spec.network.duplication === 'unbounded' && spec.network.order === 'unordered'
  for (const message of moments[0]!.owed) {
    const { from, to } = message
    const isOpen = moments.every(({ blocked }) => !blocked.some((link) => link[0] === from && link[1] === to))
    // Traces do not say which of two equal messages a step has taken. In a set, they are one.
    const isTaken = (isSet ? steps : repeated).some(
      ({ action, lost }) =>
        lost?.includes(message.id) || ('message' in action && isLike(messages.get(action.message)!, message)),
    )
    const isBehind =
      spec.network.order === 'fifo' && moments[0]!.owed.find((each) => each.from === from && each.to === to) !== message
    // The copy that a duplicate leaves is not owed, but it keeps its place at the head of the queue.
    const mayBeBehindCopy =
      spec.network.order === 'fifo' && steps.some(({ action }) => action.type === 'duplicate' && action.node === to)
    // What is left of a replaced connection is not owed.
    const mayBeReplaced = steps.some(
      ({ action }) => 'connection' in action && action.node === to && messages.get(action.message)!.from === from,
    )
    const mayWait =
      mayBeReplaced ||
      mayBeBehindCopy ||
      spec.network.unhandled === 'keep' ||
      isBehind ||
      !isFair(fairness.deliveries, message.type)
    assert.ok(
      isTaken || mayWait || !isOpen || !isUp(to),
      `the loop never delivers ${message.type} from ${from} to ${to}:${story}`,
    )
  }

  // In a timed model, a timer that is left alone keeps ticks from repeating.
  for (const { id, role } of trace.nodes) {
    const { machine } = spec.roles['pq'.indexOf(role)]!
    const touchesTimers = ({ action, nodes, taken }: TraceStep) =>
      (action.type === 'timer' && action.node === id && !isNameOfHeld(action.timer)) ||
      (('node' in action ? action.node === id : id in nodes) &&
        (taken ?? []).some(({ state, on, order }) => {
          const rule = rulesOf(machine, (state || undefined) as Place | undefined, on.replace('on ', ''))[order]
          return !rule || rule.target !== undefined || rule.actions.some((each) => 'delay' in each)
        }))
    if (!isUp(id) || repeated.some(touchesTimers) || !isFair(fairness.timers, '')) continue
    const waiting = moments[0]!.nodes[id]!.timers.filter((name) => !/^message | (sends|completes|fails)\b/.test(name))
    assert.deepEqual(waiting, [], `the loop never fires ${waiting} of ${id}:${story}`)
  }
}
