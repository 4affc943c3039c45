/** Coverage of a machine in its chart: the thickness of the arrows and the notes beside them. */

import { type Exercised, transitionKey } from '../report/chart/chart.js'
import { unknownVacuity } from '../report/report.js'
import type { SimulationReport } from '../report/simulation/simulation.js'
import { number } from '../util/amounts.js'
import { sumOf } from '../util/collections.js'
import { statesOf } from './chartStates.js'
import { branchText } from './transitions.js'

export interface Coverage {
  /** Was the state with this path never entered, or the transition with this key never taken? */
  isNever(pathOrKey: string): boolean
  /** Returns the thickness of an arrow that represents these transitions, in pixels. */
  thickness(keys: readonly string[]): number
  /** Notes for states, by path, and for transitions, by key. */
  readonly notes: { readonly [pathOrKey: string]: string }
}

/** @returns `undefined` if the report does not contain the coverage, as after a partial-order reduction */
export function coverageOf(report: Exercised, role: string): Coverage | undefined {
  const machine = report.machines?.[role]
  if (!machine || report.statistics.reductions?.partialOrder) return undefined
  const [states, transitions] = [new Set(report.vacuity.states), new Set(report.vacuity.transitions)]
  const notes: Record<string, string> = {}
  for (const { path, transitions: all } of statesOf(machine)) {
    if (path && states.has(`${role}: ${path}`)) notes[path] = 'never entered'
    for (const { key, words } of all) if (transitions.has(`${role}: ${words}`)) notes[key] = 'never'
  }
  const never = new Set(Object.keys(notes))
  const counts = new Map<string, number>()
  for (const transition of report.exercised?.find((each) => each.role === role)?.transitions ?? []) {
    const key = transitionKey(transition)
    counts.set(key, transition.steps)
    if (transition.steps > 0) notes[key] = `${number(transition.steps)}×`
  }
  const most = Math.max(1, ...counts.values())
  return {
    isNever: (id) => never.has(id),
    thickness(keys) {
      const count = sumOf(keys, (key) => counts.get(key) ?? 0)
      if (counts.size === 0 || count === 0) return keys.every((key) => never.has(key)) ? 1 : 1.8
      // The scale is logarithmic because counts differ by orders of magnitude.
      return 1.2 + 3.3 * Math.min(1, Math.log1p(count) / Math.log1p(most))
    },
    notes,
  }
}

/** Returns the coverage of simulated runs in the form that a check has. */
export function coverageOfRuns({ machines, coverage }: SimulationReport): Omit<Exercised, 'statistics' | 'vacuity'> & {
  readonly vacuity: typeof unknownVacuity
} {
  const states = coverage.roles.flatMap(({ role, states }) => states.missing.map((path) => `${role}: ${path}`))
  const transitions = coverage.roles.flatMap(({ role, transitions: { missing } }) =>
    (machines?.[role] ? statesOf(machines[role]) : [])
      .flatMap(({ path, transitions }) => transitions.map((each) => ({ ...each, state: path })))
      .filter((each) => missing.includes(each.words) || missing.includes(branchText(each)))
      .map(({ words }) => `${role}: ${words}`),
  )
  const vacuity = { ...unknownVacuity, states, transitions }
  return { ...(machines && { machines }), vacuity }
}
