/** The `console` of imported code. A search runs a step many times, and its prints would bury the report. */
import { Console } from 'node:console'
import { clockOfNode } from '../../../../protocols/model/index.js'
import { isInspecting } from '../../../engine/checker/index.js'

const maxPrintsInSteps = 5
let prints = 0

/** It does not even format its arguments, which can take longer than the step. */
export const silence: object = Object.fromEntries(Object.keys(Console.prototype).map((name) => [name, () => {}]))

/** Call this before each cell. */
export function resetPrints(): void {
  prints = 0
}

/** Each call counts as a print. */
export function takeConsole(): object {
  if (!(clockOfNode in globalThis) || isInspecting() || ++prints <= maxPrintsInSteps) return console
  if (prints === maxPrintsInSteps + 1)
    console.warn('Imported files print more during steps. That is left out; globalThis.console always prints.')
  return silence
}
