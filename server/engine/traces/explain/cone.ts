/**
 * Causal cone of a trace: the steps that lead to its violation or goal, closed under happens-before. The cone starts
 * from the values that the property reads, and omits a node's last steps if they changed none of those values. So the
 * cone is itself a run with the same outcome. A deadlock or a loop depends on everything that nodes can do, so there
 * `ownRun.ts` finds the unnecessary steps by trial.
 */

import { actionTraits } from '../../../common/wire/actionKinds.js'
import { toJson } from '../../../common/wire/text/json.js'
import type { Trace, TraceCone, TraceStep } from '../../../common/wire/trace/trace.js'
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
import { actingNode, directlyBefore } from './happensBefore.js'
import { decidedIn } from './instance.js'
import { neededSteps } from './ownRun.js'
import type { Replayed } from './replayed.js'

/** The causal cone of a trace (the steps that lead to its outcome), with the indices of those steps. */
export interface Cone extends TraceCone {
  readonly inside: ReadonlySet<number>
}

export function coneOf(trace: Trace, replayed: Replayed): Cone {
  const { model } = replayed
  const property = decidedIn(replayed)
  const steps = new Closure(trace, model.mailboxes.discipline === 'fifo')
  const nodes = seed(steps, trace, property!, replayed) ?? steps.addAll()
  return { inside: steps.inside, nodes, messages: steps.messages() }
}

/**
 * Adds the steps from which the causal cone is grown.
 * @returns ids of the nodes that the cone starts from; `undefined` if every step matters
 */
function seed(
  steps: Closure,
  trace: Trace,
  property: KnownProperty,
  replayed: Replayed,
): readonly string[] | undefined {
  // Whether a shorter run ends in a trap cannot be seen from that run.
  if (property.demand === 'possible') return undefined
  if (trace.loop !== undefined) return seedTried(steps, trace, replayed)
  switch (property.decidedBy) {
    case 'state':
    case 'step':
      return seedRead(steps, trace, property, replayed)
    case 'observations':
      return addObservedSteps(steps, trace, replayed)
    case 'deadlock':
    case 'path':
      return seedTried(steps, trace, replayed)
  }
}

type Reading = Extract<KnownProperty, { decidedBy: 'state' | 'step' }>

/**
 * Adds the steps that give each node the values that the property reads. Later steps that change none
 * of these values stay outside.
 */
function seedRead(steps: Closure, trace: Trace, property: Reading, replayed: Replayed): readonly string[] | undefined {
  const { model, states } = replayed
  const views = new Views(model)
  const read = runOnProxies(() => readAtEnd(property, views, replayed))
  if (!read) return undefined
  const last = trace.steps.length - 1
  const ids = new Set(read.keys())
  if (property.decidedBy === 'step' && last >= 0) {
    steps.add(last)
    const actor = actingNode(trace.steps[last])
    if (actor !== undefined) {
      ids.add(actor)
      // The last step of the trace is in the cone, and so are all earlier steps of its node.
      read.delete(actor)
    }
  }
  const isBehind = ([id, readings]: [string, Readings]) => {
    const node = model.nodes.findIndex((other) => other.id === id)
    const view = views.node(states[steps.lastOf(id) + 1].locals[node])
    return [...readings.values()].some(({ fact, text }) => textOf(fact, view) !== text)
  }
  for (;;) {
    const behind = [...read].find(isBehind)
    if (!behind) break
    steps.addNextOf(behind[0])
  }
  return model.nodes.flatMap(({ id }) => (ids.has(id) ? [id] : []))
}

/** The facts that were read of one node, by their ids, with the first value of each. */
type Readings = Map<string, { readonly fact: NodeFact; readonly text: string }>

const textOf = (fact: NodeFact, node: InnerNodeView): string => JSON.stringify(toJson(fact.dataIn(node)))

/**
 * Records what the property reads of each node at the end of the trace.
 * @returns `undefined` if it reads the network, or if recording changes its result
 */
function readAtEnd(property: Reading, views: Views, { states, actions }: Replayed): Map<string, Readings> | undefined {
  const read = new Map<string, Readings>()
  let readsNetwork = false
  const watch = (node: InnerNodeView) => {
    const note = (fact: NodeFact) => {
      const readings: Readings = read.get(node.id) ?? new Map()
      // A spread of the node also reports each field, which is more exact.
      if (fact === wholeNode || readings.has(fact.id)) return
      read.set(node.id, readings.set(fact.id, { fact, text: textOf(fact, node) }))
    }
    return watchNode(() => node, note)
  }
  const view = (state: number) => {
    const { locals, network } = states[state]
    return watchObject(withNodes(views.of(locals, network), watch), (key) => {
      readsNetwork ||= key === 'messages' || key === 'stabilised'
    }) as never
  }
  const last = states.length - 1
  if (!property.judges) {
    property.map(view(last))
    if (last > 0) property.map(view(last - 1))
    return readsNetwork ? undefined : read
  }
  const value =
    property.judges === 'steps'
      ? property.predicate(view(last - 1), view(last), actions[last - 1])
      : property.predicate(view(last))
  return Boolean(value) === property.decisive && !readsNetwork ? read : undefined
}

/** Adds the steps that a fair loop or a deadlock needs, found by trial replays. All nodes then count as involved. */
function seedTried(steps: Closure, trace: Trace, replayed: Replayed): readonly string[] | undefined {
  // Time passes for all nodes at once, so what is due at the end depends on every step.
  if (replayed.model.clock) return undefined
  for (const step of neededSteps(trace, steps.before, replayed)) steps.add(step)
  return trace.nodes.map(({ id }) => id)
}

/** Adds the steps that changed the state of the property's observer. */
function addObservedSteps(steps: Closure, trace: Trace, { model, states, property }: Replayed): readonly string[] {
  const stateOf = (state: number) => model.observers.of(property, states[state].locals)?.state
  const ids = new Set<string>()
  trace.steps.forEach((step, index) => {
    if (stateOf(index) === stateOf(index + 1)) return
    steps.add(index)
    const actor = actingNode(step)
    if (actor !== undefined) ids.add(actor)
  })
  return model.nodes.flatMap(({ id }) => (ids.has(id) ? [id] : []))
}

/** A set of steps that contains, with each step, all steps that happened before it. */
class Closure {
  readonly inside = new Set<number>()
  /** For each step, the indices of its direct predecessors in the happens-before order. */
  readonly before: readonly (readonly number[])[]

  constructor(
    readonly trace: Trace,
    inOrder: boolean,
  ) {
    this.before = directlyBefore(trace, inOrder)
  }

  add(step: number): void {
    const open = [step]
    for (let next = open.pop(); next !== undefined; next = open.pop()) {
      if (this.inside.has(next)) continue
      this.inside.add(next)
      open.push(...this.before[next])
    }
  }

  /** Adds every step of the trace. @returns the ids of all nodes */
  addAll(): readonly string[] {
    for (const step of this.trace.steps.keys()) this.inside.add(step)
    return this.trace.nodes.map(({ id }) => id)
  }

  /** Index of the last step in the set that may have changed the node; -1 if there is none. */
  lastOf(node: string): number {
    return this.trace.steps.findLastIndex((step, index) => this.inside.has(index) && concerns(step, node))
  }

  /** Adds the next step that may change the node, after the node's last step in the set. */
  addNextOf(node: string): void {
    const last = this.lastOf(node)
    this.add(this.trace.steps.findIndex((step, index) => index > last && concerns(step, node)))
  }

  /** Ids of the messages that the steps in the set deliver. */
  messages(): readonly string[] {
    const delivered = this.trace.steps.flatMap(({ action }, index) =>
      this.inside.has(index) && (action.type === 'deliver' || action.type === 'duplicate') ? [action.message] : [],
    )
    return [...new Set(delivered)]
  }
}

const concerns = (step: TraceStep, node: string): boolean =>
  actingNode(step) === node || actionTraits(step.action.type).subject === 'time'
