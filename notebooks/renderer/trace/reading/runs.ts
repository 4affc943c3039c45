/** The runs of a handler that overlap. Each gets a lane, or a race would look like one sequence. */
import { awaitsOf } from '../../../../server/common/wire/trace/awaits.js'
import type { NodeId, Trace, TraceStep } from '../../../../server/common/wire/trace/trace.js'
import { actsOn } from './states.js'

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
  const count = all.flatMap(numbersIn).reduce((most, run) => Math.max(most, run), 1)
  if (count === 1) return undefined
  const acting: number[] = []
  const underWay: Set<number>[] = []
  for (const { action, awaited, awaits, nodes, observed } of all) {
    const now = new Set(underWay.at(-1))
    const begun = numbersIn({ awaits })
    let free = 1
    while (now.has(free) && free < count) free++
    const [run = action?.type === 'crash' ? 1 : free] = [...numbersIn({ awaited }), ...begun]
    const ends = observed?.some((event) => /^(returned|threw)$/.test(Object(event).type))
    if (ends && action && actsOn(action) === node) now.delete(run)
    for (const each of begun) now.add(each)
    if (nodes?.[node] && nodes[node].value !== 'running') now.clear()
    acting.push(run)
    underWay.push(now)
  }
  return { count, acting, underWay }
}
