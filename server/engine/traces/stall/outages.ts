/** Crashes and partitions, with the stretch of a run in which they are in force. */
import type { Trace, TraceAction, TraceMessage } from '../../../common/wire/trace/trace.js'
import { type Fault, faultText } from './faults.js'

export interface Outage extends Fault {
  /** Does it keep a message from its receiver? */
  blocks(message: TraceMessage): boolean
}

export function outagesOf({ steps }: Trace): Outage[] {
  const all: Outage[] = []
  /** By node: the next step after which it is up. */
  const restarts = new Map<string, number>()
  let nextPartition: number | undefined
  for (let step = steps.length; step > 0; step--) {
    const { action, nodes } = steps[step - 1]
    if (action.type === 'crash' || action.type === 'partition') {
      const end = action.type === 'crash' ? restarts.get(action.node) : nextPartition
      all.push({ step, end, text: faultText(steps[step - 1]), blocks: (message) => blocks(action, message) })
    }
    if (action.type === 'partition' || action.type === 'heal') nextPartition = step
    for (const [node, { up }] of Object.entries(nodes)) if (up) restarts.set(node, step)
  }
  return all.reverse()
}

const blocks = (action: TraceAction & { readonly type: 'crash' | 'partition' }, { from, to }: TraceMessage): boolean =>
  action.type === 'crash' ? action.node === to : action.blocked.some(([a, b]) => a === from && b === to)
