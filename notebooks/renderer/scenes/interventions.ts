/** The interventions that a frame offers, and their words. */
import type { Cast, Excess, Frame, Pace } from '../../../server/common/report/simulation/frame.js'
import type { Intervention } from '../../../server/common/report/simulation/playback.js'
import { moment } from '../../../server/common/util/amounts.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { eventText } from '../../../server/common/wording/values.js'

type Fault = { readonly fault: string; readonly [field: string]: unknown }

export interface Offer {
  readonly icon: 'crash' | 'restart' | 'partition' | 'timer' | 'input' | 'wrong'
  readonly text: string
  readonly note: string | undefined
  readonly fault: Fault
}

const offer = (icon: Offer['icon'], text: string, fault: Fault, note?: string): Offer => ({ icon, text, fault, note })

/** @param target the index of a node, or the id of a message */
export function offersOf(cast: Cast, pace: Pace, frame: Frame, time: number, target: number | string): Offer[] {
  if (typeof target === 'string') return offersOfMessage(pace, frame, target)
  const { condition, timers, inputs = [], members } = frame.nodes[target]
  const node = cast.nodes[target].id
  const { up, down } = members ?? { up: !condition && node, down: condition === 'down' && node }
  const named = timers.filter(({ name }, place) => timers.findIndex((other) => other.name === name) === place)
  const mayBeCut = !members && cast.nodes.length > 1 && cast.nodes.every(({ count }) => !count)
  return [
    up && offer('crash', members ? l10n.t('Crash {0}', up) : l10n.t('Crash'), { fault: 'crash', node: up }),
    down &&
      offer('restart', members ? l10n.t('Restart {0}', down) : l10n.t('Restart'), { fault: 'restart', node: down }),
    condition === 'absent' && !members && offer('restart', l10n.t('Join'), { fault: 'join', node }),
    mayBeCut && offer('partition', l10n.t('Isolate'), cutOf(cast, new Set([target]), time)),
    ...named.map(({ name, span }) =>
      offer(
        'timer',
        l10n.t('Fire {0}', name),
        { fault: 'fire', node, timer: name },
        span && l10n.t('due in {0}', moment(span[1] - time, 2)),
      ),
    ),
    ...inputs.map((event) => offer('input', l10n.t('Send {0}', eventText(event)), { fault: 'input', node, event })),
  ].filter((each) => !!each)
}

/** A message may be overtaken by a few others, or outlast a few timeouts. */
function offersOfMessage({ latency, timer = 10 * latency }: Pace, { messages }: Frame, id: string): Offer[] {
  const { name } = messages.find((message) => message.id === id) ?? {}
  if (!name) return []
  const delays = new Set([4 * latency, 3 * timer].map((time) => Number(time.toPrecision(1))))
  return [
    offer('wrong', l10n.t('Lose'), { fault: 'lose', ...name }),
    ...[...delays].map((by) => offer('timer', l10n.t('Delay by {0}', moment(by)), { fault: 'delay', ...name, by })),
  ]
}

/** Cuts all links between some nodes and the others. */
export function cutOf({ nodes }: Cast, side: ReadonlySet<number>, time: number): Fault {
  const links = nodes.flatMap((from, one) =>
    nodes.flatMap((to, other) => (side.has(one) === side.has(other) ? [] : [[from.id, to.id]])),
  )
  const names = nodes.filter((_, node) => side.has(node)).map(({ id }) => id)
  return { fault: 'cut', id: `${names.join(', ')} at ${moment(time)}`, links }
}

export function interventionText(intervention: Intervention): string {
  const { fault, node, timer, type, from, to, by, event, id } = intervention as Record<string, string> & Intervention
  const message = () => l10n.t('{0} from {1} to {2}', type, from, to)
  switch (fault) {
    case 'crash':
      return l10n.t('Crash {0}', node)
    case 'restart':
      return l10n.t('Restart {0}', node)
    case 'fire':
      return `${node}: ${l10n.t('Fire {0}', timer)}`
    case 'input':
      return `${node}: ${l10n.t('Send {0}', eventText(event))}`
    case 'lose':
      return `${l10n.t('Lose')}: ${message()}`
    case 'delay':
      return `${l10n.t('Delay by {0}', moment(Number(by)))}: ${message()}`
    case 'cut':
      return l10n.t('Cut off {0}', id.replace(/ at .*/, ''))
    case 'heal':
      return l10n.t('Heal')
    default:
      return `${fault} ${node ?? ''}`
  }
}

export function excessText({ kind, of = '', count, max }: Excess): string {
  if (kind === 'crash of') return l10n.t('a crash of {0}', of)
  if (kind === 'restarts') return l10n.t('a restart')
  if (kind === 'timing') return l10n.t('an early timer or a late message')
  const text = {
    crashes: () => l10n.count(count, 'crash'),
    down: () => l10n.t('{0} nodes down at once', count),
    losses: () => l10n.count(count, 'lost message'),
    cuts: () => l10n.count(count, 'partition'),
    inputs: () => l10n.t('{0} given {1} times', of, count),
  }[kind]()
  return max > 0 ? l10n.t('{0} instead of {1}', text, max) : text
}
