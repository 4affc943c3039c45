/** Lists the mutants of a protocol, in the same order in every thread. */

import type { Protocol } from '../../../../protocols/model/index.js'
import { countIn } from '../../../common/util/collections.js'
import { kindOf } from '../../../engine/code/nodeKind.js'
import { exportOf, isMachine } from '../../../engine/code/objects.js'
import { positionIn } from '../../../engine/code/scripts.js'
import {
  type AnyNode,
  type CallExpression,
  childrenOf,
  descendantsOf,
  stringOf,
  textOf,
} from '../../../engine/code/syntax.js'
import { placeOf } from '../../../engine/traces/index.js'
import { quoted } from '../code/copy.js'
import type { Code, CodeGraph } from '../code/graph.js'
import { placeAt } from '../code/graph.js'
import { Literals } from '../code/literals.js'
import { comparisonsIn } from './comparisons.js'
import type { CallMutant, IsolationMutant, Mutant } from './mutant.js'
import { referenceOf, sitesOf } from './sites.js'

/** A survivor of an earlier kind is more likely to point to a gap in the check. */
const kinds: readonly Mutant['kind'][] = ['guard', 'sync', 'durable', 'isolation', 'call', 'comparison', 'action']

/** Another machine may have another guard or action under the same keys. */
function mayStandFor(text: string, written: unknown, graph: CodeGraph): boolean {
  const name = referenceOf(written)
  if (name !== undefined) return text.includes(name)
  if (!text.includes('=>')) return !/^['"]/.test(text)
  return graph.codeIn(written).some(({ text: own, node }) => text.includes(own.slice(node.start, node.end)))
}

/** @param graph of the machines by role */
export function mutantsOf(protocol: Protocol, graph: CodeGraph): Mutant[] {
  const all: Mutant[] = isolationMutantsOf(protocol, graph)
  const literals = new Literals()
  const positionsIn = (value: unknown) => graph.codeIn(value).map(({ position }) => position!)
  const declared = () => placeOf(protocol.declaredAt)
  const siteOf = new Map<Code, string>()
  for (const [machine, part] of graph.parts) {
    if (!isMachine(machine) || kindOf(machine).isGenerated) continue
    const [role, ...below] = part.path
    const actor = below.findLast((key) => !/^(src|invoke|\d+)$/.test(key))?.replace('$', '')
    const { effects = {} } = protocol.nodes[role]
    const hasMeaning = (name: string) => Boolean(effects[`${actor}.${name}`] ?? effects[name])
    const near = positionsIn(machine)
    for (const { where, what, written, implementation, transition, ...site } of sitesOf(machine, hasMeaning)) {
      for (const code of graph.codeIn(written)) if (!siteOf.has(code)) siteOf.set(code, where)
      const path = site.path.filter((key) => key !== 'guards')
      const literal = () => literals.find(near, path, (text) => mayStandFor(text, written, graph))
      const place = () => {
        const [own] = positionsIn(implementation)
        return literal()?.place ?? (own ? placeAt(own) : declared())
      }
      const quote = () => {
        const own = graph.parts.get(implementation as object)?.code
        if (own?.position) return quoted(own.text.slice(own.node.start, own.node.end))
        const reference = referenceOf(written)
        const found =
          reference === undefined
            ? literal()
            : literals.find(near, [site.kind === 'guard' ? 'guards' : 'actions', reference], (text) =>
                mayStandFor(text, implementation, graph),
              )
        return found && quoted(found.text)
      }
      const name = `${role}${actor ? `.${actor}` : ''}: ${where} without ${what}`
      all.push({
        ...site,
        name,
        role,
        machine,
        place,
        quote,
        ...(transition && { transition: { ...transition, ...(actor && { actor }) } }),
      })
    }
  }
  for (const [value, { code, path }] of graph.parts) {
    // A service that only a handler's declaration leads to has been replaced in the protocol.
    if (!code?.position || path.includes('withFaults')) continue
    const { name } = value as { name: string }
    if (kindOf(protocol.nodes[path[0]].machine).isGenerated) {
      const owner = name || 'handler'
      all.push(...awaitedCallsIn(code, path[0], owner), ...comparisonsIn(code, path, owner))
      continue
    }
    const isHelper = path.at(-1)!.startsWith('$')
    const named = path.findLast((key, i) => /^(guards|actions|delays)$/.test(path[i - 1]) && !/^\d+$/.test(key))
    all.push(...comparisonsIn(code, path, (isHelper && name) || siteOf.get(code) || named || path.at(-1)!))
  }
  for (const [role, { machine, durable = [] }] of Object.entries(protocol.nodes)) {
    // The author has not chosen what a service or a handler keeps by default.
    if (String(durable) === String(kindOf(machine).source?.durable)) continue
    for (const key of durable) {
      const place = () =>
        literals.find(positionsIn(machine), [role, 'durable'], (text) => text.includes(key))?.place ?? declared()
      all.push({ kind: 'durable', name: `${role}: ${key} is not durable`, role, key, place })
    }
  }
  const counts = new Map<string, number>()
  return kinds
    .flatMap((kind) => all.filter((each) => each.kind === kind))
    .map((mutant) => {
      const count = countIn(counts, mutant.name)
      return count === 1 ? mutant : { ...mutant, name: `${mutant.name} #${count}` }
    })
}

/** Names of mutants are stored in `expect`. In those of 0.2.0, the bundler had numbered the guard `stateIn`. */
export const currentName = (expected: string, mutants: readonly Mutant[]): string =>
  mutants.some(({ name }) => name === expected) ? expected : expected.replace(/\bstateIn\d+\b/g, 'stateIn')

/** The calls in an awaited expression: the expression itself, or the members of its `Promise.all`. */
function callsOf(node: AnyNode): CallExpression[] {
  if (node.type !== 'CallExpression') return []
  const [list] = node.arguments
  const isJoin = /^Promise\.all(Settled)?$/.test(textOf(node.callee)) && list?.type === 'ArrayExpression'
  return isJoin ? childrenOf(list).flatMap(callsOf) : [node]
}

/** Only a call whose result is unused is left out. Without any other, the code would merely throw a `TypeError`. */
function awaitedCallsIn(code: Code, role: string, owner: string): CallMutant[] {
  return descendantsOf(code.node).flatMap((statement) => {
    if (statement.type !== 'ExpressionStatement' || statement.expression.type !== 'AwaitExpression') return []
    return callsOf(statement.expression.argument).map((node) => ({
      kind: 'call',
      name: `${role}: ${owner} without ${textOf(node)}`,
      role,
      node,
      place: () => placeAt(positionIn(code.value, node)),
      quote: () => quoted(`await ${code.text.slice(node.start, node.end)}`),
    }))
  })
}

const weakerLevels = [
  ['serializable', 'repeatable read'],
  ['repeatable read', 'read committed'],
] as const

/** For each row store, a mutant for each isolation level that the author's code names. */
function isolationMutantsOf({ nodes }: Protocol, graph: CodeGraph): IsolationMutant[] {
  return Object.entries(nodes).flatMap(([role, { machine }]) => {
    const weaken = kindOf(machine).source?.weaken
    if (!weaken) return []
    const kinds = Object.values(nodes).map((each) => kindOf(each.machine))
    const codes = kinds.flatMap(({ isReplayed, source }) => (isReplayed ? graph.codeIn(source) : []))
    return weakerLevels.flatMap(([level, weaker]) => {
      const [written] = codes.flatMap(({ value, node: root }) =>
        descendantsOf(root).flatMap((node) => (stringOf(node) === level ? positionIn(value, node) : [])),
      )
      const position = written ?? codes.find((code) => constantsOf(code, graph).has(level))?.position
      if (!position) return []
      const place = () => placeAt(position)
      return { kind: 'isolation', name: `${role}: ${weaker} for ${level}`, role, place, makeStore: () => weaken(level) }
    })
  })
}

/** The values of a function's outside variables, and the data inside them. */
function constantsOf({ variables }: Code, { parts }: CodeGraph): Set<unknown> {
  const values = new Set(variables.values())
  for (const value of values) {
    const part = parts.get(value as object)
    if (part?.members) for (const member of part.members) values.add(exportOf(value as never, member))
    else if (part) for (const field of Object.values(Object.getOwnPropertyDescriptors(value))) values.add(field.value)
  }
  return values
}
