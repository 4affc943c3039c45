/** What the parts `bugs`, `goals` and `designs` measure. */
import type { Protocol } from '../../../protocols/model/index.js'
import type { CheckOptions } from '../../../server/engine/checker/check.js'
import { type Bug, buriedValue, lostEntry, realBugs, staleRead } from '../../models/bugs/bugs.js'
import { crdtDelete } from '../../models/bugs/crdtDelete.js'
import { deepMistakes, deepRaft } from '../../models/bugs/deepRaft.js'
import { cockroach } from '../../models/designs/cockroach.js'
import { kafka } from '../../models/designs/kafka.js'
import { neon } from '../../models/designs/neon.js'
import { lwt } from '../../models/designs/scylla.js'
import { slate } from '../../models/designs/slateDb.js'
import { istanbul } from '../../models/istanbul.js'
import { twoPhaseCommit } from '../../models/twoPhaseCommit.js'
import { viewstamped } from '../../models/viewstamped.js'
import { mistakes, paxosOf, raftUpTo } from './gallery.js'

export interface Check {
  readonly protocol: Protocol
  readonly options: CheckOptions
  readonly expected: 'holds' | 'violated'
}

export interface Workload {
  readonly name: string
  /** The checks of one run, whose times add up. */
  readonly checks: readonly Check[]
  readonly threads?: number
}

/** Times are in Y. */
export interface Goal extends Workload {
  readonly must?: number
  readonly aim?: number
  /** The share of the seeds with which a random search has to meet the goals. Default: 0.9 */
  readonly share?: number
  /** Does it run only with `--large`? */
  readonly isLarge?: boolean
}

const holds = (protocol: unknown, options: CheckOptions = {}): Check => ({
  protocol: protocol as Protocol,
  options,
  expected: 'holds',
})
const finds = ({ buggy, property }: Bug, options: CheckOptions = {}): Check => ({
  protocol: buggy,
  options: { ...options, only: [property] },
  expected: 'violated',
})

export const atRandom = (bug: Bug): Workload => ({
  name: `${bug.name}-hunt`,
  checks: [finds(bug, { order: 'hunt' })],
})
export const checked = (bug: Bug): Workload => ({ name: `${bug.name}-check`, checks: [finds(bug)] })
export const fixed = (bug: Bug): Workload => ({ name: `${bug.name}-fixed`, checks: [holds(bug.fixed)] })

export const bugs: readonly Bug[] = [
  ...realBugs,
  ...mistakes.map(({ machine, ...bug }) => ({ ...bug, buggy: bug.fixed.with({ nodes: { server: { machine } } }) })),
]

const restarting = raftUpTo(3, 2).with({ faults: { crash: { max: 1 } } })
const withServers = (raft: Protocol, count: number) => raft.with({ nodes: { server: { count } } })

const deepGoals = deepMistakes.flatMap((mistake): Goal[] => {
  const check: Check = { protocol: deepRaft(mistake), options: {}, expected: 'violated' }
  const hunt: Check = { ...check, options: { order: 'hunt' } }
  return [
    { name: `deep-${mistake}-check`, checks: [check], must: 1, aim: 0.2 },
    { name: `deep-${mistake}-hunt`, checks: [hunt], share: 0.5, must: 0.3, aim: 0.05 },
  ]
})

export const goals: readonly Goal[] = [
  ...deepGoals,
  { name: 'raft-2-terms-2-commands', checks: [holds(raftUpTo(2, 2))], must: 0.25, aim: 0.05 },
  { name: 'raft-3-terms-1-command', checks: [holds(raftUpTo(3, 1))], must: 0.5, aim: 0.1 },
  { name: 'raft-restart', checks: [holds(restarting)], must: 4, aim: 1 },
  { name: 'paxos-5-acceptors', checks: [holds(paxosOf(5, 3))], must: 1, aim: 0.2 },
  { name: 'raft-7-servers', checks: [holds(withServers(raftUpTo(2, 1), 7))], aim: 10, isLarge: true },
  { name: 'raft-5-with-restart', checks: [holds(withServers(restarting, 5))], aim: 50, isLarge: true },
  { name: 'viewstamped', checks: [holds(viewstamped)], aim: 1, isLarge: true },
  { name: 'istanbul', checks: [holds(istanbul)], aim: 1, isLarge: true },
  { ...atRandom(lostEntry), must: 1, aim: 0.2 },
  { ...atRandom(staleRead), must: 1, aim: 0.2 },
  { ...fixed(staleRead), aim: 2 },
  {
    name: 'crdt-three-checks',
    checks: [finds(buriedValue), holds(buriedValue.fixed), holds(crdtDelete(true, 3))],
    must: 0.2,
  },
  {
    name: 'two-phase-commit-9',
    checks: [holds(twoPhaseCommit(9), { complete: true, reductions: 'none' })],
    must: 1,
    aim: 0.7,
  },
]

export const kafkaFences: Goal = { name: 'kafka-2-fences', checks: [holds(kafka({}))], must: 4, aim: 1 }

export const designs: readonly Goal[] = [
  { name: 'scylla-3-replicas', checks: [holds(lwt({}))], must: 0.3, aim: 0.05 },
  { name: 'scylla-5-replicas', checks: [holds(lwt({ replicas: 5 }))], must: 4, aim: 1 },
  kafkaFences,
  { name: 'slatedb-3-writers', checks: [holds(slate({ writers: 3 }))], must: 1, aim: 0.2 },
  {
    name: 'neon-bug',
    checks: [{ ...holds(neon({ early: true }), { only: ['what is committed agrees'] }), expected: 'violated' }],
    must: 0.5,
    aim: 0.2,
  },
  { name: 'cockroach', checks: [holds(cockroach({}))], must: 4, aim: 0.5 },
  { name: 'neon-5-safekeepers', checks: [holds(neon({ keepers: 5 }))], aim: 10, isLarge: true },
  { name: 'raft-5-servers', checks: [holds(withServers(raftUpTo(2, 1), 5))], must: 0.7, aim: 0.2 },
]

export const workloads: readonly Workload[] = [
  ...designs,
  ...goals,
  ...bugs.flatMap((bug) => [atRandom(bug), checked(bug), fixed(bug)]),
]
