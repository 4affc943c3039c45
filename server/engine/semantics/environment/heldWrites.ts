/**
 * What a crash in the middle of a step may leave of the durable keys. A step saves them at each `sync()` or, with
 * automatic storage, after each macrostep. Until a save is complete, a crash may leave an earlier version too.
 *
 * A crash before the first save, when nothing has left the node either, is a crash before the step.
 */
import type { EventObject } from 'xstate'
import type { Canonical } from '../../confinement/values/canonical.js'
import { partsOf } from '../../confinement/values/identity/parts.js'
import type { CanonicalValues } from '../../confinement/values/values.js'
import type { LocalStep } from '../machine/localStep.js'
import { canonicalSurvivor } from './durableAliases.js'
import { inOrder, type SavePoint, type Storage, type Survivor } from './storage.js'

/** A save that has to complete in the middle of a step. */
export interface HeldWrite<S extends Survivor = Survivor> extends Pick<SavePoint, 'sent' | 'observed'> {
  /** What a crash may leave afterwards; `undefined` for the durable keys of the context. */
  readonly survivors: readonly S[] | undefined
}

/** What a crash may leave at the beginning of a step, and the saves that narrow it down. */
export interface Writes<S extends Survivor = Canonical> {
  readonly survivors: readonly S[] | undefined
  readonly held: readonly HeldWrite<S>[]
}

export const noWrites: Writes<never> = { survivors: undefined, held: [] }

/** May a crash take back an automatic save of this step? Not if it is the only one, and comes before all messages. */
export const mayTakeBack = ({ savePoints }: LocalStep): boolean =>
  savePoints?.some(({ sent }, index) => index > 0 || sent > 0) ?? false

/**
 * @param rules `isAutomatic`: each macrostep ends as if with a `sync()`. `onlyAtSyncs`: writes are held back only if a
 *   crash among them may leave a version that no crash before or after the step leaves, or if a message precedes them.
 * @param before the context before the step, and what a crash would have left then
 * @param end the context after the step
 */
export function writesOf<S extends Survivor>(
  storage: Storage<S>,
  { isAutomatic, onlyAtSyncs }: { readonly isAutomatic: boolean; readonly onlyAtSyncs: boolean },
  before: { readonly context: object; readonly survivors: readonly S[] | undefined },
  { savePoints, synced }: Pick<LocalStep, 'savePoints' | 'synced'>,
  end: object,
): Writes<S> {
  const old = before.survivors ?? [storage.of(before.context)]
  const whole = isAutomatic ? undefined : storage.after(old, before.context, synced, end)
  const followsMessage = ({ sent }: Pick<SavePoint, 'sent'>) => sent > 0
  if (!savePoints || (onlyAtSyncs && savePoints.length < (storage.torn ? 1 : 2) && !savePoints.some(followsMessage)))
    return { survivors: whole, held: noWrites.held }
  const saves: (SavePoint & { readonly during: readonly S[] })[] = []
  let { context } = before
  let possible = old
  for (const point of savePoints) {
    if (isAutomatic && point.isSync) continue
    const during = storage.after(possible, context, undefined, point.context)
    const isSave = point.isSync || isAutomatic
    const hasLeft = point.sent > 0 || (point.observed > 0 && !isAutomatic)
    if (isSave) saves.push({ ...point, during: hasLeft ? during : during.filter((each) => !old.includes(each)) })
    possible = isSave ? [storage.of(point.context)] : during
    context = point.context
  }

  const last = whole ? united(whole, possible) : [storage.of(end)]
  const stored = (survivors: readonly S[]) => (isAutomatic && survivors === last ? undefined : survivors)
  const held: HeldWrite<S>[] = []
  // A later write may reach the disk before an earlier message has left its buffer, so the versions only get fewer.
  let after = last
  for (const { sent, observed, during } of saves.toReversed()) {
    if (during.every((each) => after.includes(each))) continue
    if (held[0]?.sent !== sent || held[0].observed !== observed)
      held.unshift({ sent, observed, survivors: stored(after) })
    after = united(after, during)
  }
  if (onlyAtSyncs && !held.some(followsMessage) && after.every((each) => old.includes(each) || last.includes(each)))
    return { survivors: whole, held: noWrites.held }
  return { survivors: stored(after), held }
}

const united = <S extends Survivor>(some: readonly S[], others: readonly S[]): readonly S[] =>
  inOrder([...new Set([...some, ...others])])

/** The event of the timer that holds back a write. Its versions are a Set, because a renaming may reorder them. */
export interface WriteEvent extends EventObject {
  readonly survivors: ReadonlySet<unknown> | undefined
  /** The observations that follow the write. */
  readonly observed: readonly EventObject[]
}

export const writeEventOf = (
  { survivors }: Pick<HeldWrite, 'survivors'>,
  observed: readonly EventObject[],
): WriteEvent => ({
  type: '$write',
  survivors: survivors && new Set(survivors.map(({ value }) => value)),
  observed,
})

export const survivorsIn = ({ survivors }: WriteEvent, values: CanonicalValues): readonly Canonical[] | undefined =>
  survivors && inOrder(partsOf(survivors).map((value) => canonicalSurvivor(value as object, values)))
