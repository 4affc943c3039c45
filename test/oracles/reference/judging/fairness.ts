/** What fairness asks of a path: each state owes labels, and each action settles some. */
import type { Action, Fairness, FairnessLevel, Protocol } from '../../../../protocols/model/index.js'
import { finished, successors } from '../actions.js'
import type { Envelope } from '../globalState.js'
import { isDown, nameOfTimer, type Timer, timerText } from '../localStep.js'
import type { Successor } from '../successor.js'
import { keyOf } from '../values.js'

/** Fairness, and whether a loop that takes no time may keep a timer waiting. */
export type Assumed = Fairness & { readonly mayStopTime?: boolean }

type Owed = [label: string, level: FairnessLevel]

/** Labels that a state owes, with their levels. @param possible all successors of the state */
export function owedBy(
  protocol: Protocol,
  fairness: Assumed,
  possible: readonly Successor[],
): Map<string, FairnessLevel> {
  const isOnMovingLink = (lost: Envelope) =>
    possible.some(
      ({ action, envelope }) =>
        action.type === 'deliver' &&
        envelope!.from === lost.from &&
        envelope!.to === lost.to &&
        levelOf(fairness.deliveries, envelope!.event.type, 'weak') !== 'none',
    )
  // Strong fairness also asks for a message that may be lost while it waits for its turn in a queue.
  const waitsForTurn = ({ action, envelope, before }: Successor) =>
    action.type === 'lose' &&
    protocol.network.order === 'fifo' &&
    protocol.network.unhandled !== 'keep' &&
    !isDown(before!.nodes[envelope!.to]!) &&
    isOnMovingLink(envelope!)
  const waiting = possible.filter(waitsForTurn).flatMap(({ envelope }) => ofMessage(fairness, envelope!))
  const pending = Object.entries(possible[0]?.before?.nodes ?? {}).flatMap(([node, local]) =>
    local.up && !fairness.mayStopTime ? local.timers.flatMap((timer) => ofTimer(fairness, node, timer)) : [],
  )
  // A state in the middle of a step owes all that is possible after the step.
  const now = possible[0]?.before
  const later = now && finished(protocol, now)
  const all = [
    ...(later === now ? [] : owedBy(protocol, fairness, successors(protocol, later!))),
    ...pending,
    ...possible.flatMap((each) => (each.isOptional ? [] : labelsOf(fairness, each))),
    ...waiting.filter(isStrong),
  ]
  return new Map(all.filter(([, level]) => level !== 'none'))
}

/** Labels of the action itself, of a message that it loses, and of the timers that it ends. */
export function settledBy(protocol: Protocol, fairness: Fairness, successor: Successor): string[] {
  const { action, envelope, before, state, overtaken = [] } = successor
  const isFirst = (lost: Envelope) =>
    protocol.network.order !== 'fifo' ||
    before!.network.find(({ from, to }) => from === lost.from && to === lost.to) === lost
  const lost = action.type === 'lose' && isFirst(envelope!) ? ofMessage(fairness, envelope!) : []
  if (overtaken.length > 0) lost.push(...ofMessage(fairness, overtaken[0]!))
  const notices = overtaken.flatMap((each) => (each.isNotice ? ofMessage(fairness, each) : []))
  const ended = Object.entries(before!.nodes).flatMap(([node, local]) => {
    const after = state.nodes[node]!
    // Each timer has an event object of its own.
    const stays = ({ event, known }: Timer) =>
      after.up && after.timers.some((other) => other.event === event && other.known === known)
    return local.up
      ? local.timers.filter((timer) => !stays(timer)).flatMap((timer) => ofTimer(fairness, node, timer))
      : []
  })
  return [...labelsOf(fairness, successor), ...lost.filter((each) => !isStrong(each)), ...notices, ...ended].map(
    ([label]) => label,
  )
}

/** May a fair path take the action again and again? */
export const mayRecur = ({ rejections }: Fairness, action: Action): boolean =>
  !(rejections === 'finite' && action.type === 'lose' && action.turnedAway)

const isStrong = ([, level]: Owed) => level === 'strong'

function labelsOf(fairness: Fairness, { action, envelope, timer, input }: Successor): Owed[] {
  switch (action.type) {
    case 'deliver':
      return ofMessage(fairness, envelope!)
    case 'timer':
      return timer ? ofTimer(fairness, action.node, timer) : [[`rest of step ${action.node}`, 'weak']]
    case 'input':
      return [
        [`input ${action.node} ${action.event.type}`, levelOf(fairness.inputs, action.event.type, 'none')],
        [`payload ${action.node} ${input!.index}`, input!.fairness],
      ]
    case 'restart':
      return [[`restart ${action.node}`, fairness.restarts ?? 'none']]
    case 'heal':
      return [['heal', fairness.heals ?? 'none']]
    case 'stabilise':
      return [['stabilise', 'weak']]
    case 'tick':
      return [['tick', 'strong']]
    default:
      return []
  }
}

function ofMessage(fairness: Fairness, { from, to, event, left, arrived }: Envelope): Owed[] {
  if (arrived) return []
  return withDue(
    [`message ${from} ${to} ${keyOf(event)}`, levelOf(fairness.deliveries, event.type, 'weak')],
    left === 0,
  )
}

function ofTimer(fairness: Fairness, node: string, timer: Timer): Owed[] {
  const level = levelOf(fairness.timers, nameOfTimer(timer), 'weak') === 'none' ? 'none' : 'weak'
  return withDue([`timer ${node} ${timerText(timer)}`, level], timer.due?.latest === 0)
}

/** What is due must happen in any case, because time waits for it. */
const withDue = (owed: Owed, isDue: boolean): Owed[] => (isDue ? [owed, [`due ${owed[0]}`, 'weak']] : [owed])

const levelOf = (levels: Fairness['inputs'], name: string, otherwise: FairnessLevel): FairnessLevel =>
  (typeof levels === 'object' ? (levels[name] ?? levels['*']) : levels) ?? otherwise
