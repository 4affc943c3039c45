/** The code of a machine: all functions that run in its steps. */
import type ts from 'typescript'
import { distinctBy } from '../../../common/wire/collections.js'
import type { Guard, Machine } from '../machines/machine.js'
import { actionsOf, effectsOfState } from '../machines/messages.js'
import type { Code, Place } from '../machines/reading/place.js'

/** Guards, actions, delays and the initial context, each once. Named ones are given at their definition. */
export function codeOf(machine: Machine): Code[] {
  const inStates = machine.states.flatMap((state) => [
    ...effectsOfState(state).filter(({ kind }) => kind !== 'named'),
    ...state.transitions.flatMap(({ guard }) => guard ?? []).flatMap(inlineGuardsOf),
  ])
  const named = machine.implementations.flatMap(({ kind, value }) => (kind === 'actor' ? [] : value))
  return distinctBy([...inStates, ...named].concat(machine.context ?? []), ({ node }) => node)
}

/** Functions in a guard, including the guards that it combines. */
export const inlineGuardsOf = (guard: Guard): Code[] =>
  'guards' in guard ? guard.guards.flatMap(inlineGuardsOf) : guard.kind === 'inline' ? [guard] : []

export const plainActionsOf = (machine: Machine): Code[] => actionsOf(machine).filter(({ kind }) => kind === 'inline')

/** Code of several machines, each piece once, because machines made by `provide` share most of their code. */
export const codeOfAll = (machines: readonly Machine[]): Code[] =>
  distinctBy(machines.flatMap(codeOf), ({ node }) => node)

/** Source range of a syntax node that is in the same cell or file as `code`. */
export const placeIn = (code: Place, node: ts.Node): Place => ({
  source: code.source,
  start: node.getStart(),
  end: node.end,
})

/**
 * True if a node is in the same file or cell as the code. A function that the code calls by name may be in another
 * cell.
 */
export const isWithin = (code: Code, node: ts.Node): boolean => node.getSourceFile() === code.node.getSourceFile()
