/** Changes random protocols so that a reduction accepts them. */
import type { ProtocolSpec } from './random/randomProtocol.js'

/** The kinds of properties that symmetry preserves. */
const symmetric: readonly string[] = [
  'always',
  'reachable',
  'step',
  'noDeadlock',
  'quiescent',
  'monitor',
  'linearizable',
]

/** The specification without most of the parts that distinguish nodes or make the state space infinite. */
export function interchangeable(spec: ProtocolSpec): ProtocolSpec {
  const { crash, partition, storage, byzantine, clockSkew } = spec.faults
  const anywhere = <T extends object>(fault: T | undefined) => fault && { ...fault, max: 1, nodes: undefined }
  return {
    ...(withoutChoices(spec) as ProtocolSpec),
    roles: spec.roles.map((role, index) => ({
      ...role,
      machine: withoutChoices(role.machine) as typeof role.machine,
      count: index === 0 ? Math.max(2, role.count) : 1,
    })),
    faults: {
      ...{ crash: anywhere(crash), partition: anywhere(partition) },
      storage: storage && { ...storage, nodes: undefined },
      clockSkew: clockSkew && { ...clockSkew, nodes: undefined },
      byzantine: byzantine && spec.roles.length > 1 ? { ...byzantine, max: 1, nodes: ['q'] } : undefined,
    } as ProtocolSpec['faults'],
    inputs: spec.inputs.map((input) => ({ ...input, max: 1 })),
    within: undefined,
    capacity: undefined,
    membership: spec.membership && {
      ...spec.membership,
      absent: [],
      join: anywhere(spec.membership.join),
      leave: anywhere(spec.membership.leave),
    },
    links: spec.links?.map(({ from = 'p', to = 'p', both = false }) => ({ from: from[0]!, to: to[0]!, both })),
    properties: spec.properties.filter(({ kind }) => symmetric.includes(kind)).slice(0, 3),
  }
}

/** Replaces actions that choose a peer by its position in a list. */
function withoutChoices(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutChoices)
  if (typeof value !== 'object' || value === null) return value
  const action = value as { do?: string; type?: string; k?: unknown }
  if (action.do === 'send') return { do: 'broadcast', type: action.type, k: action.k }
  if (action.do === 'put') return { do: 'add' }
  if (action.do === 'sendLater') return { do: 'count', by: 1 }
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, withoutChoices(item)]))
}

/** The specification without the parts that a partial-order reduction refuses. */
export function reorderable(spec: ProtocolSpec): ProtocolSpec {
  const isSet = spec.network.order !== 'fifo' && spec.network.duplication === 'unbounded'
  const kinds = ['always', 'reachable', ...(isSet ? [] : ['noDeadlock', 'quiescent'])]
  return {
    ...spec,
    faults: { ...spec.faults, byzantine: undefined } as ProtocolSpec['faults'],
    timing: undefined,
    condition: undefined,
    capacity: undefined,
    membership: undefined,
    inputs: spec.inputs.map((input) => ({ ...input, max: 1 })),
    properties: spec.properties.filter(({ kind }) => kinds.includes(kind)),
  }
}
