/** Law 2: neutral options are neutral. A search may end as `unknown`, or refuse, but no verdict changes, and none gains a tick. */
import * as fc from 'fast-check'
import type { CheckReport } from '../../../server/common/report/report.js'
import { withOnlyProperties as withOnly } from '../../../server/engine/checker/attempts/attempt.js'
import type { CheckOptions } from '../../../server/engine/checker/index.js'
import { startThreadsAfter } from '../../../server/engine/search/options.js'
import { withEagerCaches } from '../../server/engine/search/eagerCaches.js'
import { NearMachines } from '../../server/features/cluster/nearMachines.js'
import { reuseStepsAtOnce } from '../twin/stepping.js'
import { crowdSpec, protocolSpec } from './random/drawProtocols.js'
import { kinds, type PropertySpec } from './random/properties.js'
import { type ProtocolSpec, propertyName, protocolOf } from './random/protocols.js'
import { withSlip, withTrap } from './random/slips.js'
import { resumed } from './support/checkpoints.js'
import { assertNoNewTick, assertSameVerdicts, checked, type Law, limits, pick, unlessRefused } from './support/law.js'
import { assertRunsKept } from './support/probes.js'

const isQuiet = (state: unknown): boolean => (state as { messages: readonly unknown[] }).messages.length === 0

/** Options of `check` that only say how to search. */
export const searchOptions: Record<string, CheckOptions> = {
  'depth-first': { order: 'depth-first' },
  'random walks': { order: 'random', seed: 2, depth: 12, states: 60, seconds: 0.02 },
  'priority walks': { order: 'priority', depth: 12, states: 60, seconds: 0.02 },
  'a hunt': { order: 'hunt', depth: 12, states: 60, seconds: 0.02 },
  milestones: {
    ...{ order: 'hunt', depth: 12, states: 60, seconds: 0.02 },
    milestones: { busy: (state) => !isQuiet(state), quiet: isQuiet, never: () => false },
  },
  fingerprints: { storage: 'fingerprints' },
  'a complete search': {
    complete: true,
    storage: 'exact',
    order: 'breadth-first',
    reductions: 'none',
    memory: 2 ** 30,
  },
  'every failure': { everyFailure: true },
  'few levels': { depth: 4 },
  'few messages': { inFlight: 1 },
  'chosen reductions': { reductions: 'auto' },
  'verified reductions': { reductions: 'verify' },
  symmetry: { reductions: { symmetry: true } },
  'partial order': { reductions: { partialOrder: true } },
  'both reductions': { reductions: { symmetry: ['p'], partialOrder: true } },
}

/** Options that also work together. */
const combined = [
  ['symmetry', 'depth-first'],
  ['symmetry', 'a hunt'],
  ['symmetry', 'milestones'],
  ['symmetry', 'random walks'],
  ['symmetry', 'fingerprints'],
  ['partial order', 'fingerprints'],
  ['both reductions', 'fingerprints'],
  ['depth-first', 'fingerprints'],
] as const
for (const [one, other] of combined)
  searchOptions[`${one} and ${other}`] = { ...searchOptions[one], ...searchOptions[other] }

/** Options that work with a checkpoint. */
export const resumable = ['symmetry', 'partial order', 'both reductions', 'fingerprints', 'depth-first']

/** The outcome of every search with a time limit, because what it decides depends on the load. */
export const timeLimited = 'timeLimited'

type Search = () => Promise<CheckReport | undefined>

const ofOrder = { not: false, of: 'some', is: 'voted for itself first' } as const
const ofMessages = { not: false, of: 'messages', most: 1 } as const

/** Each makes the search keep more apart: orders of Sets, messages that are owed, observations. */
const unrelated: readonly PropertySpec[] = [
  { kind: 'always', claim: ofOrder, other: { ...ofOrder, not: true } },
  { kind: 'eventually', claim: ofMessages, other: ofMessages },
  { kind: 'noDeadlock', claim: ofMessages, other: ofMessages },
  { kind: 'causally', claim: ofOrder, other: ofOrder },
]

function searches(spec: ProtocolSpec, plain: CheckReport, choice: number): Record<string, Search | false> {
  const { properties } = spec
  const more = [...properties, unrelated[choice % unrelated.length]!]
  const names = properties.map(propertyName)
  // Reductions, fingerprints and clusters refuse liveness.
  const safety = names.filter((_, index) => kinds[properties[index]!.kind].about !== 'paths')
  const optioned = Object.entries(searchOptions).map(([name, options]) => {
    const only = (options.order && !options.reductions) || choice % 4 === 0 ? names : safety
    return [name, only.length > 0 && (() => checked(protocolOf(spec), { ...options, only }))]
  })
  const { distinct, complete } = plain.statistics
  const safe = () => withOnly(protocolOf(spec), safety)
  const checkpointed = resumable.map((name) => [
    `a checkpoint and ${name}`,
    distinct > 5 && safety.length > 0 && (() => resumed(safe(), distinct >> 2, safe, searchOptions[name])),
  ])
  return {
    ...Object.fromEntries([...optioned, ...checkpointed]),
    threads: complete && distinct > 100 && (() => inThreads(spec)),
    'a checkpoint': distinct > 5 && (() => resumed(protocolOf(spec), distinct >> 1, () => protocolOf(spec))),
    'a cluster': complete && distinct > 30 && safety.length > 0 && (() => onCluster(spec, safety)),
    only: names.length > 1 && (() => checked(protocolOf(spec), { only: [names[choice % names.length]!] })),
    'steps that are reused at once': () => reusingSteps(spec),
    'an unrelated property': () => checked(protocolOf({ ...spec, properties: more })),
  }
}

/** Other ways to write the same model. */
function rewritings(spec: ProtocolSpec): Record<string, ProtocolSpec | false> {
  const { faults, growing, data, roles } = spec
  const readsOrder = roles.some(({ machine }) => machine.rules.some(({ guard }) => guard?.if === 'voted first'))
  if (data.holds === 'term' && growing?.apart === undefined)
    return { growing: { ...spec, growing: growing ? undefined : { keys: ['data'] } } }
  return {
    'midStep without a crash': !faults.crash &&
      !spec.network.connections && { ...spec, faults: { ...faults, crash: { max: 0, midStep: true } } },
    'other names': { ...spec, renamed: true },
    'Sets filled backwards': !readsOrder && { ...spec, fillsBackwards: true },
  }
}

async function inThreads(spec: ProtocolSpec): Promise<CheckReport | undefined> {
  const { states } = startThreadsAfter
  startThreadsAfter.states = 0
  try {
    return await checked(protocolOf(spec), { threads: 2, states: 100 * limits.states })
  } finally {
    startThreadsAfter.states = states
  }
}

function reusingSteps(spec: ProtocolSpec): Promise<CheckReport | undefined> {
  const end = reuseStepsAtOnce()
  return checked(protocolOf(spec)).finally(end)
}

async function onCluster(spec: ProtocolSpec, only: readonly string[]): Promise<CheckReport | undefined> {
  const machines = new NearMachines()
  try {
    return await unlessRefused(() => machines.check(protocolOf(spec), { only, cluster: { partitions: 2 } }))
  } finally {
    machines.remove()
  }
}

export const neutralOptions: Law = {
  protocols: fc.oneof({ weight: 9, arbitrary: protocolSpec }, { weight: 1, arbitrary: crowdSpec }),
  async verify({ spec, choice }) {
    const isCrowd = spec.roles[0]!.count > 3
    if (choice % 3 === 0 && !isCrowd) {
      const [change, other] = pick(rewritings(spec), choice >> 8)!
      const [from, to] = choice % 2 === 0 ? [spec, other] : [other, spec]
      return assertRunsKept({ spec: from, choice }, change, { spec: to })
    }
    const slipped = withTrap(withSlip(spec, choice >> 5), choice >> 5)
    const plain = await checked(protocolOf(slipped))
    if (!plain) return undefined
    const all = searches(slipped, plain, choice >> 8)
    const [change, search] = (isCrowd && pick({ symmetry: all.symmetry }, 0)) || pick(all, choice >> 2)!
    const report = await withEagerCaches(search)
    const decided = report ? assertSameVerdicts(plain, report, change) : 0
    if (report) await assertNoNewTick(protocolOf(slipped), plain, report, change)
    if (searchOptions[change]?.seconds) return timeLimited
    return decided > 0 ? change : undefined
  },
}
