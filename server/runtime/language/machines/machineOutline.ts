/** Outline of a machine's source, for charts, and the source ranges of its states and transitions. */
import { transitionKey } from '../../../common/report/chart/chart.js'
import type { StateOutline } from '../../../common/report/outline.js'
import { assignLabel } from '../../../common/wording/chartLabels.js'
import { type Effect, type Machine, type StateNode, type Transition, triggerName, triggerText } from './machine.js'
import { guardText } from './names/stateNeighbours.js'
import type { Place } from './reading/place.js'

/**
 * States and transitions of a machine's text, as far as it can be followed. The checker makes an outline of the same
 * form from the machine itself.
 */
export const machineOutline = ({ origin }: Machine): StateOutline => outline(origin.root)

function outline(state: StateNode): StateOutline {
  const { key, type, initial, entry, exit, invokes, transitions, children } = state
  const first = initial?.state?.key ?? initial?.name.name
  return {
    key,
    type,
    ...(first !== undefined && { initial: first }),
    ...(type === 'history' && /\bhistory:\s*['"`]deep/.test(state.body.node.getText()) && { deep: true }),
    ...(entry.length > 0 && { entry: entry.map(effectText) }),
    ...(exit.length > 0 && { exit: exit.map(effectText) }),
    ...(invokes.length > 0 && { invokes: invokes.map(({ src }) => src?.name.name ?? 'an actor') }),
    transitions: transitions.map((transition) => {
      const { guard, targets, actions, reenter } = transition
      const asked = guardText(guard)
      return {
        on: triggerText(transition),
        ...(asked && { guard: asked }),
        target: targets.map(({ state: target, name }) => (target ? target.path.join('.') || 'any state' : name.name)),
        ...(actions.length > 0 && { actions: actions.map(effectText) }),
        ...(reenter && targets.length > 0 && { reenter: true }),
      }
    }),
    states: children.map(outline),
  }
}

/** A state or a transition, with its source range. */
export interface OutlinePart {
  /** Path of a state, or key of a transition. */
  readonly id: string
  readonly place: Place
  /** Source ranges of the state's key, or of the transition's event or delay. They may lie outside `place`. */
  readonly names: readonly Place[]
}

/** All states and transitions of a machine. Each state comes before its transitions and its children. */
export function partsOf({ origin }: Machine): OutlinePart[] {
  return origin.states.flatMap((state) => {
    const path = state.path.join('.')
    const own = { id: path, place: state.place, names: state.name ? [state.name] : [] }
    return [own, ...state.transitions.map(partOf)]
  })
}

function partOf(transition: Transition): OutlinePart {
  const { from, order } = transition
  const id = transitionKey({ state: from.path.join('.'), on: triggerText(transition), order })
  const name = triggerName(transition)
  return { id, place: transition, names: name ? [name] : [] }
}

function effectText(effect: Effect): string {
  switch (effect.kind) {
    case 'named':
      return effect.use.name.name
    case 'send-message':
      return `${effect.how} ${[...new Set(effect.messages.map(({ type }) => type.name))].join(' or ')}`.trimEnd()
    case 'other':
      return effect.creator
    case 'enqueue':
      return [...new Set(effect.effects.map(effectText))].join(', ') || 'an action'
    case 'assign':
      return assignLabel(effect.keys)
    default:
      return 'an action'
  }
}
