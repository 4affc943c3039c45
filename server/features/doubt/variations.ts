/** Environments that allow a little more than the declared one: another kind of fault, or a bound raised by one. */
import { nodesOf, type Protocol } from '../../../protocols/model/index.js'
import { unlessThrown } from '../../common/util/errors.js'
import { type AnyNode, descendantsOf, writtenText } from '../../engine/code/syntax.js'
import { clockOf } from '../../engine/semantics/index.js'
import { copyOf, opaque, type Rewrite } from './code/copy.js'
import { type Code, CodeGraph } from './code/graph.js'

export interface Variation {
  readonly kind: 'fault' | 'bound'
  readonly name: string
  /** Argument of `protocol.with`. */
  readonly changes: object
  /** Bounds that are joined to `within` by "or". */
  readonly moved?: readonly MovedBound[]
}

export const variationsOf = (protocol: Protocol): Variation[] => [
  ...faultsLeftOut(protocol),
  ...widerWithin(protocol),
  ...largerBudgets(protocol),
]

/** Does a budget allow anything? */
export const allows = (budget: unknown): boolean => budget === 'unbounded' || Boolean(Object(budget).max)

/** A protocol in which the named fault, one of {@link variationsOf}, is the only one. */
export function withOnlyFault(protocol: Protocol, fault: string): Protocol {
  const faultless = withoutFaults(protocol)
  const { changes } = faultsLeftOut(faultless).find(({ name }) => name === fault)!
  return faultless.with({ ...changes, name: protocol.name })
}

/** Does {@link withOnlyFault} leave anything out? */
export const declaresFaults = ({ network, faults, timing }: Protocol): boolean =>
  [network.loss, network.connections?.breaks, faults.partition, faults.crash].some(allows) ||
  (network.duplication !== 'unbounded' && allows(network.duplication)) ||
  ('drift' in timing && Boolean(timing.drift))

/** A protocol with a subset of the runs: no faults, no drift. Unbounded duplication stays, because it makes the network a set. */
function withoutFaults(protocol: Protocol): Protocol {
  const { network, faults, timing } = protocol
  const duplication = network.duplication === 'unbounded' ? network.duplication : undefined
  return protocol.with({
    network: { loss: undefined, duplication, ...(network.connections && withBreaks(network, 0)) },
    faults: { partition: undefined, crash: faults.crash && { max: 0 } },
    // The tick stays, so that a counterexample replays with the declared timing.
    ...('drift' in timing && timing.drift && { timing: { ...timing, drift: 0, tick: clockOf(protocol)?.tick } }),
  })
}

const withBreaks = ({ connections }: Protocol['network'], max: number) => ({
  connections: { ...connections, breaks: { max } },
})

function faultsLeftOut(protocol: Protocol): Variation[] {
  const { network, faults, timing } = protocol
  const once = { max: 1 }
  const hasPeers = nodesOf(protocol).length > 1
  // Connections exclude the faults of single messages.
  const hasDatagrams = hasPeers && !network.connections
  const delta = timing.kind !== 'asynchronous' && timing.delta === 0 && clockOf(protocol)?.tick
  const all: [isLeftOut: unknown, name: string, changes: object][] = [
    [hasDatagrams && !allows(network.loss), 'one lost message', { network: { loss: once } }],
    [hasDatagrams && !allows(network.duplication), 'one duplicated message', { network: { duplication: once } }],
    [hasDatagrams && network.order === 'fifo', 'reordered messages', { network: { order: 'unordered' } }],
    [
      network.connections && !allows(network.connections.breaks),
      'one broken connection',
      { network: withBreaks(network, 1) },
    ],
    [
      network.connections && !network.connections.overlap && [network.connections.breaks, faults.crash].some(allows),
      'overlapping connections',
      { network: { connections: { ...network.connections, overlap: true } } },
    ],
    [hasPeers && !allows(faults.partition), 'one partition', { faults: { partition: once } }],
    [!allows(faults.crash), 'one crash', { faults: { crash: once } }],
    [
      hasDatagrams && !faults.crash?.midStep,
      'a crash in the middle of a step',
      { faults: { crash: { max: faults.crash?.max || 1, midStep: true } } },
    ],
    [hasPeers && delta, `messages that take up to ${delta} ms`, { timing: { ...timing, delta } }],
  ]
  return all.filter(([isLeftOut]) => isLeftOut).map(([, name, changes]) => ({ kind: 'fault', name, changes }))
}

function largerBudgets(protocol: Protocol): Variation[] {
  const { inputs, timers, prematureTimeouts: early, network, faults, membership, growing } = protocol
  const all: Variation[] = []
  if (early !== undefined)
    all.push({ kind: 'bound', name: `prematureTimeouts: ${early + 1}`, changes: { prematureTimeouts: early + 1 } })
  const raise = (what: string, old: unknown, changes: (max: number) => object) => {
    if (typeof old === 'number' && Number.isFinite(old) && old > 0)
      all.push({ kind: 'bound', name: `${what}: ${old + 1}`, changes: changes(old + 1) })
  }
  for (const [role, list = []] of Object.entries(inputs))
    for (const [i, input] of list.entries())
      raise(`inputs.${role}[${i}].max`, input.max, (max) => ({ inputs: { [role]: list.with(i, { ...input, max }) } }))
  for (const [group, budgets = {}] of Object.entries({ timers, network, faults, membership }))
    for (const [key, budget] of Object.entries(budgets))
      raise(`${group}.${key}.max`, Object(budget).max, (max) => ({ [group]: { [key]: { max } } }))
  raise('network.connections.breaks.max', Object(network.connections?.breaks).max, (max) => ({
    network: withBreaks(network, max),
  }))
  raise('faults.crash.maxDown', faults.crash?.maxDown, (maxDown) => ({ faults: { crash: { maxDown } } }))
  raise('growing.apart', growing?.apart, (apart) => ({ growing: { apart } }))
  return all
}

/** Moves each constant that `within` compares with. A `within` that has none is dropped. */
function widerWithin({ within }: Protocol): Variation[] {
  if (!within) return []
  const all = movedBounds(within).map(
    (moved): Variation => ({ kind: 'bound', name: moved[0].name, changes: {}, moved }),
  )
  return all.length > 0 ? all : [{ kind: 'bound', name: 'no `within`', changes: { within: undefined } }]
}

type Within = NonNullable<Protocol['within']>

/** A copy of `within` in which one constant is larger or smaller by one. */
interface MovedBound {
  /** The changed comparison. */
  readonly name: string
  readonly within: Within
}

/**
 * Two copies for each constant that `within` compares with. In the first, the comparison itself is true more often.
 * The syntax does not show which way a constant has to move, because the comparison may be negated anywhere. So it
 * moves both ways, and the search shows which of them admits more states.
 */
function movedBounds(within: Within): MovedBound[][] {
  const graph = new CodeGraph(within)
  return graph.codeIn(within).flatMap((code) =>
    descendantsOf(code.node).flatMap((node) => {
      if (node.type !== 'BinaryExpression' || !/^[<>]=?$/.test(node.operator)) return []
      const limit = [node.right, node.left].find((side) => typeof constantOf(side, code) === 'number')
      if (!limit) return []
      const movedBy = (distance: number): MovedBound => {
        const value = String(Number(constantOf(limit, code)) + distance)
        const sides = [node.left, node.right].map((side) => (side === limit ? value : writtenText(code, side)))
        const rewrites = new Map<AnyNode, Rewrite>([[limit, () => value]])
        return { name: sides.join(` ${node.operator} `), within: copyOf(within, graph, { rewrites }) }
      }
      const isFromBelow = node.operator.startsWith('>') === (limit === node.right)
      return [(isFromBelow ? [-1, 1] : [1, -1]).map(movedBy)]
    }),
  )
}

/**
 * A bound that admits whatever `within` or one of its copies admits.
 *
 * @param widening receives the names of the copies that admit a state which `within` excludes
 */
export function joined(within: Within, moved: readonly MovedBound[], widening: Set<string>): Within {
  // The checker must not take the set for a constant of the user's.
  const note = opaque((name: string) => widening.add(name))
  return (state) => {
    if (within(state)) return true
    const wider = moved.find((bound) => admits(bound, state))
    if (wider) note(wider.name)
    return wider !== undefined
  }
}

const admits = ({ within }: MovedBound, state: Parameters<Within>[0]): boolean =>
  // The comparison may have protected an access, as in `log.length > 0 && log[0].isNew`.
  unlessThrown(() => within(state), TypeError) ?? false

function constantOf(node: AnyNode, code: Code): unknown {
  if (node.type === 'Literal') return node.value
  if (node.type === 'UnaryExpression' && node.operator === '-') {
    const value = constantOf(node.argument, code)
    return typeof value === 'number' ? -value : undefined
  }
  if (node.type === 'Identifier') return code.variables.get(node.name)
  if (node.type !== 'MemberExpression' || node.computed || node.property.type !== 'Identifier') return undefined
  return Object(constantOf(node.object, code))[node.property.name]
}
