/** Marks the keys, changes and fields of a slice in its trace, so that a diagram can show those first. */

import { mapMessages } from '../../../common/report/trace/actions.js'
import { keyOfChange } from '../../../common/report/trace/changes.js'
import type { Change, Trace, TraceMessage, TraceStep } from '../../../common/report/trace/trace.js'
import { keyOfPath } from '../../../common/wording/trace/notes/evidence.js'
import { kindOf } from '../../code/nodeKind.js'
import type { Model } from '../../semantics/index.js'
import { keyOf } from '../reason/facts.js'
import type { Slice } from './slice.js'

export function markedTrace(slice: Slice, model: Model): Trace {
  const { trace } = slice
  const marked = (message: TraceMessage): TraceMessage => {
    // The label of a call has all its arguments.
    const deciding = message.awaited ? undefined : slice.fields.get(message.id)
    return deciding ? { ...message, deciding: [...deciding] } : message
  }
  const markedChanges = (step: TraceStep) =>
    Object.entries(step.changes).map(([id, own]) => [
      id,
      own.map((change): Change => (decides(slice, model, step, id, change) ? { ...change, decides: true } : change)),
    ])
  const steps = trace.steps.map((step) => ({
    ...step,
    changes: Object.fromEntries(markedChanges(step)),
    ...(slice.read.has(step) && { read: slice.read.get(step)! }),
  }))
  const matters = mattersOf(slice)
  return { ...mapMessages({ ...trace, steps }, marked), ...(matters && { matters }) }
}

/**
 * A reader follows a key through the whole trace, and compares it among peers. So all changes of a deciding key count,
 * except one that only tidies up, as when a leader forgets its votes.
 */
function decides(slice: Slice, { protocol }: Model, step: TraceStep, id: string, change: Change): boolean {
  const { nodes, initial } = slice.trace
  const key = keyOfChange(change)
  if (step.inCone === false) return false
  // Trials do not run child machines, so what these change may decide.
  if (key === undefined) return /^actor .*: context/.test(change.path)
  if (slice.lasting.has(change)) return true
  const { role } = nodes.find((node) => node.id === id)!
  // No message shows what the runs of a handler tell each other.
  if (key === 'memory' && kindOf(protocol.nodes[role].machine).isReplayed) return true
  const [first, now] = [initial, step].map((each) => keyOf(Object(each.nodes[id].context)[key]))
  return first !== now && nodes.some((node) => node.role === role && slice.keys.get(node.id)!.has(key))
}

/** What the property read comes first, and then what a crash has erased. @returns `undefined` if no key matters */
function mattersOf({ trace: { nodes, steps, judged }, keys: byNode }: Slice): Trace['matters'] {
  const entries = nodes.flatMap(({ id }) => {
    const keys = [...byNode.get(id)!]
    const lost = steps.flatMap(({ action, changes }) => (action.type === 'crash' && changes[id]) || []).map(keyOfChange)
    const ordered = new Set([
      ...(judged?.[id] ?? []).map(keyOfPath),
      ...keys.filter((key) => lost.includes(key)),
      ...keys,
    ])
    return ordered.size > 0 ? [[id, [...ordered]] as const] : []
  })
  return entries.length > 0 ? Object.fromEntries(entries) : undefined
}
