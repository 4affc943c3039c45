/** A protocol's card as text. */

import type { StateOutline } from '../report/outline.js'
import type { ProtocolCard } from '../report/output.js'
import { propertyLines, roleLines } from '../wording/blocks/card.js'
import { assuming, draw } from './blocks.js'
import { type Layout, linesText, plainLayout } from './style.js'

/** Roles with their nodes, machines and contexts; assumptions; properties. The text does not end with a line break. */
export function cardText(card: ProtocolCard, layout: Layout = plainLayout): string {
  const roles = card.roles.flatMap((role) => {
    const [nodes, data] = roleLines(role)
    return [...draw([nodes], layout), ...draw([data], layout, '    '), ...machineLines(role.machine, '    ')]
  })
  const rest = draw([assuming(card.assumptions), ...propertyLines(card)], layout)
  return linesText([layout.style.bold(card.name), ...roles, ...rest], layout.style)
}

/** The states of a machine, each with its transitions. Those of the machine itself come first. */
export const machineLines = (machine: StateOutline, margin: string): string[] => [
  ...(machine.transitions.length > 0 ? [`${margin}in every state`, ...transitionLines(machine, `${margin}  `)] : []),
  ...machine.states.flatMap((state) => stateLines(state, machine, margin)),
]

const transitionLines = ({ transitions }: StateOutline, margin: string): string[] =>
  transitions.map(({ on, guard, condition = guard, target }) => {
    const guarded = condition ? `${on} [${condition}]` : on
    return `${margin}${guarded}${target.length > 0 ? ` → ${target.join(', ')}` : ''}`
  })

function stateLines(state: StateOutline, parent: StateOutline, margin: string): string[] {
  const marks = [
    ...(parent.initial === state.key ? ['initial'] : []),
    ...(state.type === 'atomic' || state.type === 'compound' ? [] : [state.type]),
  ]
  return [
    `${margin}${state.key}${marks.length > 0 ? ` (${marks.join(', ')})` : ''}`,
    ...transitionLines(state, `${margin}  `),
    ...state.states.flatMap((child) => stateLines(child, state, `${margin}  `)),
  ]
}
