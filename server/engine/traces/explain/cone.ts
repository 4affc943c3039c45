/**
 * Causal cone of a trace: the steps that remain if all needless ones are left out. Only a replay (`ownRun.ts`) shows
 * that steps are needless. This file says which are kept in any case: the faults, and whatever the reason may name.
 */

import { actsOn } from '../../../common/report/trace/actions.js'
import { isAlwaysShown } from '../../../common/report/trace/shownSteps.js'
import type { NodeId, Trace, TraceCone } from '../../../common/report/trace/trace.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { toJson } from '../../../common/util/json.js'
import { runOnProxies } from '../../confinement/index.js'
import type { KnownProperty } from '../../properties/index.js'
import {
  type InnerNodeView,
  type NodeFact,
  Views,
  watchNode,
  watchObject,
  wholeNode,
  withNodes,
} from '../../semantics/index.js'
import { neededSteps } from './ownRun.js'
import { decidedIn, type Replayed } from './replayed.js'

/** The causal cone of a trace (the steps that lead to its outcome), with the indices of those steps. */
export interface Cone extends TraceCone {
  readonly inside: ReadonlySet<number>
}

export function* coneOf(trace: Trace, replayed: Replayed): Generator<undefined, Cone> {
  const { steps, loop = steps.length - 1 } = trace
  const property = decidedIn(replayed)!
  // Such a verdict depends on everything that nodes can and cannot do.
  const isOfAllNodes = trace.loop !== undefined || property.decidedBy === 'deadlock' || property.decidedBy === 'path'
  const judged = property.decidedBy === 'observations' ? observed(trace, replayed) : read(trace, property, replayed)
  const arrived = new Set(steps.flatMap(({ action }) => ('message' in action ? action.message : [])))
  const isNamed = (step: number) =>
    !judged ||
    judged.steps.includes(step) ||
    step >= loop ||
    (isOfAllNodes && steps[step].sent.some(({ id }) => !arrived.has(id)))
  const kept = [...steps.keys()].filter((step) => isAlwaysShown(steps[step]) || isNamed(step))
  const inside = yield* neededSteps(trace, kept, replayed)
  const delivered = steps.flatMap(({ action }, step) => (inside.has(step) && 'handled' in action ? action.message : []))
  const nodes = trace.nodes.flatMap(({ id }) => (isOfAllNodes || !judged || judged.nodes.includes(id) ? id : []))
  return { inside, nodes, messages: [...new Set(delivered)] }
}

/** The nodes that a property looks at, and the indices of the steps that produce what it sees. */
interface Judged {
  readonly nodes: readonly (NodeId | undefined)[]
  readonly steps: readonly number[]
}

/** The steps that change the property's observer. `undefined` if it merely waits at the end of a finite run. */
function observed(trace: Trace, { model, states, property }: Replayed): Judged | undefined {
  const all = states.map(({ locals }) => model.observers.of(property, locals)!)
  const { observer, state } = all.at(-1)!
  if (trace.loop === undefined && !observer.violation(state)) return undefined
  const steps = [...trace.steps.keys()].filter((step) => all[step].state !== all[step + 1].state)
  return { steps, nodes: steps.map((step) => actsOn(trace.steps[step].action)) }
}

/** Of each node, the last step that changes what the property reads. `undefined` if that may be anything. */
function read({ steps, loop }: Trace, property: KnownProperty, replayed: Replayed): Judged | undefined {
  const { model, states } = replayed
  if (property.decidedBy === 'path' && loop === undefined) return undefined
  const views = new Views(model)
  const factsByNode = unlessThrown(() => runOnProxies(() => factsRead(property, views, replayed)))
  if (!factsByNode) return undefined
  const lastChanges = [...factsByNode].map(([id, facts]) => {
    const node = model.nodes.findIndex((other) => other.id === id)
    const textIn = (state: number) => {
      const view = views.node(states[state].locals[node])
      // A reason says which state a node is in, not only which it is not in.
      const dataOf = (fact: NodeFact) =>
        fact.kind === 'matches' || fact.kind === 'hasTag' ? view.value : fact.dataIn(view)
      return JSON.stringify(toJson([...facts.values()].map(dataOf)))
    }
    const end = textIn(steps.length)
    return steps.findLastIndex((_, step) => textIn(step) !== end)
  })
  const actors = property.decidedBy === 'step' ? steps.slice(-1).map(({ action }) => actsOn(action)) : []
  return { nodes: [...factsByNode.keys(), ...actors], steps: lastChanges }
}

/** What the property reads of each node, by the ids of the facts. `undefined` if it depends on more than nodes. */
function factsRead(
  property: KnownProperty,
  views: Views,
  { states, actions }: Replayed,
): Map<NodeId, Map<string, NodeFact>> | undefined {
  const facts = new Map<NodeId, Map<string, NodeFact>>()
  let readsNetwork = false
  const watch = (node: InnerNodeView) => {
    const note = (fact: NodeFact) => {
      // A spread of the node also reports each field, which is more exact.
      if (fact !== wholeNode) facts.set(node.id, (facts.get(node.id) ?? new Map()).set(fact.id, fact))
    }
    return watchNode(() => node, note)
  }
  const first = property.decidedBy === 'path' ? 0 : property.decidedBy === 'step' ? -2 : -1
  const judged = states.slice(first).map(({ locals, network }) =>
    watchObject(withNodes(views.of(locals, network), watch), (key) => {
      readsNetwork ||= key === 'messages' || key === 'stabilised'
    }),
  ) as never[]
  if (property.judges === 'steps') property.predicate(judged[0], judged[1], actions.at(-1)!)
  for (const state of judged) {
    if (property.judges === 'states') property.predicate(state)
    if (property.kind === 'leadsTo') property.antecedent(state)
    if (property.kind === 'settles') property.value(state)
    if (property.kind === 'refines') property.map(state)
  }
  return readsNetwork || facts.size === 0 ? undefined : facts
}
