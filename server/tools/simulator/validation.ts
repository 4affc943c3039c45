/** Validation of the options of `simulate` and `sweep`. */

import { omit } from 'es-toolkit'
import {
  allMetrics,
  isScenario,
  type Judgement,
  type Metric,
  type Protocol,
  type Scenario,
} from '../../../protocols/model/index.js'
import { propertyError } from '../../../protocols/model/refusal.js'
import { serialNameIn } from '../../../protocols/model/roles/serialProperty.js'
import { duration, recordedFaults, scenarioFields } from '../../../protocols/model/simulation/validation.js'
import {
  anything,
  byName,
  type Fields,
  flag,
  listOf,
  type Names,
  nameOf,
  oneOf,
  type Shape,
  signal,
  someOf,
  that,
  whole,
} from '../../../protocols/model/validation/shape.js'
import { validateOptions } from '../../../protocols/model/validation/validation.js'
import { forSimulation } from '../../engine/checker/index.js'
import { fromFields } from '../../engine/following/index.js'
import { impliedName } from '../../engine/properties/index.js'
import type { Options } from './setting.js'

/**
 * @param options with those of the scenario
 * @param refused options that count as unknown
 * @throws ProtocolError for the first fault found
 */
export function validateSimulation(
  protocol: Protocol,
  options: Options,
  refused: readonly (keyof Options)[] = [],
): void {
  const where = `The simulation of "${protocol.name}"`
  const fields = omit(simulationFields(protocol, options), refused)
  validateOptions<object>(where, forSimulation(where, protocol, options), fields)
  const serial = serialNameIn(protocol)
  if (serial !== undefined)
    throw propertyError(
      serial,
      ' needs the serial orders of all runs, and a simulation makes its own runs and faults. Use check, or simulate a variant with other properties.',
    )
}

/** @throws ProtocolError if an option is unknown; the simulation of each point checks the values */
export function validateSweep(protocol: Protocol, options: object): void {
  const where = `The sweep of "${protocol.name}"`
  validateNames(where, protocol, forSimulation(where, protocol, options), ['name', 'parameter', 'values', 'at'])
}

/**
 * @param others option names that are allowed in addition to those of `simulate`
 * @throws ProtocolError if an option has a name that neither `simulate` nor `others` has
 */
export function validateNames(where: string, protocol: Protocol, options: object, others: readonly string[]): void {
  const known = [...Object.keys(simulationFields(protocol, {})), ...others]
  const fields = Object.fromEntries(known.map((name) => [name, anything]))
  validateOptions<object>(where, options, fields)
}

/** Options plus `module`, which worker threads load in a Node program. In a notebook they run the cells instead. */
type AllOptions = Options & { readonly module?: unknown }

const simulationFields = (protocol: Protocol, options: Options): Fields<AllOptions> => ({
  ...scenarioFields(protocol, options),
  scenario: scenarioFor(protocol),
  from(value, path, fail) {
    fromFields.from(value as never, path, fail)
    if (protocol.timing.kind !== 'asynchronous' && protocol.timing.skew !== undefined)
      fail(`${path} does not work with \`skew\`, because a simulation draws clocks of its own. Use \`check\`.`)
  },
  tick: fromFields.tick,
  seed: whole(0),
  interventions: recordedFaults(protocol),
  until: duration,
  runs: whole(1),
  threads: whole(1),
  cluster: flag,
  stop: flag,
  failFast: flag,
  guided: flag,
  shrink: most('steps'),
  shortest: most('states'),
  only: someOf(claimsOf(protocol, options)),
  expect: byName(
    expectableIn(protocol, options),
    oneOf<Judgement>('violated', 'not violated', 'reached', 'not reached', 'not judged'),
  ),
  sample: that('more than 0 milliseconds, as in seconds(1)', (value) => typeof value === 'number' && value > 0),
  metrics: (value, path, fail) => {
    if (typeof value !== 'boolean') listOf(nameOf(metrics))(value, path, fail)
  },
  signal,
  module: anything,
})

const claimsOf = ({ properties }: Protocol, { deadlines = {} }: Options): Names => ({
  known: [...Object.keys(properties), ...Object.keys(deadlines)],
  lack: 'is neither a property nor a deadline',
})

/** An expectation may also name the implied property, but a message about a misspelt name does not list that. */
function expectableIn(protocol: Protocol, options: Options): Names {
  const claims = claimsOf(protocol, options)
  const implied = impliedName(protocol)
  return implied && implied in Object(options.expect) ? { ...claims, known: [...claims.known!, implied] } : claims
}

const metrics: Names = { known: allMetrics satisfies readonly Metric[], lack: 'is not a metric' }

const most = (what: string): Shape<number> =>
  that(`a number of ${what}, 0 or more`, (value) => typeof value === 'number' && value >= 0)

const scenarioFor =
  (protocol: Protocol): Shape<Scenario> =>
  (value, path, fail) => {
    if (!isScenario(value)) return fail(`${path} must be made by scenario(protocol, { ... }).`)
    const foreign = Object.keys(value.protocol.nodes).find((role) => !Object.hasOwn(protocol.nodes, role))
    if (foreign !== undefined)
      fail(
        `the scenario "${value.name}" is for a protocol with the role "${foreign}", which this protocol does not have.`,
      )
  }
