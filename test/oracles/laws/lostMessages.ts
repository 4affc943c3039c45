/**
 * Law 2 for the messages that crashes and partitions lose. A check leaves out the losses that no property can tell from
 * delays. A property that could tell them brings them back, and must change no other verdict.
 */
import assert from 'node:assert/strict'
import { type Property, type PropertyKinds, protocol } from '../../../protocols/model/index.js'
import type { CheckReport } from '../../../server/common/report/report.js'
import { withLosses } from '../reference/random/withFaults.js'
import type { AnyView } from '../reference/view.js'
import { protocolSpec } from './random/drawProtocols.js'
import { kinds, readsMessages, summarizer } from './random/properties.js'
import { definitionOf, type ProtocolSpec, traitsOf } from './random/protocols.js'
import { boundsMessages } from './random/within.js'
import { assertSameVerdicts, checked, type Law, pick } from './support/law.js'
import { aimedAt, missingFrom } from './support/probes.js'

type Observer = (make: PropertyKinds<AnyView>) => Property<AnyView>

/** Each always holds, and could tell a lost message from a late one. */
const observers: Record<string, Observer> = {
  'a property of steps': ({ step }) => step((_before, _after, action) => action.type !== undefined),
  'a property that reads messages': ({ always }) => always(({ messages }) => messages.length >= 0),
  'a property of deadlocks': ({ quiescent }) => quiescent(() => true),
}

/** Checks the protocol with one more property, and notes the summaries of its states. */
async function observed(spec: ProtocolSpec, observer?: Observer) {
  const definition = definitionOf(spec)
  const summaryOf = summarizer(traitsOf(spec))
  const seen = new Set<string>()
  const properties = (make: PropertyKinds<AnyView>) => ({
    ...definition.properties?.(make as never),
    seen: make.always((view) => Boolean(seen.add(summaryOf(view)))),
    ...(observer && { observer: observer(make) }),
  })
  const report = await checked(protocol({ ...definition, properties } as never), { states: 400 })
  return report && { report, seen }
}

/** Drops the properties that can tell a loss. If no node restarts, a deadlock or a fair path cannot. */
function blind(spec: ProtocolSpec): ProtocolSpec {
  const keepsLiveness = spec.faults.crash?.restart === false
  const properties = spec.properties.filter(
    (each) => each.kind !== 'step' && !readsMessages(each) && (keepsLiveness || kinds[each.kind].about === 'states'),
  )
  return { ...spec, properties }
}

/** Does everything about the protocol let a check leave out all losses? */
const isLossFree = ({ network, timing, capacity, within, growing, inputs, properties }: ProtocolSpec): boolean =>
  network.order !== 'fifo' &&
  timing.kind === 'asynchronous' &&
  !capacity &&
  growing?.apart === undefined &&
  !boundsMessages(within) &&
  inputs.every(({ when }) => when?.of !== 'messages') &&
  properties.every(({ kind }) => kinds[kind].about === 'states')

function assertSameLengths(first: CheckReport, second: CheckReport, change: string): void {
  for (const [name, { trace }] of Object.entries(first.properties)) {
    const other = second.properties[name]!.trace
    if (trace && other && trace.loop === undefined && other.loop === undefined)
      assert.equal(trace.steps.length, other.steps.length, `the shortest run for "${name}" with ${change}`)
  }
}

export const lostMessages: Law = {
  protocols: protocolSpec.filter(({ faults }) => Boolean(faults.crash ?? faults.partition)),
  async verify({ spec: drawn, choice }) {
    const spec = blind(withLosses(drawn, undefined, undefined))
    const [change, observer] = pick(observers, choice)!
    const plain = await observed(spec)
    const full = plain && (await observed(spec, observer))
    if (!plain || !full) return undefined
    const decided = assertSameVerdicts(plain.report, full.report, change)
    if (![plain, full].every(({ report }) => report.statistics.complete)) return decided > 0 ? change : undefined
    assertSameLengths(plain.report, full.report, change)

    const missing = missingFrom(plain.seen, full.seen)
    if (missing !== undefined) {
      // A check may look at states that are not reachable, so only verdicts count.
      const aimed = { ...spec, properties: [aimedAt('always', [missing])] }
      const [one, other] = [await observed(aimed), await observed(aimed, observer)]
      if (one && other) assertSameVerdicts(one.report, other.report, change)
    }
    if (!isLossFree(spec)) return change
    const waiting = await observed(withLosses(spec, false, false))
    assert.equal(plain.report.statistics.distinct, waiting?.report.statistics.distinct, 'unseen losses cost states')
    return 'no more states'
  },
}
