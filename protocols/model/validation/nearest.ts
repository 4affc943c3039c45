/** Suggestions for names that are misspelt or guessed, or that come from XState 4, TLA+ and other tools. */

/**
 * Returns the candidate that is most similar to the name; `undefined` if none is similar enough. More than half of
 * the letters must stay, because any two short names are only a few changes apart.
 *
 * @param max largest number of changed letters. Default: a third of the letters, but at least 2.
 */
export function nearest(
  name: string,
  candidates: readonly string[],
  max = Math.max(2, Math.ceil(name.length / 3)),
): string | undefined {
  let best: string | undefined
  let least = max + 1
  for (const candidate of new Set(candidates)) {
    const changes = distance(name.toLowerCase(), candidate.toLowerCase(), least)
    if (changes < least && 2 * changes < Math.max(name.length, candidate.length)) {
      best = candidate
      least = changes
    }
  }
  return best
}

/** Is the name probably a misspelt candidate? At most one letter in four may be wrong. */
export const isMisspelt = (name: string, candidates: readonly string[]): boolean =>
  nearest(name, candidates, Math.floor(name.length / 4)) !== undefined

/**
 * Returns the number of letters to insert, delete, replace or swap with the next one (Damerau 1964, optimal string
 * alignment). Returns `limit` at once if the lengths differ by `limit` or more, because such names are not similar.
 */
function distance(a: string, b: string, limit: number): number {
  if (Math.abs(a.length - b.length) >= limit) return limit
  let older: number[] = []
  let last = Array.from({ length: b.length + 1 }, (_, index) => index)
  for (let i = 1; i <= a.length; i++) {
    const row = [i]
    for (let j = 1; j <= b.length; j++) {
      const replaced = (last[j - 1] ?? 0) + (a[i - 1] === b[j - 1] ? 0 : 1)
      let least = Math.min(replaced, (last[j] ?? 0) + 1, (row[j - 1] ?? 0) + 1)
      if (i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1])
        least = Math.min(least, (older[j - 2] ?? 0) + 1)
      row.push(least)
    }
    older = last
    last = row
  }
  return last[b.length] ?? limit
}

/** Names of XState and of the library, each with other words for the same thing. */
const synonyms: { readonly [name: string]: string } = {
  // Machines
  guard: 'cond condition if when enabled precondition',
  target: 'to next goto state destination',
  actions: 'do effect run',
  entry: 'enter action',
  exit: 'leave',
  on: 'transition event handler receive message',
  after: 'timeout timer delay',
  initial: 'init start',
  states: 'state children substate region',
  context: 'ctx data variable var',
  types: 'schema',
  events: 'message',
  event: 'message msg',
  invoke: 'activities service',
  actors: 'service activities',
  delays: 'timer timeout',
  output: 'data result',
  error: 'data',
  input: 'data context arg param init',
  createMachine: 'machine',
  provide: 'config',
  enqueueActions: 'pure choose',
  type: 'kind name',
  from: 'sender source src origin',
  to: 'receiver recipient target destination dest role',
  message: 'event msg payload body',
  peers: 'other neighbour neighbor',
  id: 'self me name',
  // Protocols
  name: 'id title',
  nodes: 'role machine actor processes participant target only',
  count: 'replica instance size n number copies',
  durable: 'persist persistent persisted stable storage disk',
  faults: 'failure',
  loss: 'drop lose lossy lost',
  duplication: 'duplicate dup',
  order: 'ordering ordered reorder reordering delivery strategy search mode',
  fifo: 'ordered tcp',
  unordered: 'any random reorder udp',
  crash: 'kill',
  restart: 'recover recovery reboot',
  max: 'count limit time budget',
  delta: 'delay latency bound',
  inputs: 'event request environment',
  initially: 'init initial',
  within: 'constraint bound',
  properties: 'invariant safety liveness assertion spec result',
  // Properties
  always: 'invariant globally safety assert',
  eventually: 'finally liveness',
  reachable: 'sometime possible possibly exist',
  noDeadlock: 'deadlock',
  quiescent: 'terminal final end',
  infinitelyOften: 'alwayseventually',
  stabilizes: 'eventuallyalways',
  value: 'state',
  matches: 'is in instate',
  up: 'alive running online',
  messages: 'network inflight msg',
  every: 'forall all',
  some: 'exist any',
  length: 'size count',
  size: 'length count',
  includes: 'has contain',
  has: 'include contain',
  // Runs
  check: 'verify',
  seconds: 'timeout time duration',
  depth: 'step',
  threads: 'worker parallel parallelism concurrency job',
  only: 'properties property invariant',
  'breadth-first': 'bfs',
  'depth-first': 'dfs',
  runs: 'iteration trial sample times repeat count',
  duration: 'time second until step timeout',
  arrivals: 'rate rps',
  latency: 'delay',
  chaos: 'fault failure',
  holds: 'pass passes passed ok true satisfied',
  violated: 'fail failed false violation',
  verdict: 'status result holds ok passed',
  asExpected: 'ok passed success',
  trace: 'counterexample',
}

const means = (word: string, name: string): boolean =>
  [name.toLowerCase(), ...(Object.hasOwn(synonyms, name) ? synonyms[name].split(' ') : [])].some((each) =>
    [each, `${each}s`, `${each}es`].includes(word.toLowerCase()),
  )

/** The known name that means the same as `name`, or that differs from it by a typo. */
export const synonymOf = (name: string, known: readonly string[]): string | undefined =>
  known.find((each) => means(name, each)) ?? nearest(name, known, Math.floor((name.length + 1) / 4))

/** Like {@link synonymOf}, but one word of the name is enough: `depth` for `maxDepth`. */
export const meantBy = (name: string, known: readonly string[]): string | undefined =>
  synonymOf(name, known) ??
  name
    .split(/(?<=[a-z])(?=[A-Z])|_/)
    .filter((word) => word.length > 2)
    .flatMap((word) => known.filter((each) => means(word, each)))[0]
