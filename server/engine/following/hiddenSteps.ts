/**
 * Decides which hidden steps have to be tried. A hidden step is one that may happen without an entry. Losses and
 * partitions only take possible actions away: whatever is possible after one is also possible before it. So a run that
 * does not need a loss or a partition is followed without it. (Of two states that differ only in messages or cut links,
 * the one with more messages and fewer cut links is enough.)
 */
import type { RunStep, RunStepKind } from '../../../protocols/model/index.js'
import { type Model, slot } from '../semantics/index.js'

export interface HiddenSteps {
  /** Kinds of unlogged steps that the search tries after every log entry. */
  readonly anytime: ReadonlySet<RunStepKind>
  /** True if delivering a message may first drop the messages ahead of it in its queue. */
  readonly losesEarlier: boolean
  /** True if a message that no entry can refer to may be dropped at once, so that it need not be stored. */
  readonly losesSurplus: boolean
}

/** Kinds of steps that no node notices. */
export const unnoticed: readonly RunStepKind[] = ['lose', 'partition', 'heal', 'tick', 'stabilise']

/**
 * @param allowed kinds of steps that may happen without an entry
 * @param entries all entries of the log
 */
export function hiddenStepsOf(
  model: Model,
  allowed: readonly RunStepKind[],
  entries: readonly { readonly step: RunStep }[],
): HiddenSteps {
  const mentions = (word: 'heal' | 'partition') => entries.some(({ step }) => word in step)
  const { initial } = model.environment
  const budget = (of: number) => model.environment.at(initial, of)
  // With a clock, a message that is due stops time, and a cut link lets time pass. So losses and partitions can matter.
  const timed = model.clock !== undefined
  const allUnnoticed = allowed.every((kind) => unnoticed.includes(kind))
  const isQueue = model.mailboxes.discipline === 'fifo'
  // With unbounded loss, a crash or a partition loses nothing that the network could not lose later.
  const faultLoses = model.losses.areAny && budget(slot.loss) >= 0
  const loses = allowed.includes('lose') && (budget(slot.loss) !== 0 || faultLoses || model.queues !== undefined)
  // A byzantine node sends no second copy of a message that is still in flight, so a loss can
  // make its next step possible.
  // A machine may notice that its full queue turns a message away.
  // A message that holds up a fifo link can be lost to a fault only while that lasts.
  const canDelayLoss =
    loses && !timed && !model.queues && model.lies.length === 0 && (!isQueue || (allUnnoticed && !faultLoses))
  const cuts =
    model.partitions.length > 0 && (timed || mentions('heal') || (isQueue && faultLoses && model.losses.byPartition))
  const needed: { readonly [kind in RunStepKind]?: boolean } = {
    lose: loses && !canDelayLoss,
    partition: cuts,
    heal: model.partitions.length > 0 && (cuts || mentions('partition')),
    tick: timed,
    stabilise: timed,
  }
  return {
    anytime: new Set(allowed.filter((kind) => needed[kind] ?? true)),
    losesEarlier: canDelayLoss && isQueue,
    losesSurplus: canDelayLoss && allUnnoticed && budget(slot.loss) < 0,
  }
}
