/** The runs of a handler that overlap. Each gets a lane, or a race would look like one sequence. */

import type { NodeId, Trace, TraceStep } from '../../report/trace/trace.js'
import { awaitsOf } from './awaits.js'

/** A step, or the start. */
type Step = Partial<Omit<TraceStep, 'chosen'>>

/** A run takes the lowest free number, so runs that follow each other share one. */
export interface Runs {
  /** The highest number. */
  readonly count: number
  /** By step: the run that takes it, if the node acts. */
  readonly acting: readonly number[]
  /** By step: the runs that are under way after it. */
  readonly underWay: readonly ReadonlySet<number>[]
}

/** `undefined` unless the node has several runs at once. */
export function runsOf({ initial, steps }: Trace, node: NodeId): Runs | undefined {
  const all: readonly Step[] = [initial, ...steps]
  const numbersIn = (step: Step) => awaitsOf(step).flatMap((each) => (each.node === node ? each.run : []))
  const acting: number[] = []
  const underWay: Set<number>[] = []
  for (const { action, awaited, awaits, nodes, observed, runs } of all) {
    const acts = action && 'node' in action && action.node === node
    let now = new Set(underWay.at(-1))
    const begun = numbersIn({ awaits })
    const ends = acts && observed?.some((event) => /^(returned|threw)$/.test(Object(event).type))
    const added = acts && runs ? runs.filter((run) => !now.has(run)) : []
    let free = 1
    // A run may end in the step in which it begins.
    while (ends && now.has(free)) free++
    const [run = free] = [...numbersIn({ awaited }), ...added, ...begun]
    if (ends) now.delete(run)
    for (const each of begun) now.add(each)
    if (acts && runs) now = new Set(runs)
    if (nodes?.[node] && nodes[node].value !== 'running') now.clear()
    acting.push(run)
    underWay.push(now)
  }
  const count = [...acting, ...underWay.flatMap((runs) => [...runs])].reduce((most, run) => Math.max(most, run), 1)
  return count > 1 ? { count, acting, underWay } : undefined
}
