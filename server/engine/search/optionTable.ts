/** The one table of what each option of a check is used for. Code that needs a list of options takes it from here. */
import type { SearchOptions } from './plan.js'
import type { Search } from './search.js'

/** Later searches of a check that inherit only some of its options. See `checker/attempts`. */
export type Heir =
  | 'finerTick'
  | 'lessRounding'
  | 'withoutBound'
  | 'messageSets'
  | 'proofs'
  | 'macroSteps'
  | 'beyondGoals'
  | 'symmetryGain'
  | 'sharedHunt'
  | 'variant'

/**
 * - an {@link Heir}: that search inherits the option.
 * - `checkpoint`: a check continues a checkpoint only if the option is the same.
 * - `cluster`: all computers of a cluster search with it. One more such option changes the digest of stored checks.
 * - `limit`: it can end a search of infinitely many states.
 * - `checkOnly`: `simulate` ignores it with a warning.
 */
type Use = Heir | 'checkpoint' | 'cluster' | 'limit' | 'checkOnly'

const ticks = ['finerTick', 'lessRounding'] as const

/** Stored identities list the options in the order of these rows. */
const uses: { readonly [Name in keyof SearchOptions]-?: readonly Use[] } = {
  depth: ['checkOnly', 'limit', 'checkpoint', 'cluster', 'beyondGoals', 'sharedHunt'],
  states: ['checkOnly', 'limit', 'checkpoint', 'messageSets', 'variant', 'macroSteps'],
  inFlight: ['checkOnly', 'limit', 'checkpoint', 'cluster', 'beyondGoals', 'sharedHunt', ...ticks],
  complete: ['checkOnly', 'checkpoint', 'cluster'],
  only: ['checkpoint', 'variant', 'macroSteps'],
  seconds: ['checkOnly', 'limit', 'beyondGoals', 'withoutBound', 'variant', 'macroSteps', ...ticks],
  memory: ['checkOnly', 'proofs', 'beyondGoals', 'withoutBound', ...ticks],
  reductions: ['checkOnly', 'variant', ...ticks],
  everyFailure: ['checkOnly'],
  storage: ['checkOnly'],
  order: ['checkOnly'],
  milestones: ['checkOnly'],
  checkpoint: ['checkOnly'],
  threads: ['withoutBound', 'variant', 'macroSteps', ...ticks],
  signal: ['proofs', 'beyondGoals', 'messageSets', 'withoutBound', 'sharedHunt', 'macroSteps', ...ticks],
  progress: ['messageSets', 'withoutBound', 'variant', 'macroSteps', ...ticks],
  expect: ['proofs', 'messageSets', 'sharedHunt', 'macroSteps'],
  seed: ['sharedHunt'],
  cluster: [],
  // These two become part of the protocol; see `semantics/prefix.ts`.
  from: [],
  tick: [],
  untilViolation: ['proofs', 'messageSets', 'lessRounding', 'sharedHunt', 'macroSteps'],
  askedFor: ['lessRounding'],
  isDirect: [],
  task: [],
  takesTurns: [],
  countsMishaps: [],
  spentSeconds: [],
}

export const optionNamesFor = (use: Use): (keyof SearchOptions)[] =>
  (Object.keys(uses) as (keyof SearchOptions)[]).filter((name) => uses[name].includes(use))

/** The options that have a use. Those that are not set are `undefined`. */
export const optionsFor = (use: Use, options: SearchOptions): SearchOptions =>
  Object.fromEntries(optionNamesFor(use).map((name) => [name, options[name]]))

/** Is the search unlimited, both by its options and by `within`? */
export const isUnlimited = ({ model }: Search, options: SearchOptions): boolean =>
  !model.protocol.within && optionNamesFor('limit').every((name) => options[name] === undefined)

/** The option that asks for a search of all states, so that no other search may take its place. */
export function optionForAllStates({ reductions, checkpoint, storage, cluster }: SearchOptions): string | undefined {
  if (reductions === 'none' || reductions === 'verify') return `reductions: '${reductions}'`
  if (storage === 'fingerprints') return `storage: '${storage}'`
  if (checkpoint !== undefined) return 'checkpoint'
  return cluster ? 'cluster' : undefined
}

/** Why the options leave no room for a search with other steps or of another model, as a clause. */
export function obstacleInOptions(options: SearchOptions): string | undefined {
  const { order = 'breadth-first', complete, depth } = options
  const option = optionForAllStates(options) ?? (complete ? 'complete' : undefined)
  if (option) return `\`${option}\` asks for all states`
  if (depth !== undefined || options.inFlight !== undefined)
    return 'a limit on the depth or on messages asks about single steps'
  return order === 'breadth-first' ? undefined : 'they need a breadth-first search'
}
