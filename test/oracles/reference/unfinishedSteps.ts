/**
 * A crash between two syncs. A step ends in stages if its syncs may leave what no crash before or after it leaves, or
 * follow a message. Each stage completes some writes, and then releases what the step has sent and emitted behind them.
 */
import type { EventObject } from 'xstate'
import type { NodeId } from '../../../protocols/model/index.js'
import { areSame, type Durable, type Storage, writes } from './storage.js'

/** A `sync()`, with the numbers of the step's messages and observations before it. */
export interface Save {
  readonly durable: Durable
  readonly sent: number
  readonly observed: number
}

interface Outputs {
  readonly sent: readonly { readonly to: NodeId; readonly event: EventObject }[]
  readonly observed: readonly EventObject[]
}

export interface Stage extends Outputs {
  readonly name: string
  /** What a crash may leave once this stage is complete. */
  readonly left: readonly Durable[]
}

/**
 * The part of a step that happens at once, and the stages after it; `undefined` if the step stays whole.
 *
 * @param before the durable keys before the step
 * @param old what a crash may leave before the step
 * @param last what a crash may leave after the step
 */
export function inStages(
  { splitsSteps, torn }: Storage,
  { sent, observed }: Outputs,
  saves: readonly Save[],
  [before, old, last]: readonly [Durable, readonly Durable[], readonly Durable[]],
): (Omit<Stage, 'name'> & { readonly stages: readonly Stage[] }) | undefined {
  const without = (some: readonly Durable[], others: readonly Durable[]) =>
    some.filter((one, at) => ![...others, ...some.slice(0, at)].some((other) => areSame(one, other)))
  const during = saves.map((save, at) => {
    const previous = saves[at - 1]?.durable
    const all = [...(previous ? [previous] : old), ...writes(previous ?? before, save.durable, torn)]
    // Until something has left the node, a crash that leaves an old version is a crash before the step.
    return without(all, save.sent + save.observed > 0 ? [] : old)
  })
  const leftFrom = (at: number) => without([...last, ...during.slice(at).flat()], [])
  const narrowing = [...saves.keys()].filter((at) => leftFrom(at).length > leftFrom(at + 1).length)
  const hasNewVersion = without(during.flat(), [...old, ...last]).length > 0
  if (!splitsSteps || !(hasNewVersion || narrowing.some((at) => saves[at]!.sent > 0))) return undefined

  const isTogether = (one: Save, other?: Save) => one.sent === other?.sent && one.observed === other.observed
  const ends = narrowing.filter((at, place) => !isTogether(saves[at]!, saves[narrowing[place + 1]!]))
  const parts = [-1, ...ends].map((at, place) => {
    const [from, to] = [saves[at], saves[ends[place]!]]
    // A whole step emits everything before its first message leaves.
    const seenAt = (save?: Save) => (save?.sent === 0 ? save.observed : observed.length)
    return {
      name: `write ${place} of ${ends.length}`,
      left: leftFrom(at + 1),
      sent: sent.slice(from?.sent, to?.sent),
      observed: observed.slice(from ? seenAt(from) : 0, seenAt(to)),
    }
  })
  return { ...parts[0]!, stages: parts.slice(1) }
}
