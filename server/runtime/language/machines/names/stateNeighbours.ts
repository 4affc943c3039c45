/** Neighbours of a state in its chart, and the messages that it handles and sends. */

import { uniqBy } from 'es-toolkit'
import ts from 'typescript'
import { combinedLabel, expressionLabel } from '../../../../common/wording/chartLabels.js'
import { anonymousGuard } from '../../../../common/wording/transitions.js'
import { type Guard, type Machine, type StateNode, type Transition, triggerText } from '../machine.js'
import type { Group } from '../machineIndex.js'
import { eventsOf, handledTypes, sendingsOf, transitionsOf } from '../messages.js'
import { lineageOf } from './targets.js'

/** A transition into a state or out of it. `state` is at its other end. */
export interface Neighbour {
  readonly state: StateNode
  /** Text such as `on vote [granted]`, `after timeout` or `always`. */
  readonly label: string
}

export interface Neighbours {
  readonly entered: readonly Neighbour[]
  readonly left: readonly Neighbour[]
  /** Targets of transitions out of the state that cannot be resolved, as written. */
  readonly unknown: readonly string[]
  /** True if the state is the initial state of its parent. */
  readonly initial: boolean
  /**
   * Event types that the state handles. `from` is the ancestor that declares the handler, if the state itself does not.
   */
  readonly handles: readonly { readonly type: string; readonly from?: StateNode }[]
  /**
   * Message types that the state sends, and the machines of its group that handle them. `complete` is true if the
   * source shows all messages.
   */
  readonly sends: readonly { readonly type: string; readonly how: string; readonly receivers: readonly Machine[] }[]
  readonly complete: boolean
}

/** @param group machines that may send messages to each other */
export function neighboursOf(state: StateNode, group: Group | undefined): Neighbours {
  const { machine, parent } = state
  const entering = transitionsOf(machine).filter(({ targets }) => targets.some((target) => target.state === state))
  const leaving = state.transitions.flatMap((each) => each.targets.map((to) => ({ ...to, label: labelOf(each) })))
  return {
    entered: entering.map((transition) => ({ state: transition.from, label: labelOf(transition) })),
    left: leaving.flatMap(({ state, label }) => (state ? { state, label } : [])),
    unknown: leaving.flatMap(({ state, name }) => (state ? [] : name.name)),
    initial: parent?.initial?.state === state,
    handles: handledIn(state),
    ...sentBy(state, group),
  }
}

export const nameOf = ({ path, machine }: StateNode): string =>
  path.length > 0 ? path.join('.') : (machine.variable?.name ?? 'the machine')

/** Label of a transition, such as `on vote [granted]`. */
export function labelOf(transition: Transition): string {
  const on = triggerText(transition)
  const asked = guardText(transition.guard)
  return asked ? `${on} [${asked}]` : on
}

/** Text of a guard; `''` if there is none. */
export function guardText(guard: Guard | undefined): string {
  if (!guard) return ''
  if (guard.kind === 'named') return guard.use.name.name
  if ('guards' in guard) return combinedLabel(guard.kind, guard.guards.map(guardText))
  if (guard.kind !== 'inline') return expressionLabel(guard.node.getText())
  const name = ts.getNameOfDeclaration(guard.node as ts.Expression)?.getText()
  if (name && name !== 'guard') return name
  const { body } = guard.node as ts.FunctionLikeDeclaration
  const first = body && ts.isBlock(body) ? body.statements[0] : body
  const result = first && ts.isReturnStatement(first) ? first.expression : first
  return result && ts.isExpression(result) ? expressionLabel(result.getText()) : anonymousGuard
}

function handledIn(state: StateNode): Neighbours['handles'] {
  const handled = lineageOf(state).flatMap((at) =>
    eventsOf(at.transitions).map(({ name }) => ({ type: name, ...(at !== state && { from: at }) })),
  )
  return uniqBy(handled, ({ type }) => type)
}

function sentBy(state: StateNode, group: Group | undefined): Pick<Neighbours, 'sends' | 'complete'> {
  const sendings = sendingsOf(state)
  const handles = (machine: Machine, type: string) => handledTypes(machine).includes(type)
  const sent = sendings.flatMap(({ how, messages }) => messages.map(({ type }) => ({ type: type.name, how })))
  const sends = uniqBy(sent, ({ type, how }) => `${how} ${type}`).map(({ type, how }) => {
    const receivers = how === 'emit' ? [] : (group?.machines ?? []).filter((machine) => handles(machine, type))
    return { type, how, receivers }
  })
  return { sends, complete: sendings.every((sending) => sending.complete) }
}
