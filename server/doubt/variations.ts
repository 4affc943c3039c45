/** Environments that allow a little more than the declared one: another kind of fault, or a bound raised by one. */
import type { AnyNode } from 'acorn'
import { nodesOf, type Protocol } from '../../protocols/model/index.js'
import { childrenOf, clockOf } from '../semantics/index.js'
import { copyOf, type Rewrite, writtenText } from './code/copy.js'
import { type Code, CodeGraph } from './code/graph.js'
import { descendantsOf } from './code/syntax.js'

export interface Variation {
  readonly kind: 'fault' | 'bound'
  readonly name: string
  /** Argument of `protocol.with`. */
  readonly changes: object
}

export const variationsOf = (protocol: Protocol): Variation[] => [
  ...faultsLeftOut(protocol),
  ...widerWithin(protocol),
  ...largerBudgets(protocol),
]

/** Does a budget allow anything? */
export const allows = (budget: unknown): boolean => budget === 'unbounded' || Object(budget).max > 0

/** A protocol in which the named fault, one of {@link variationsOf}, is the only one. */
export function withOnlyFault(protocol: Protocol, fault: string): Protocol {
  const faultless = withoutFaults(protocol)
  const { changes } = faultsLeftOut(faultless).find(({ name }) => name === fault)!
  return faultless.with({ ...changes, name: protocol.name })
}

/** Does {@link withOnlyFault} leave anything out? */
export const declaresFaults = ({ network, faults, timing }: Protocol): boolean =>
  [network.loss, faults.partition, faults.crash].some(allows) ||
  (network.duplication !== 'unbounded' && allows(network.duplication)) ||
  ('drift' in timing && Boolean(timing.drift))

/** A protocol with a subset of the runs: no faults, no drift. Unbounded duplication stays, because it makes the network a set. */
function withoutFaults(protocol: Protocol): Protocol {
  const { network, faults, timing } = protocol
  const duplication = network.duplication === 'unbounded' ? network.duplication : undefined
  return protocol.with({
    network: { loss: undefined, duplication },
    faults: { partition: undefined, crash: faults.crash && { max: 0 } },
    // The tick stays, so that a counterexample replays with the declared timing.
    ...('drift' in timing && timing.drift && { timing: { ...timing, drift: 0, tick: clockOf(protocol)?.tick } }),
  })
}

/** A protocol with a superset of the runs: `within` also admits whatever it would admit with an empty network. */
export function withAnyMessages(protocol: Protocol): Protocol {
  const { within, name } = protocol
  if (!within) return protocol
  const get = (state: object, key: PropertyKey) => (key === 'messages' ? [] : Reflect.get(state, key))
  return protocol.with({ name, within: (state) => within(new Proxy<typeof state>(state, { get })) || within(state) })
}

function faultsLeftOut(protocol: Protocol): Variation[] {
  const { network, faults, timing } = protocol
  const once = { max: 1 }
  const hasPeers = nodesOf(protocol).length > 1
  const delta = timing.kind !== 'asynchronous' && timing.delta === 0 && clockOf(protocol)?.tick
  const all: [isLeftOut: unknown, name: string, changes: object][] = [
    [hasPeers && !allows(network.loss), 'one lost message', { network: { loss: once } }],
    [hasPeers && !allows(network.duplication), 'one duplicated message', { network: { duplication: once } }],
    [hasPeers && network.order === 'fifo', 'reordered messages', { network: { order: 'unordered' } }],
    [hasPeers && !allows(faults.partition), 'one partition', { faults: { partition: once } }],
    [!allows(faults.crash), 'one crash', { faults: { crash: once } }],
    [
      hasPeers && !faults.crash?.midStep,
      'a crash in the middle of a step',
      { faults: { crash: { max: faults.crash?.max || 1, midStep: true } } },
    ],
    [hasPeers && delta, `messages that take up to ${delta} ms`, { timing: { ...timing, delta } }],
  ]
  return all.filter(([isLeftOut]) => isLeftOut).map(([, name, changes]) => ({ kind: 'fault', name, changes }))
}

function largerBudgets({ inputs, timers, network, faults, membership, growing }: Protocol): Variation[] {
  const all: Variation[] = []
  const raise = (what: string, old: unknown, changes: (max: number) => object) => {
    if (typeof old === 'number' && old > 0)
      all.push({ kind: 'bound', name: `${what}: ${old + 1}`, changes: changes(old + 1) })
  }
  for (const [role, list = []] of Object.entries(inputs))
    for (const [i, input] of list.entries())
      raise(`inputs.${role}[${i}].max`, input.max, (max) => ({ inputs: { [role]: list.with(i, { ...input, max }) } }))
  for (const [group, budgets = {}] of Object.entries({ timers, network, faults, membership }))
    for (const [key, budget] of Object.entries(budgets))
      raise(`${group}.${key}.max`, Object(budget).max, (max) => ({ [group]: { [key]: { max } } }))
  raise('growing.apart', growing?.apart, (apart) => ({ growing: { apart } }))
  return all
}

/** Relaxes each constant that `within` compares with. A `within` that has none is dropped. */
function widerWithin({ within }: Protocol): Variation[] {
  if (!within) return []
  const graph = new CodeGraph(within)
  const raised = graph.codeIn(within).flatMap((code) =>
    descendantsOf(code.node).flatMap((node): Variation[] => {
      if (node.type !== 'BinaryExpression' || !/^[<>]=?$/.test(node.operator)) return []
      const limit = [node.right, node.left].find((side) => typeof constantOf(side, code) === 'number')
      if (!limit) return []
      const isFromBelow = node.operator.startsWith('>') === (limit === node.right)
      const isLowerBound = isFromBelow && code === graph.parts.get(within)!.code && demandsOf(code.node).includes(node)
      const value = String(Number(constantOf(limit, code)) + (isLowerBound ? -1 : 1))
      const wider = copyOf(within, graph, { rewrites: new Map<AnyNode, Rewrite>([[limit, () => value]]) })
      const name = [node.left, node.right]
        .map((side) => (side === limit ? value : writtenText(code, side)))
        .join(` ${node.operator} `)
      return [{ kind: 'bound', name, changes: { within: wider } }]
    }),
  )
  return raised.length > 0 ? raised : [{ kind: 'bound', name: 'no `within`', changes: { within: undefined } }]
}

/** The conditions whose truth can only help to make a function true. */
function demandsOf(node: AnyNode): AnyNode[] {
  if ('params' in node) return demandsOf(node.body)
  if (node.type === 'CallExpression')
    return /^(every|some)$/.test(Object(node.callee).property?.name) ? node.arguments.flatMap(demandsOf) : []
  return /^(LogicalExpression|BlockStatement|ReturnStatement)$/.test(node.type)
    ? childrenOf(node).flatMap(demandsOf)
    : [node]
}

function constantOf(node: AnyNode, code: Code): unknown {
  if (node.type === 'Literal') return node.value
  if (node.type === 'Identifier') return code.variables.get(node.name)
  if (node.type !== 'MemberExpression' || node.computed || node.property.type !== 'Identifier') return undefined
  return Object(constantOf(node.object, code))[node.property.name]
}
