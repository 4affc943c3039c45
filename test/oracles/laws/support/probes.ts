/**
 * Properties that are aimed at single runs. A random property rarely notices that a few runs are missing. So a law
 * watches which states, deadlocks and loops one check finds, and asks the other check about exactly these.
 */
import { type PropertyKinds, type Protocol, protocol } from '../../../../protocols/model/index.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { clockStart } from '../../../../server/common/wording/times.js'
import { hasTimeout } from '../../../../server/engine/confinement/timeouts.js'
import { fromJson } from '../../reference/replay.js'
import type { AnyView } from '../../reference/view.js'
import { type Claim, type Kind, type PropertySpec, summarizer } from '../random/properties.js'
import { definitionOf, type ProtocolSpec, propertyName, protocolOf, traitsOf } from '../random/protocols.js'
import { assertNothingHidden, checked, type Trial } from './law.js'

/** A check undoes what a property writes to any object that it can reach. It cannot reach the listeners of the process. */
const notingEvent = 'laws:note'
const notes: Set<string>[] = []
// States that a check makes up, as when it looks for vacuity, are tried under a timeout.
process.on(notingEvent, (index: number, summary: string) => hasTimeout() || notes[index].add(summary))

function noting(summaries: Set<string>, summaryOf: (view: AnyView) => string): (view: AnyView) => boolean {
  const index = notes.push(summaries) - 1
  return (view) => process.emit(notingEvent as never, index as never, summaryOf(view) as never)
}

interface Watched {
  readonly protocol: Protocol
  /** Summaries of the states that were visited, and of those in which nothing can happen. */
  readonly seen: Set<string>
  readonly stuck: Set<string>
}

/** The protocol with two more properties, which always hold and note the states that they see. */
export function watched(spec: ProtocolSpec): Watched {
  const definition = definitionOf(spec)
  const summaryOf = summarizer(traitsOf(spec))
  const [seen, stuck] = [new Set<string>(), new Set<string>()]
  const properties = (make: PropertyKinds<AnyView>) => ({
    ...definition.properties?.(make as never),
    seen: make.always(noting(seen, summaryOf)),
    stuck: make.quiescent(noting(stuck, summaryOf)),
  })
  return { protocol: protocol({ ...definition, properties } as never), seen, stuck }
}

const about = (kind: Kind, claim: Claim): PropertySpec => ({ kind, claim, other: claim })

/** A property that is false in the states with these summaries, and nowhere else. */
export const aimedAt = (kind: Kind, among: readonly string[]): PropertySpec =>
  about(kind, { not: true, of: 'summary', among })

export const missingFrom = (seen: ReadonlySet<string>, wanted: ReadonlySet<string>): string | undefined =>
  [...wanted].find((summary) => !seen.has(summary))

/** Properties that any loop violates, a loop in which a timer never fires, and one in which a message is always in flight. */
export const loopFinders: readonly PropertySpec[] = [
  about('infinitelyOften', { not: false, of: 'summary', among: [] }),
  about('infinitelyOften', { not: false, of: 'some', is: 'fired t' }),
  about('infinitelyOften', { not: true, of: 'some', is: 's0' }),
  about('infinitelyOften', { not: false, of: 'messages', most: 0 }),
]

function summariesOfLoop({ nodes, initial, steps, loop }: Trace, spec: ProtocolSpec): string[] {
  let { nodes: states, clocks } = initial
  const summaries = [initial, ...steps].map((step) => {
    states = { ...states, ...step.nodes }
    clocks = step.clocks ?? clocks
    const view: Record<string, object[]> = {}
    for (const { id, role } of nodes) {
      const { up, value, context, status } = states[id]!
      const clock = clockStart + (clocks?.[id] ?? 0)
      view[role] = [
        ...(view[role] ?? []),
        { up, status, clock, context: fromJson(context), matches: (state: string) => state === value },
      ]
    }
    return summarizer(traitsOf(spec))(view as unknown as AnyView)
  })
  return [...new Set(summaries.slice(loop))]
}

export interface Variant {
  readonly spec: ProtocolSpec
  /** Properties for which the variant has every run of the original. Default: all. */
  readonly keeps?: (property: PropertySpec) => boolean
}

/**
 * Asserts that a variant has all runs of a protocol.
 *
 * @returns `change`, if both checks have decided a property
 */
export async function assertRunsKept(
  { spec, choice }: Trial,
  change: string,
  variant: Variant,
): Promise<string | undefined> {
  const { keeps = () => true } = variant
  const asked = [...spec.properties, loopFinders[(choice >> 12) % loopFinders.length]!]
  const original = watched({ ...spec, properties: asked })
  const first = await checked(original.protocol)
  if (!first) return undefined
  const loops = asked.flatMap((property, index) => {
    const { trace } = first.properties[propertyName(property, index)]!
    if (trace?.loop === undefined) return []
    return [{ ...aimedAt('infinitelyOften', summariesOfLoop(trace, spec)), fairness: property.fairness }]
  })
  const all = [...asked, ...loops.slice(-2)]
  const changed = watched({ ...variant.spec, properties: all })
  const second = await checked(changed.protocol)
  if (!second) return undefined
  const isKept = (name: string) => /^\d/.test(name) && keeps(all[Number.parseInt(name, 10)]!)
  const compared = assertNothingHidden(first, second, `with ${change}`, isKept)

  const missing = (kind: Kind, which: 'seen' | 'stuck') => {
    const summary = second.properties[which]!.verdict === 'holds' && missingFrom(changed[which], original[which])
    return summary ? [aimedAt(kind, [summary])] : []
  }
  const denied = all.filter(
    (each, index) => index >= asked.length && second.properties[propertyName(each, index)]!.verdict === 'holds',
  )
  const properties = [...denied, ...missing('always', 'seen'), ...missing('quiescent', 'stuck')].filter(keeps)
  if (properties.length > 0) {
    // A check may look at states that are not reachable, so only verdicts count.
    const [one, other] = [
      await checked(protocolOf({ ...spec, properties })),
      await checked(protocolOf({ ...variant.spec, properties })),
    ]
    if (one && other) assertNothingHidden(one, other, `with ${change}`)
  }
  return compared > 0 ? change : undefined
}
