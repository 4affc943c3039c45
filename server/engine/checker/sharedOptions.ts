/**
 * One object of options may serve both `check` and `simulate`. Each ignores the options of the other with a warning,
 * unless they would have changed the model: a check that ignored `chaos` would seem to have survived its faults.
 */
import type { Protocol, SimulationOptions } from '../../../protocols/model/index.js'
import { validateOptions } from '../../../protocols/model/validation/validation.js'
import { listed } from '../../common/util/amounts.js'
import { type CheckOptions, checkFields, optionNamesFor } from '../search/index.js'

const checkOnlyOptions: readonly string[] = optionNamesFor('checkOnly')

const simulationOnlyOptions: readonly string[] = [
  'available',
  'deadlines',
  'duration',
  'failFast',
  'goal',
  'guided',
  'liveness',
  'metrics',
  'module',
  'places',
  'runs',
  'sample',
  'shortest',
  'shrink',
  'stop',
  'warmUp',
] satisfies (keyof SimulationOptions | 'module')[]

/** The options of a simulated network that set only its speed. A check explores every allowed speed anyway. */
const speedOptions = ['latency', 'jitter', 'bandwidth', 'bytes']

const setsOnlyNetworkSpeed = (network: unknown): boolean =>
  typeof network === 'object' && network !== null && Object.keys(network).every((name) => speedOptions.includes(name))

type Option = readonly [name: string, value: unknown]

const isCheckOnly = ([name]: Option): boolean => checkOnlyOptions.includes(name)

const isSimulationOnly = ([name, value]: Option): boolean =>
  simulationOnlyOptions.includes(name) || (name === 'network' && setsOnlyNetworkSpeed(value))

/** The options without those that a check ignores. */
export const forCheck = <Options extends object>(options: Options): Options => withoutOptions(options, isSimulationOnly)

/**
 * The options without those that a simulation ignores.
 *
 * @throws ProtocolError if a check would refuse one of these, such as a misplaced `order: 'fifo'`
 */
export function forSimulation<Options extends object>(where: string, protocol: Protocol, options: Options): Options {
  const ofCheck = Object.fromEntries(Object.entries(options).filter(isCheckOnly))
  validateOptions<Omit<CheckOptions, 'from' | 'tick'>>(where, ofCheck, checkFields(protocol))
  return withoutOptions(options, isCheckOnly)
}

export const ignoredByCheck = (options: object): string[] =>
  warningsOf(options, isSimulationOnly, 'check', 'simulation')

export const ignoredBySimulation = (options: object): string[] =>
  warningsOf(options, isCheckOnly, 'simulation', 'check')

function withoutOptions<Options extends object>(options: Options, isIgnored: (option: Option) => boolean): Options {
  const all = Object.entries(options ?? {})
  // `description` is only a note for readers.
  const kept = all.filter((option) => !isIgnored(option) && option[0] !== 'description')
  return kept.length === all.length ? options : (Object.fromEntries(kept) as Options)
}

function warningsOf(options: object, isIgnored: (option: Option) => boolean, own: string, other: string): string[] {
  const names = Object.entries(options)
    .filter(isIgnored)
    .flatMap(([name, value]) => (value === undefined ? [] : [`\`${name}\``]))
  return names.length === 0 ? [] : [`The ${own} ignores ${listed(names)}, which only a ${other} uses.`]
}
