/** What each option of a check is used for. */
import type { SearchOptions } from './plan.js'
import type { Search } from './search.js'

/**
 * The roles that an option can play:
 * - `checkpoint`: a checkpoint is resumed only if the option is unchanged.
 * - `cluster`: it is sent to all hosts of a cluster. Adding such an option changes the digest of stored checks.
 * - `limit`: it can stop a search of infinitely many states.
 * - `checkOnly`: `simulate` ignores it with a warning.
 */
type OptionUse = 'checkpoint' | 'cluster' | 'limit' | 'checkOnly'

/** The uses of each option. Do not reorder the rows: stored check identities list the options in this order. */
const uses: { readonly [Name in keyof SearchOptions]-?: readonly OptionUse[] } = {
  depth: ['checkOnly', 'limit', 'checkpoint', 'cluster'],
  states: ['checkOnly', 'limit', 'checkpoint'],
  inFlight: ['checkOnly', 'limit', 'checkpoint', 'cluster'],
  complete: ['checkOnly', 'checkpoint', 'cluster'],
  only: ['checkpoint'],
  seconds: ['checkOnly', 'limit'],
  memory: ['checkOnly'],
  reductions: ['checkOnly'],
  everyFailure: ['checkOnly'],
  storage: ['checkOnly'],
  order: ['checkOnly'],
  milestones: ['checkOnly'],
  checkpoint: ['checkOnly'],
  folded: ['checkOnly'],
  fixes: ['checkOnly'],
  threads: [],
  signal: [],
  progress: [],
  expect: [],
  seed: [],
  cluster: [],
  // These two become part of the protocol; see `semantics/prefix.ts`.
  from: [],
  tick: [],
  untilViolation: [],
  askedFor: [],
  isDirect: [],
  task: [],
  takesTurns: [],
  member: [],
  firstRuns: [],
  spentSeconds: [],
}

export const optionNamesFor = (use: OptionUse): (keyof SearchOptions)[] =>
  (Object.keys(uses) as (keyof SearchOptions)[]).filter((name) => uses[name].includes(use))

/** Picks the options that have the given use. Unset ones are included as `undefined`. */
export const optionsFor = (use: OptionUse, options: SearchOptions): SearchOptions =>
  Object.fromEntries(optionNamesFor(use).map((name) => [name, options[name]]))

/** True if neither an option nor `within` limits the search. */
export const isUnlimited = ({ model }: Search, options: SearchOptions): boolean =>
  !model.protocol.within && optionNamesFor('limit').every((name) => options[name] === undefined)

/** The option, if any, that demands a search of all states, so that no other strategy may replace that search. */
export function optionForAllStates({ reductions, checkpoint, storage, cluster }: SearchOptions): string | undefined {
  if (reductions === 'none' || reductions === 'verify') return `reductions: '${reductions}'`
  if (storage === 'fingerprints') return `storage: '${storage}'`
  if (checkpoint !== undefined) return 'checkpoint'
  return cluster ? 'cluster' : undefined
}

/** Explains, as a clause, why the options rule out a reduced search or a search of another model. */
export function obstacleInOptions(options: SearchOptions): string | undefined {
  const { order = 'breadth-first', complete, depth } = options
  const option = optionForAllStates(options) ?? (complete ? 'complete' : undefined)
  if (option) return `\`${option}\` asks for all states`
  if (depth !== undefined || options.inFlight !== undefined)
    return 'a limit on the depth or on messages asks about single steps'
  return order === 'breadth-first' ? undefined : 'they need a breadth-first search'
}

/** True if the options allow random searches to run alongside the requested search. */
export function mayRunAtRandom(options: SearchOptions): boolean {
  const { order = 'breadth-first', reductions, checkpoint, cluster, complete } = options
  const wantsAllStates =
    reductions === 'none' || reductions === 'verify' || checkpoint !== undefined || cluster || complete
  return order === 'hunt' || (order === 'breadth-first' && !wantsAllStates)
}
