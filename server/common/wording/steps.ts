/** Sentences about the steps of runs, the same in checks, simulations, logs and driven programs. */

import { type ActionName, actionKinds, kindsWithNode } from '../report/actionKinds.js'
import { l10n } from '../util/l10n.js'
import { withShortIds } from './ids.js'
import { tickText } from './trace/mergedTicks.js'
import { eventText, valueText } from './values.js'

/** A step in the notation of `replay`; see `RunStep` in the library. Messages and inputs are events or their types. */
type StepWords = { readonly [Word in ActionName | 'seen' | 'from' | 'to' | 'at']?: unknown }

/** The node that a step is about; `undefined` if the step is about the network or time. */
export function nodeOf(step: StepWords): string | undefined {
  const arrives = step.deliver !== undefined || step.duplicate !== undefined
  const node = arrives ? step.to : (step.at ?? step[kindsWithNode.find((kind) => kind in step) ?? 'seen'])
  return typeof node === 'string' ? node : undefined
}

/** Details of a step that {@link StepWords} cannot express. */
export interface StepDetails {
  /** Does the message change nothing? Default: no. */
  readonly isIgnored?: boolean
  /** State in which a timer fires, in words. */
  readonly state?: string
  /** True if the timer represents an actor's outcome, such as "charge rejects". Default: false. */
  readonly isOutcome?: boolean | undefined
  /** What a timer is called in place of its name. */
  readonly label?: string
  /** Length of a tick. */
  readonly milliseconds?: number | undefined
}

/** Describes a step in one sentence, without a full stop: `server2 receives vote(term 1) from server1`. */
export function stepText(
  step: StepWords,
  { isIgnored, isOutcome, state, label, milliseconds }: StepDetails = {},
): string {
  const { deliver, duplicate, lose, timer, input, partition, byzantine, seen, from, to, at } = step
  if (deliver !== undefined) return receivedText(to, deliver, from, isIgnored)
  if (duplicate !== undefined) return receivedText(to, duplicate, from, isIgnored) + copyStays()
  if (lose !== undefined) {
    if (from === undefined) return l10n.t('{0} to {1} is lost', eventText(lose), String(to))
    return l10n.t('{0} from {1} to {2} is lost', eventText(lose), String(from), String(to))
  }
  if (timer !== undefined) {
    const name = withShortIds(String(label ?? timer))
    if (isOutcome) return `${String(at)}'s ${name}`
    if (!state) return l10n.t("{0}'s timer {1} fires", String(at), name)
    return l10n.t("{0}'s timer {1} fires in {2}", String(at), name, state)
  }
  if (input !== undefined) return l10n.t('{0} is given {1}', String(at), eventText(input))
  const ofNode = kindsWithNode.find((kind) => step[kind] !== undefined)
  if (ofNode) return actionKinds[ofNode].words.sentence(String(step[ofNode]))
  if (Array.isArray(partition))
    return l10n.t('The network is cut: {0}', partition.map((link) => link.join(' ↛ ')).join(', '))
  if (Array.isArray(step.disconnect)) return l10n.t('The connection {0} breaks', step.disconnect.join(' ↔ '))
  if (step.heal !== undefined) return l10n.t('The network heals')
  if (step.tick !== undefined) return milliseconds === undefined ? l10n.t('Time passes') : tickText(milliseconds)
  if (step.stabilise !== undefined) return l10n.t('The network stabilises')
  if (byzantine !== undefined)
    return l10n.t('{0} (byzantine) sends {1} to {2}', String(at), eventText(byzantine), String(to))
  return seen === undefined ? l10n.t('{0} takes a step', String(at)) : l10n.t('{0} is seen', String(seen))
}

/** A step as part of a sentence: only the name of a node or a message keeps its capital. */
export const stepClause = (step: StepWords): string =>
  stepText(step).replace(/^./, (first) => (nodeOf(step) !== undefined || 'lose' in step ? first : first.toLowerCase()))

/** End of the sentence about a message of which another copy is in the network. */
export const copyStays = (): string => l10n.t(', and a copy stays in the network')

/** End of the sentence about a step that makes choices; empty for other steps. */
export const chosenText = (chosen: readonly unknown[] | undefined): string =>
  chosen?.length ? l10n.t('; it chooses {0}', chosen.map(valueText).join(', ')) : ''

function receivedText(to: unknown, message: unknown, from: unknown, isIgnored = false): string {
  const [node, event] = [String(to), eventText(message)]
  if (from === undefined) return l10n.t(isIgnored ? '{0} ignores {1}' : '{0} receives {1}', node, event)
  return l10n.t(isIgnored ? '{0} ignores {1} from {2}' : '{0} receives {1} from {2}', node, event, String(from))
}
