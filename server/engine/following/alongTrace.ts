/**
 * Takes the steps of a trace in a model, in all ways that look like it. The searches of one check differ in their tick
 * and in how they number messages, ids and calls, so a step is recognised by its effect or, failing that, by its action.
 */
import { ProtocolError } from '../../../protocols/model/index.js'
import type { Trace, TraceMessage, TraceStep } from '../../common/report/trace/trace.js'
import { appendTo } from '../../common/util/collections.js'
import { StateSpace } from '../properties/index.js'
import {
  type CodedAction,
  copyOf,
  isSameState,
  type Model,
  type PrefixRun,
  type SuccessorSink,
  vectorsOf,
} from '../semantics/index.js'
import { Replay } from '../traces/writer.js'
import { keyOf, keyOfStart, narrowStartsToTraces } from './likeTrace.js'
import { PendingGoals } from './pendingGoals.js'

export type GivenRun = Pick<Trace, 'initial' | 'steps'>

/** A run of the model that has come as far as the others. */
interface Branch {
  readonly states: readonly number[]
  readonly actions: readonly CodedAction[]
  readonly replay: Replay
  readonly messages: ReadonlyMap<string, TraceMessage>
}

/** How well a step fits the given one. The same effect counts more than the same action. */
const fit = { action: 1, effect: 2 }

/** Number of steps of a run that the model takes with the same effects; -1 if it has no such initial state. */
export function stepsInCommon(model: Model, run: GivenRun): number {
  narrowStartsToTraces(model, [run])
  const space = new StateSpace(model)
  const goals = new PendingGoals(space)
  let branches = startsByKey(space).get(keyOfStart(run.initial)) ?? []
  if (branches.length === 0) return -1
  const messages = messagesIn(run)
  for (const [index, step] of run.steps.entries()) {
    branches = goals.distinct(best(nextFor(space, branches, step, messages), fit.effect))
    if (branches.length === 0) return index
  }
  return run.steps.length
}

/**
 * The runs of a model that stand for the given ones, one for each state and the goals with which they end.
 *
 * @param tickMs the tick of the given runs, which the model may divide
 * @throws ProtocolError if there is none, or if one leaves `within`
 */
export function runsLike(model: Model, runs: readonly GivenRun[], tickMs: number | undefined): PrefixRun[] {
  narrowStartsToTraces(model, runs)
  const space = new StateSpace(model)
  const goals = new PendingGoals(space)
  const parts = tickMs && model.clock ? Math.round(tickMs / model.clock.tick) : 1
  const starts = startsByKey(space)
  const ends = runs.flatMap((run) => {
    const messages = messagesIn(run)
    let branches = starts.get(keyOfStart(run.initial)) ?? []
    for (const [index, step] of run.steps.entries()) {
      for (let part = step.action.type === 'tick' && !step.action.isJump ? parts : 1; part > 0; part--) {
        const next = nextFor(space, branches, step, messages)
        // Only the last part of a tick ends with the given clocks.
        const scored = part > 1 ? next.map((each) => ({ ...each, score: Math.sign(each.score) })) : next
        branches = goals.distinct(best(scored, fit.action))
        assertInside(space, branches, `Step ${index + 1} of \`from\``, step)
      }
    }
    return branches
  })
  return goals.distinct(ends).map((branch) => prefixRunOf(space, branch, goals))
}

function assertInside(space: StateSpace, branches: readonly Branch[], name: string, { text }: TraceStep): void {
  const { protocol } = space.model
  if (branches.length === 0) throw new ProtocolError(`${name} cannot happen in "${protocol.name}": ${text}.`)
  for (const { states } of branches) {
    const { configuration, locals, network } = vectorsOf(space, states.at(-1)!)
    if (!space.judge.inside(configuration, locals, network))
      throw new ProtocolError(`${name} leaves the bound of "${protocol.name}": ${text}. Make \`within\` larger.`)
  }
}

function prefixRunOf(space: StateSpace, { states, actions }: Branch, goals: PendingGoals): PrefixRun {
  const { successors } = space
  const pairs = states.map((state) => {
    space.load(state)
    return copyOf(successors)
  })
  const { start } = successors.initialiseAt(() => isSameState(successors, pairs[0]))
  return { start, actions, states: pairs, awaits: (property, instance) => goals.awaits(states, property, instance) }
}

interface Scored {
  readonly branch: Branch
  readonly score: number
}

function best(all: readonly Scored[], minScore: number): Branch[] {
  const top = all.reduce((max, { score }) => Math.max(max, score), minScore)
  return all.flatMap(({ branch, score }) => (score === top ? branch : []))
}

const withMessages = (known: Branch['messages'], sent: readonly TraceMessage[]): Branch['messages'] =>
  sent.length === 0 ? known : new Map([...known, ...sent.map((message) => [message.id, message] as const)])

const messagesIn = ({ initial, steps }: GivenRun): Branch['messages'] =>
  new Map([initial, ...steps].flatMap(({ sent }) => sent.map((message) => [message.id, message])))

/** By `keyOfStart`. Only ids can differ between the searches of a check, and none has come again at the start. */
function startsByKey(space: StateSpace): Map<string, Branch[]> {
  const starts = new Map<string, Branch[]>()
  for (const state of space.initial) {
    const replay = new Replay(space, '')
    const own = replay.initial(state)
    const branch = { states: [state], actions: [], replay, messages: withMessages(new Map(), own.sent) }
    appendTo(starts, keyOfStart(own), branch)
  }
  return starts
}

function nextFor(
  space: StateSpace,
  branches: readonly Branch[],
  wanted: TraceStep,
  given: Branch['messages'],
): Scored[] {
  const [action, effect] = [actionKey(wanted), effectKey(wanted, given)]
  return branches.flatMap(({ states, actions, replay: earlier, messages }) => {
    const from = states.at(-1)!
    return candidatesFor(space, from, wanted, given).map(({ coded, to }) => {
      const replay = new Replay(space, '', earlier)
      const step = replay.step(from, coded)
      const score =
        (actionKey(step) === action ? fit.action : 0) + (effectKey(step, messages) === effect ? fit.effect : 0)
      const known = withMessages(messages, step.sent)
      return { branch: { states: [...states, to], actions: [...actions, coded], replay, messages: known }, score }
    })
  })
}

/** Expands only the node that acts, if there is one, so that few steps are computed that no checked run takes. */
export function candidatesFor(
  space: StateSpace,
  state: number,
  { action }: TraceStep,
  given: Branch['messages'],
): { coded: CodedAction; to: number }[] {
  const { successors, model } = space
  const id = 'message' in action ? given.get(action.message)?.to : 'to' in action ? action.to : Object(action).node
  const node = model.nodes.findIndex((each) => each.id === id)
  const found: { coded: CodedAction; to: number }[] = []
  const sink: SuccessorSink = {
    takesAnyTick: true,
    successor: (kind, a, b) => found.push({ coded: { kind, a, b }, to: space.add(state) }) > 0,
  }
  space.load(state)
  if (node < 0) successors.expand(sink)
  else successors.expandNode(node, sink)
  return found
}

const actionKey = ({ action, chosen }: TraceStep): string =>
  keyOf(action.type === 'tick' ? kindOfTick(action) : action, chosen)

const kindOfTick = ({ isJump }: { readonly isJump?: true }): string => (isJump ? 'jump' : 'tick')

function effectKey({ action, nodes, sent, clocks, chosen }: TraceStep, messages: Branch['messages']): string {
  if (action.type === 'tick') return keyOf(kindOfTick(action), clocks)
  const contentOf = (message: TraceMessage | undefined) => [message?.from, message?.to, message?.event]
  const own = 'message' in action ? { ...action, message: contentOf(messages.get(action.message)) } : action
  return keyOf(own, nodes, sent.map(contentOf), clocks, chosen)
}
