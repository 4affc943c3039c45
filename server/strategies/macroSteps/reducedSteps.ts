/** The successors of a state in macro steps, as the core computes them; see core/assembly/macroSteps.ts. */
import { copyInto, copyOf, Successors, type VectorPair } from '../../engine/semantics/index.js'
import { deadMessageQueryOf } from './deadMessages.js'
import type { MacroStep, SmallStep } from './lazySteps.js'
import type { RoundAssumptions } from './localKnowledge.js'

/** A node may take eager steps forever, so at most this many follow a macro step. The core has the same limit. */
const maxForcedMoves = 32

export interface ReducedSuccessor extends VectorPair {
  readonly steps: readonly SmallStep[]
}

export function reducedSuccessors(assumed: RoundAssumptions, state: VectorPair): ReducedSuccessor[] {
  const { model } = assumed.lazy.moves
  const conditions = new Successors(model)
  copyInto(conditions, state)
  return model.nodes
    .flatMap((_, node) => macroStepsIn(assumed, state, node))
    .filter(({ last: { move } }) => move.gate === 0 || conditions.meetsCondition(move.gate - 1))
    .map((macro) => {
      const next = { ...copyOf(state), steps: [] as SmallStep[] }
      for (let at: MacroStep | undefined = macro; at; at = at.before) next.steps.unshift(at.last)
      applyStep(assumed, next, macro.last)
      const { observations } = macro.last.move
      if (observations !== 0) model.observers.move(next.configuration, observations)
      for (let moves = 0; moves < maxForcedMoves && applyForcedMove(assumed, state, next); moves++);
      return next
    })
}

/** @param onAnswer called for each dead-message query on which the result depends */
export function macroStepsIn(
  { lazy, dead }: RoundAssumptions,
  state: VectorPair,
  node: number,
  onAnswer?: (query: number, isDead: boolean) => void,
): MacroStep[] {
  const { envelopes } = lazy.moves.model
  return lazy.macroStepsFrom(lazy.sliceIn(state, node), (query) => {
    const isDead = dead.isDead(state.configuration[envelopes.all[query >> 1].to], query)
    onAnswer?.(query, isDead)
    return isDead
  })
}

/** Applies a step to a state in place, except to its observers. */
export function applyStep(
  { dead }: RoundAssumptions,
  { configuration, network }: VectorPair,
  { move, to }: SmallStep,
): void {
  const { envelopes, mailboxes } = dead.moves.model
  const { config, mailbox } = to
  configuration[config.node] = config.local
  configuration[network.length] = config.environment
  network[config.node] = mailbox
  for (const envelope of move.sent) {
    const receiver = envelopes.all[envelope].to
    if (!dead.isDead(configuration[receiver], deadMessageQueryOf(envelope, config)))
      network[receiver] = mailboxes.with(network[receiver], envelope)
  }
}

/** Drops the dead messages of a node that changed, or takes its eager step. @returns `false` if no node has either */
function applyForcedMove(
  assumed: RoundAssumptions,
  before: VectorPair,
  state: VectorPair & { steps: SmallStep[] },
): boolean {
  const { lazy, dead, eager } = assumed
  const { configuration, network } = state
  const isSame = (at: number) => configuration[at] === before.configuration[at]
  for (let node = 0; node < network.length; node++) {
    if (isSame(network.length) && isSame(node) && network[node] === before.network[node]) continue
    const slice = lazy.sliceIn(state, node)
    if (isSame(network.length) && !eager.isPossibleIn(slice.config)) continue
    network[node] = dead.withoutDeadMessages(slice.config, slice.mailbox)
    if (network[node] !== slice.mailbox) return true
    const step = eagerStepIn(assumed, state, node)
    if (!step) continue
    state.steps.push(step)
    applyStep(assumed, state, step)
    return true
  }
  return false
}

function eagerStepIn({ lazy, eager }: RoundAssumptions, state: VectorPair, node: number): SmallStep | undefined {
  const step = eager.stepFrom(lazy.sliceIn(state, node))
  const mayAnswer = (mailbox: number, other: number) =>
    other !== node && eager.mayBeAnswered(state.configuration[node], mailbox)
  return step && !state.network.some(mayAnswer) ? step : undefined
}

export function hasDeadMessage({ lazy, dead }: RoundAssumptions, state: VectorPair, node: number): boolean {
  const { config, mailbox } = lazy.sliceIn(state, node)
  return dead.withoutDeadMessages(config, mailbox) !== mailbox
}

export const hasForcedMove = (assumed: RoundAssumptions, state: VectorPair, node: number): boolean =>
  hasDeadMessage(assumed, state, node) || eagerStepIn(assumed, state, node) !== undefined
