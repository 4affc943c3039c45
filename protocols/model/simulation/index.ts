/** The part of the library for simulations. */
export * from './distribution.js'
export { hours, type Milliseconds, milliseconds, minutes, seconds } from './duration.js'
export type { Chaos, Fault, Link, TimedFault, Toxic } from './faults.js'
export { allMetrics, type Measured, type Metric, measure, measuredBy } from './metrics.js'
export type { Deadline, ScenarioOptions } from './options.js'
export { randomDelay, rangeOf } from './randomDelay.js'
export type { AnyOf, Command, Commands, Entry, Moment, Script, Who } from './script.js'
export {
  entriesOf,
  isScenario,
  type Judgement,
  type Scenario,
  type SimulationOptions,
  scenario,
  within,
} from './simulation.js'
export {
  type Arrivals,
  bursts,
  type ClosedWorkload,
  diurnal,
  equalKeys,
  type Keys,
  type OpenWorkload,
  poisson,
  type Request,
  steady,
  traceDriven,
  type Workload,
  workload,
  zipf,
} from './workload.js'
export type { ClockOptions, LinkOptions, NetworkOptions, NodeOptions } from './world.js'
