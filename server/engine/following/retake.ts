/**
 * Takes the steps of a trace again, in a model that shares nothing with the search that found it. Machines run only for
 * the actions that the trace names, so a long run costs one local step for each of its own.
 */
import { isDeepStrictEqual } from 'node:util'
import type { RunStep } from '../../../protocols/model/index.js'
import { messagesOf, writtenStep } from '../../common/report/trace/actions.js'
import type { NodeState, Trace, TraceStep } from '../../common/report/trace/trace.js'
import { fromJson } from '../../common/util/json.js'
import { nodeOf } from '../../common/wording/steps.js'
import type { StateSpace } from '../properties/index.js'
import { ActionKind, actionOf, type CodedAction, chosenIn, type Step, vectorsOf } from '../semantics/index.js'
import { narratorOf } from '../traces/index.js'
import { clocksIn } from '../traces/writer.js'
import { fitsAction } from './fits.js'
import { keyOf } from './likeTrace.js'

/** A step between two states of a `StateSpace`. */
export interface Transition {
  readonly from: number
  readonly action: CodedAction
  /** `undefined` if no machine takes part. */
  readonly step: Step | undefined
  readonly to: number
}

export interface TakenRun {
  readonly start: number
  readonly steps: readonly Transition[]
}

/**
 * The runs that look like a trace. There may be several, because a trace does not show which of two equal messages is
 * the older one. Yields `undefined` between two steps.
 */
export function* runsShownBy(space: StateSpace, trace: Trace): Generator<TakenRun | undefined, void> {
  const { nodes } = space.model
  const shownNodes = [nodes.map(({ id }) => trace.initial.nodes[id])]
  for (const step of trace.steps) shownNodes.push(nodes.map(({ id }, at) => step.nodes[id] ?? shownNodes.at(-1)![at]))
  const stepsAt = (from: number, index: number): Transition[] =>
    transitionsFor(space, from, trace, trace.steps[index]).filter(({ step, to }) => {
      const { chosen, clocks, nodes: changed } = trace.steps[index]
      const [was, is] = [from, to].map((state) => vectorsOf(space, state).locals)
      const mayDiffer = (node: number) => was[node] !== is[node] || nodes[node].id in changed
      return (
        isAlike(step?.choices && chosenIn(step), chosen) && looks(space, to, shownNodes[index + 1], clocks, mayDiffer)
      )
    })
  for (const start of space.initial) {
    if (!looks(space, start, shownNodes[0], trace.initial.clocks, () => true)) continue
    for (const steps of pathsFrom(start, trace.steps.length, stepsAt, trace.loop)) yield steps && { start, steps }
  }
}

/**
 * The paths of a given length, depth first. Yields `undefined` between two steps.
 *
 * @param stepsAt the steps that may follow in a state, after `index` others
 * @param mark of the paths that end in one state, only those are distinct that differ after this many steps
 */
export function* pathsFrom(
  start: number,
  length: number,
  stepsAt: (state: number, index: number) => Transition[],
  mark = length,
): Generator<Transition[] | undefined, void> {
  const path: Transition[] = []
  const untried: Transition[][] = []
  const visited = new Set<string>()
  for (let isNew = true; ;) {
    if (isNew && path.length === length) yield [...path]
    if (isNew) untried.push(path.length < length ? stepsAt(path.at(-1)?.to ?? start, path.length) : [])
    const next = untried.at(-1)!.shift()
    if (next) {
      // A `step` property can tell apart two last actions that lead to the same state.
      const key = `${path.length} ${next.to} ${path[mark]?.from} ${path.length + 1 === length && Object.values(next.action)}`
      isNew = !visited.has(key)
      visited.add(key)
      if (isNew) path.push(next)
    } else {
      untried.pop()
      if (!path.pop()) return
      isNew = false
    }
    yield undefined
  }
}

/**
 * The steps out of a state whose actions pass a test.
 *
 * @param node the node that acts; -1 for an action of the network or of time
 */
export function transitionsOf(
  space: StateSpace,
  from: number,
  node: number,
  isWanted: (action: CodedAction, local: number) => boolean,
): Transition[] {
  const { successors } = space
  const { locals } = vectorsOf(space, from)
  const found: Transition[] = []
  const passes = (kind: number, a: number, b: number) => isWanted({ kind, a, b }, locals[a])
  const sink = {
    takesAnyTick: true,
    wants: (kind: number, a: number, b: number) =>
      node >= 0 && (passes(kind, a, b) || (kind === ActionKind.deliver && passes(ActionKind.duplicate, a, b))),
    successor(kind: number, a: number, b: number, step: Step | undefined): boolean {
      if (passes(kind, a, b)) found.push({ from, action: { kind, a, b }, step, to: space.add(from) })
      return true
    },
  }
  space.load(from)
  if (node < 0) successors.expand(sink, ~0)
  else successors.expandNode(node, sink)
  return found
}

function transitionsFor(space: StateSpace, from: number, trace: Trace, shown: TraceStep): Transition[] {
  const { model } = space
  const written = fromJson(writtenStep(shown, messagesOf(trace))) as RunStep
  const id = 'to' in written ? written.to : nodeOf(written)
  const node = model.nodes.findIndex((each) => each.id === id)
  return transitionsOf(space, from, node, (action, local) => fitsAction(written, actionOf(model, action, local), model))
}

function looks(
  space: StateSpace,
  state: number,
  nodes: readonly NodeState[],
  clocks: TraceStep['clocks'],
  isCompared: (node: number) => boolean,
): boolean {
  const { model } = space
  const vectors = vectorsOf(space, state)
  const narrator = narratorOf(model)
  return (
    nodes.every((shown, node) => !isCompared(node) || isAlike(narrator.state(model, vectors.locals[node]), shown)) &&
    (!clocks || isAlike(clocksIn(model, vectors).clocks, clocks))
  )
}

const isAlike = (one: unknown, other: unknown): boolean => isDeepStrictEqual(one, other) || keyOf(one) === keyOf(other)
