/**
 * Finds the last progress of a run, without knowing its protocol. A step makes **progress** if it changes a node in a
 * way that is new to that node, and that does not keep recurring until the end. Recurring changes are compared without
 * their numbers, so a rising term or a count of retries is no progress, unless the property reads it.
 */

import type { Change, NodeId, Trace, TraceStep } from '../../../common/report/trace/trace.js'
import { appendTo } from '../../../common/util/collections.js'

export interface Progress {
  /** Number of the step. */
  readonly step: number
  readonly node: NodeId
  readonly change: Change
}

/** Does something keep happening until the end? @param steps numbers of the steps in which it happens, ascending */
export type Recurs = (steps: readonly number[]) => boolean

/** The pace of something is judged by this many of its latest times. */
const paceSample = 6

/** In a run with times, what has happened again keeps recurring, unless it has paused twice as long as it did of late. */
export function recursUntil({ steps }: Trace, endMs: number): Recurs {
  return (numbers) => {
    const times = numbers.slice(-paceSample).map((step) => steps[step - 1].time!)
    return times.length > 1 && endMs - times.at(-1)! < 2 * Math.max(...pausesBetween(times))
  }
}

export const pausesBetween = (times: readonly number[]): number[] =>
  times.slice(1).map((time, index) => time - times[index])

/** What a step changes in the states and contexts of nodes. A crash and a restart only take back earlier changes. */
export function ownChanges({ action, changes }: TraceStep): (readonly [NodeId, Change])[] {
  if (action.type === 'crash' || action.type === 'restart') return []
  return Object.entries(changes).flatMap(([node, all]) =>
    all.flatMap((change) => (/^(actor .*: )?(value|context)\b/.test(change.path) ? [[node, change] as const] : [])),
  )
}

const valuesOf = ({ before, after, taken, put }: Change): string =>
  JSON.stringify(taken || put ? [taken, put] : [before, after])

/** The steps that make progress, in order, each with the first change that does. */
export function progressOf({ steps, nodes, judged, loop }: Trace, recurs: Recurs): Progress[] {
  const roles = new Map(nodes.map(({ id, role }) => [id, role]))
  const stepsByKind = new Map<string, number[]>()
  const seen = new Set<string>()
  const firsts: (Progress & { readonly kind: string })[] = []
  for (const [index, step] of steps.entries()) {
    for (const [node, change] of ownChanges(step)) {
      const values = valuesOf(change)
      const kind = `${roles.get(node)} ${change.path} ${change.path === 'value' ? values : values.replace(/-?[\d.]+/g, '')}`
      appendTo(stepsByKind, kind, index + 1)
      const exact = `${node} ${change.path} ${values}`
      if (!seen.has(exact)) firsts.push({ step: index + 1, node, change, kind })
      seen.add(exact)
    }
  }
  const recurring = new Set([...stepsByKind].flatMap(([kind, numbers]) => (recurs(numbers) ? kind : [])))
  // A finite run may yet reach its goal by counting what the property reads.
  const isAwaited = ({ node, change }: Progress) =>
    loop === undefined && judged?.[node]?.some((path) => change.path === `context.${path}`)
  return firsts
    .filter((first) => !recurring.has(first.kind) || isAwaited(first))
    .filter(({ step }, index, all) => step !== all[index - 1]?.step)
}
