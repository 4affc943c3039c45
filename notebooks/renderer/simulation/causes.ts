/** Runs that a simulation's report can open, and their keys. */
import {
  firstRunOf,
  type SimulatedProperty,
  type SimulationReport,
} from '../../../server/common/wire/simulation/simulation.js'
import type { Traces } from '../trace/useOpenTrace.js'

/** Key of a run. @param cause index of the cause in its property @param by program that found the run */
export const keyOf = (property: string, cause: number, by: 'simulation' | 'checker'): string =>
  JSON.stringify([property, cause, by])

/** Key of the trace of the whole first run. */
export const firstRunKey = 'the first run'

/** Traces by their keys, in the order of the report. */
export const tracesOf = (report: SimulationReport): Traces =>
  Object.fromEntries([
    ...Object.entries<SimulatedProperty>(report.properties).flatMap(([name, { causes }]) =>
      causes.flatMap(({ trace, checker }, cause) => [
        ...(trace ? [[keyOf(name, cause, 'simulation'), trace] as const] : []),
        ...(checker?.trace ? [[keyOf(name, cause, 'checker'), checker.trace] as const] : []),
      ]),
    ),
    ...[firstRunOf(report) ?? []].flat().map((trace) => [firstRunKey, trace] as const),
  ])

/** Name of the property that the run with this key violates; `undefined` for {@link firstRunKey}. */
export const propertyOf = (key: string): string | undefined => (key === firstRunKey ? undefined : JSON.parse(key)[0])

/** Key of the run that shows the most frequent cause of a violation; `undefined` if there is no such run. */
export const firstKeyOf = (traces: Traces, property: string): string | undefined =>
  Object.keys(traces).find((key) => propertyOf(key) === property)
