import type { Budget, Protocol } from '../../../../protocols/model/index.js'
import { timerNames } from '../../../../protocols/model/validation/environmentValidation.js'

/** Names of timers in random machines, for machines whose declarations do not show them. */
const usual = ['wait', 'backoff', '10', '20', 't', 'u', 'x', 'y']

/** The same budget for each timer of a random protocol. If all names are known, `'*'` stands for the first. */
export function budgetsFor(nodes: Protocol['nodes'], budget: Budget): Record<string, Budget> {
  const names = timerNames({ nodes }).known?.map((name, _, [first]) => (name === first ? '*' : name))
  return Object.fromEntries((names ?? usual).map((name) => [name, budget]))
}
