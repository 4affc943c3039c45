/**
 * Law 7: what is remembered belongs to this protocol. A check goes on from the checkpoint of a protocol that differs
 * only where no digest of the code can look.
 */
import { type AnyStateMachine, assign, createMachine } from 'xstate'
import { type PropertyKinds, type Protocol, protocol } from '../../../protocols/model/index.js'
import { withOnlyProperties } from '../../../server/engine/checker/attempts/attempt.js'
import type { AnyView } from '../reference/view.js'
import { resumable, searchOptions } from './neutralOptions.js'
import { protocolSpec } from './random/drawProtocols.js'
import { predicateOf, summarizer } from './random/properties.js'
import { definitionOf, type ProtocolSpec, traitsOf } from './random/protocols.js'
import { resumed } from './support/checkpoints.js'
import { assertSameVerdicts, checked, type Law } from './support/law.js'
import { watched } from './support/probes.js'

const changes = ['an invariant', 'a step property', 'a liveness property', 'the bound', 'a machine'] as const

interface Change {
  readonly of: (typeof changes)[number]
  /** Summary of the state that the change is about. */
  readonly summary: string
}

function changedBy(change: Change | undefined, spec: ProtocolSpec): Protocol {
  const traits = traitsOf(spec)
  const summaryOf = summarizer(traits)
  // Nobody can list what a WeakMap holds.
  const hidden = new WeakMap([[traits, change]])
  const isHit = (of: Change['of'], view: AnyView) =>
    hidden.get(traits)?.of === of && hidden.get(traits)?.summary === summaryOf(view)
  const goal = predicateOf(spec.properties[0]!.claim, traits)
  const definition = definitionOf(spec)
  const flag: AnyStateMachine = createMachine({
    context: { raised: false },
    on: { raise: { actions: assign({ raised: () => hidden.get(traits)?.of === 'a machine' }) } },
  })
  return protocol({
    ...definition,
    nodes: { ...definition.nodes, flag: { machine: flag } },
    inputs: { ...definition.inputs, flag: [{ event: { type: 'raise' }, max: 1 }] },
    within: (view: AnyView) => !isHit('the bound', view),
    properties: ({ always, step, reachable, stabilizes }: PropertyKinds<AnyView>) => ({
      invariant: always((view) => !isHit('an invariant', view) && !view.flag![0]!.context.raised),
      step: step((before) => !isHit('a step property', before)),
      liveness: stabilizes((view) => !isHit('a liveness property', view)),
      goal: reachable(goal),
    }),
  } as never)
}

export const remembered: Law = {
  protocols: protocolSpec
    .filter(({ properties }) => properties.length > 0)
    .map((spec) => ({ ...spec, within: undefined })),
  async verify({ spec, choice }) {
    const { protocol: plain, seen } = watched({ ...spec, properties: [] })
    if (!(await checked(plain, { states: 12 }))) return undefined
    const change = {
      of: changes[choice % changes.length]!,
      summary: [...seen].at(-1 - ((choice >> 4) % Math.max(1, seen.size - 1)))!,
    }
    // Either of the two is the earlier protocol.
    const [earlier, later] = choice % 3 === 0 ? [change, undefined] : [undefined, change]
    // Half of the trials use other options, without the properties that these refuse or that make them expand all again.
    const options = searchOptions[resumable[(choice >> 8) % (2 * resumable.length)] ?? '']
    const protocolWith = (made: Change | undefined) =>
      options ? withOnlyProperties(changedBy(made, spec), ['invariant', 'goal']) : changedBy(made, spec)
    const report = await resumed(protocolWith(earlier), 12, () => protocolWith(later), options)
    const fresh = report && (await checked(protocolWith(later)))
    return fresh && assertSameVerdicts(fresh, report, 'a checkpoint') > 0 ? change.of : undefined
  },
}
