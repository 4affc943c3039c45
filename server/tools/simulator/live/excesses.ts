/** Compares the interventions in a run with what its protocol declares, which is all that a check tries. */
import type { Budget, Fault, TimedFault } from '../../../../protocols/model/index.js'
import type { Excess } from '../../../common/report/simulation/frame.js'
import { sumOf } from '../../../common/util/collections.js'
import { declaredLosses } from '../../../engine/semantics/index.js'
import type { Run } from '../run/run.js'
import { toMicros } from '../run/time.js'

const maxOf = (budget: Budget | undefined): number =>
  budget === 'unbounded' ? Number.POSITIVE_INFINITY : (budget?.max ?? 0)

/** The scenario's own faults count too, but only for a kind that the interventions have. */
export function excessesOf(
  { timeline, setting, memory, traffic }: Run,
  interventions: readonly TimedFault[],
): Excess[] {
  const { faults, network, inputs } = setting.protocol
  const { crash, partition } = faults
  const roleOf = (id: string) => memory.model.nodes.find((node) => node.id === id)!.role
  const count = (kind: Fault['fault']) =>
    interventions.some(({ fault }) => fault === kind) ? timeline.filter(({ fault }) => fault === kind).length : 0
  // Without bounds on time, a cut that loses no messages only delays them, and a timer may fire at any moment.
  const timed = interventions.filter(({ at }) => setting.delta !== undefined && toMicros(at) >= setting.stable)
  const doCutsCount = declaredLosses(setting.protocol).byPartition || timed.some(({ fault }) => fault === 'cut')
  const losses = count('lose') && traffic.interceptions
  const crashed = new Set(interventions.flatMap((each) => (each.fault === 'crash' ? each.node : [])))
  const isExempt = (id: string) => crash?.nodes?.every((name) => name !== id && name !== roleOf(id))
  const given = timeline.flatMap((each) =>
    each.fault === 'input' ? { role: roleOf(each.node), type: each.event.type } : [],
  )
  const types = new Set(interventions.flatMap((each) => (each.fault === 'input' ? each.event.type : [])))
  const all: Excess[] = [
    { kind: 'crashes', count: count('crash'), max: crash?.max ?? 0 },
    { kind: 'down', count: crashed.size && mostDownIn(timeline), max: crash?.maxDown ?? Number.POSITIVE_INFINITY },
    ...[...crashed].filter(isExempt).map((of): Excess => ({ kind: 'crash of', of, count: 1, max: 0 })),
    { kind: 'restarts', count: crash?.restart === false ? count('restart') : 0, max: 0 },
    { kind: 'losses', count: losses, max: maxOf(network.loss) + maxOf(network.connections?.breaks) },
    { kind: 'cuts', count: doCutsCount ? count('cut') : 0, max: maxOf(partition) },
    { kind: 'timing', count: timed.filter(({ fault }) => fault === 'fire' || fault === 'delay').length, max: 0 },
    ...[...types].map((of): Excess => {
      const own = given.filter(({ type }) => type === of)
      const declared = [...new Set(own.map(({ role }) => role))].flatMap((role) => inputs[role] ?? [])
      const budgetOf = ({ event, max }: (typeof declared)[number]) =>
        event.type === of ? maxOf(max === 'unbounded' ? max : { max }) : 0
      return { kind: 'inputs', of, count: own.length, max: sumOf(declared, budgetOf) }
    }),
  ]
  return all.filter(({ count, max }) => count > max)
}

function mostDownIn(timeline: readonly TimedFault[]): number {
  let [down, most] = [0, 0]
  for (const { fault } of timeline) {
    down += Number(fault === 'crash') - Number(fault === 'restart')
    most = Math.max(most, down)
  }
  return most
}
