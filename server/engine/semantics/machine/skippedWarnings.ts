import { rulesOf } from '../../confinement/effects/effectRules.js'
import type { LocalStepper } from './localStep.js'

type Nodes = readonly { readonly role: string; readonly stepper: LocalStepper }[]

/** A simulation's warnings about the actions that it has skipped so far without being told to. */
export function skippedWarnings(nodes: Nodes): string[] {
  const byRole = new Map(nodes.map(({ role, stepper }) => [role, rulesOf(stepper.machine).reasons]))
  return [...byRole].flatMap(([role, reasons]) =>
    [...reasons].map(
      ([name, reason]) =>
        `The action "${name}" of ${role} was not run, because it ${reason}. To run it, write \`runs: ['${name}']\` ` +
        `in nodes.${role}; to skip it without this warning, \`effects: { '${name}': null }\`.`,
    ),
  )
}
