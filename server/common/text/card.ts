/** A protocol's card as text. */

import type { StateOutline } from '../wire/outline.js'
import type { ProtocolCard } from '../wire/output.js'
import { valueText } from '../wire/text/values.js'
import { type Layout, linesText, plainLayout, wrap } from './style.js'

/** Roles with their nodes, machines and contexts; assumptions; properties. The text does not end with a line break. */
export function cardText(
  { name, assumptions, roles, properties }: ProtocolCard,
  { style, width }: Layout = plainLayout,
): string {
  const lines = [
    style.bold(name),
    ...roles.flatMap(({ role, nodes, durable, machine, context }) => [
      `  ${role}: ${nodes.join(', ')}`,
      `    context ${valueText(context)}${durable.length > 0 ? `, durable: ${durable.join(', ')}` : ''}`,
      ...machineLines(machine, '    '),
    ]),
    ...wrap(`assuming ${assumptions.join(', ')}`, width, '  ', '    '),
    ...properties.map(({ name: property, kind }) => `  ${kind}: ${property}`),
  ]
  return linesText(lines, style)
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
