/** Chooses the few values of a node that appear beside the diagram. Does not use the DOM. */
import { walked } from '../../../../server/common/report/exploring/exploring.js'
import { actsOn } from '../../../../server/common/report/trace/actions.js'
import { placesOf } from '../../../../server/common/report/trace/changes.js'
import type { NodeId, NodeState, Trace } from '../../../../server/common/report/trace/trace.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import { childRows } from '../../../../server/common/wording/children.js'
import { keyOfPath } from '../../../../server/common/wording/trace/notes/evidence.js'
import { runsOf } from '../../../../server/common/wording/trace/runs.js'
import { codedErrorText, valueText } from '../../../../server/common/wording/values.js'
import type { Reading } from '../reading/reading.js'
import { contextOf, keysOf } from '../reading/states.js'

export interface Field {
  readonly name: string
  readonly text: string
  /** Text before the step; `undefined` if the step has not changed it. */
  readonly was: string | undefined
}

/** Maximum number of context keys shown per node. Halved if there are more than four nodes. */
const maxKeys = 4

/**
 * Context keys by node, after the paths of the deciding values: those that the verdict depends on at any node of its role, so that the nodes can be compared.
 * If none are known, those that change during the trace, and in a walk the others, too.
 */
export function tellingKeys({ trace, states }: Reading): ReadonlyMap<NodeId, readonly string[]> {
  const { nodes, matters, traced, steps, property } = trace
  const known = nodes.filter(({ id }) => states[0].nodes[id])
  const most = known.length > 4 ? maxKeys / 2 : maxKeys
  const readAt = (id: NodeId) => steps.flatMap(({ action, read = [] }) => (actsOn(action) === id ? read : []))
  const ofRoles = new Map(
    [...new Set(known.map(({ role }) => role))].map((role) => {
      const ids = known.filter((node) => node.role === role).map(({ id }) => id)
      const mattering = [...new Set(ids.flatMap((id) => [...(matters?.[id] ?? []), ...readAt(id)]))]
      const paths = [...new Set(ids.flatMap((id) => traced?.[id] ?? []))].slice(0, maxKeys)
      const others = mattering.filter((key) => !paths.some((path) => keyOfPath(path) === key))
      if (mattering.length + paths.length > 0)
        return [role, [...paths, ...others].slice(0, Math.max(most, paths.length))]
      const { changing, constant } = keysOf(states, ids)
      return [role, [...changing, ...(property === walked ? constant : [])].slice(0, most)]
    }),
  )
  return new Map(known.map(({ id, role }) => [id, ofRoles.get(role) ?? []]))
}

/** What each run of a node waits for after a step. Empty unless its runs overlap. */
export function runFieldsOf(trace: Trace, node: NodeId, step: number): Field[] {
  const begun = [trace.initial, ...trace.steps.slice(0, step)].flatMap(({ awaits = [] }) => awaits).reverse()
  return [...(runsOf(trace, node)?.underWay[step] ?? [])].sort().flatMap((run) => {
    const { call } = begun.find((each) => each.node === node && each.run === run) ?? {}
    return call ? { name: `#${run}`, text: l10n.t('awaits {0}', call), was: undefined } : []
  })
}

/**
 * The values of the given context keys, then the node's child actors, including any that this step has just stopped.
 */
export function fieldsOf(now: NodeState, before: NodeState, keys: readonly string[]): Field[] {
  const [is, was] = [now, before].map((node) => {
    const context = contextOf(node)
    const values = keys.flatMap((key) => {
      const value = context[key] ?? placesOf(node.context).get(key)
      const text = codedErrorText(value) ?? valueText(value)
      return value === undefined || (key === 'error' && text === 'undefined') ? [] : [[key, text] as const]
    })
    return new Map([...values, ...childRows(node)])
  })
  return [...new Set([...is.keys(), ...was.keys()])].map((name) => {
    const [text, old] = [is.get(name) ?? '–', was.get(name) ?? '–']
    return { name, text, was: text === old ? undefined : old }
  })
}
