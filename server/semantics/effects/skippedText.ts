import { listed } from '../../wire/text/amounts.js'
import type { LocalStepper } from '../machine/localStep.js'
import { rulesOf } from './effectRules.js'

type Nodes = readonly { readonly role: string; readonly stepper: LocalStepper }[]

/** The assumptions that a report lists about skipped actions, one for each role. */
export function skippedText(nodes: Nodes): string[] {
  const byRole = new Map(nodes.map(({ role, stepper }) => [role, rulesOf(stepper.machine).skipped]))
  return [...byRole].flatMap(([role, skipped]) => {
    const names = [...skipped].sort().map((name) => `"${name}"`)
    if (names.length === 0) return []
    return [
      names.length === 1
        ? `the action ${names[0]} of ${role} is recorded and not run`
        : `the actions ${listed(names)} of ${role} are recorded and not run`,
    ]
  })
}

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
