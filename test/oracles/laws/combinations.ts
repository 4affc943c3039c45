/** Laws on combinations of features that the generator draws too seldom. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import type { Faults } from '../../../protocols/model/index.js'
import type { CheckOptions } from '../../../server/engine/checker/index.js'
import { withMidStep as withSplitSteps } from '../../../server/engine/semantics/index.js'
import { Counts } from '../../seeded.js'
import { literal } from '../fuzz/source.js'
import { withLosses } from '../reference/random/withFaults.js'
import { type LawName, laws } from './laws.js'
import { withSyncs } from './random/drawProtocols.js'
import { kinds } from './random/properties.js'
import { type ProtocolSpec, protocolOf } from './random/protocols.js'
import { assertSameVerdicts, checked, outcomeOf } from './support/law.js'
import { assertRunsKept } from './support/probes.js'

const { protocols, verify } = laws.runsAreRuns.law

const safety = protocols
  .map((spec) => ({ ...spec, properties: spec.properties.filter(({ kind }) => kinds[kind].about !== 'paths') }))
  .filter(
    ({ properties, timing, capacity, growing }) =>
      properties.length > 0 && timing.kind === 'asynchronous' && !capacity && !growing,
  )
const symmetric = safety.filter(({ roles }) => roles[0]!.count > 1).map((spec) => ({ ...spec, symmetric: true }))

const withMidStep = (spec: ProtocolSpec): ProtocolSpec => ({
  ...spec,
  faults: { ...spec.faults, crash: { max: 1, restart: false, ...spec.faults.crash, midStep: true } },
})
const withNamedInput = (spec: ProtocolSpec): ProtocolSpec => ({
  ...spec,
  inputs: [{ role: 0, type: 'i', max: 1, when: undefined, names: spec.inputs.length === 1 ? 'any' : 'each' }],
})

const syncing = protocols
  .filter(({ roles, timing, fuel }) => roles.length === 1 && timing.kind === 'asynchronous' && fuel === 1)
  .map((spec) => withSyncs({ ...spec, within: undefined, capacity: undefined }))

const withCrash = (spec: ProtocolSpec, crash: Faults['crash']): ProtocolSpec => ({
  ...spec,
  faults: { ...spec.faults, crash },
})

/** Nodes that make an id at each of endless restarts, and a property that compares these ids. */
const withNewIds = (spec: ProtocolSpec): ProtocolSpec => ({
  ...withCrash(spec, { max: 'unbounded' as never }),
  data: { holds: 'ids', kept: 'whole' },
  roles: spec.roles.map(({ machine, ...role }) => ({
    ...role,
    durable: [],
    machine: { ...machine, entry: [{ do: 'advance', variant: 0 }] },
  })),
  properties: [{ kind: 'settles', claim: never, other: { ...never, not: true } }],
})
const never = { not: false, of: 'summary', among: [] } as const

/** @returns whether the comparison has shown anything */
type Compare = (spec: ProtocolSpec, index: number) => Promise<unknown>

const reducedBy =
  (reductions: CheckOptions['reductions']): Compare =>
  async (spec) => {
    const reduced = await checked(protocolOf(spec), { states: 1500, reductions })
    const full = reduced && (await checked(protocolOf(spec), { states: 1500 }))
    return reduced && full && assertSameVerdicts(full, reduced, 'the reduction')
  }

const losingMessages = (name: LawName): fc.Arbitrary<ProtocolSpec> =>
  laws[name].law.protocols.filter(({ faults }) => Boolean(faults.crash ?? faults.partition))

export const combinations: Record<string, readonly [fc.Arbitrary<ProtocolSpec>, Compare]> = {
  'inputs that name nodes, with symmetry': [symmetric.map(withNamedInput), reducedBy({ symmetry: true })],
  'inputs that name nodes, with partial order': [symmetric.map(withNamedInput), reducedBy({ partialOrder: true })],
  'midStep with symmetry': [
    symmetric.filter(({ roles }) => roles.length > 1 || roles[0]!.count > 2).map(withMidStep),
    reducedBy({ symmetry: true }),
  ],
  'histories with partial order': [
    safety.filter(({ records }) => records !== undefined),
    reducedBy({ partialOrder: true }),
  ],
  'midStep in simulations': [protocols.map(withMidStep), (spec, index) => verify({ spec, choice: 3 * index + 1 })],
  'several syncs as more behaviour': [
    syncing,
    (spec, choice) =>
      assertRunsKept({ spec: withCrash(spec, { ...spec.faults.crash!, midStep: false }), choice }, 'midStep', { spec }),
  ],
  'several syncs without a crash': [
    syncing.map((spec) => withCrash(spec, undefined)),
    async (spec) => {
      const whole = await checked(protocolOf(spec))
      // A protocol that declares no crash is not split, so the steps are split behind its back.
      const split = whole && (await checked(withSplitSteps(protocolOf(spec), { nodes: undefined }), { states: 400 }))
      return whole && split && assertSameVerdicts(whole, split, 'split steps')
    },
  ],
  'ids that never settle': [
    protocols
      .filter(({ roles, timing }) => roles.length === 1 && roles[0]!.count === 1 && timing.kind === 'asynchronous')
      .map((spec) => withNewIds({ ...spec, within: undefined, growing: undefined, membership: undefined, faults: {} })),
    async (spec) => {
      const report = await checked(protocolOf(spec))
      if (!report) return false
      assert.notEqual(report.properties['0 settles']!.verdict, 'holds')
      return report.assumed!.some(({ kind }) => kind === 'dependsOnIds')
    },
  ],
  'losesMessages as more behaviour': [
    losingMessages('moreBehaviour'),
    (spec, choice) => assertRunsKept({ spec: withLosses(spec, false, false), choice }, 'losesMessages', { spec }),
  ],
  'losesMessages in simulations': [
    losingMessages('runsAreRuns'),
    (spec, index) => verify({ spec, choice: 3 * index + 1 }),
  ],
}

export async function tryCombination(name: string, compared: number): Promise<void> {
  const [specs, compare] = combinations[name]!
  const counts = new Counts({ compared })
  let index = 0
  const property = fc.property(specs, async (spec) => {
    const outcome = outcomeOf(async () => ((await compare(spec, index++)) ? 'compared' : undefined))
    counts.add(await outcome.catch(({ stack }) => assert.fail(`${stack}\n${literal(spec, '')}`)))
  })
  await counts.draw(property, { seed: 1, plugins: [fc.unbiased()], endOnFailure: true })
}
