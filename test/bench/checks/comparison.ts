/**
 * Compares this checker with other ones on equal models, in one run on one machine, each
 * in a process of its own. For each model all numbers of states must be equal, except for searches with reductions.
 * `--large` adds models with more than 100 million states, which take gigabytes and many minutes, and gives the larger
 * two-phase commit also to the searches of a single machine. Then the script compares the results with this checker's
 * goals. TLC and Stateright take part if the environment variables `TLA2TOOLS_JAR` and `STATERIGHT_DIR` name them.
 */
import { execFileSync } from 'node:child_process'
import { availableParallelism, loadavg } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { buildSync } from 'esbuild'
import type { Result } from '../contestant.js'
import { stateright, tlc } from '../peers.js'
import { hasSpin, spin } from '../spin.js'
import { isSelected, large } from './arguments.js'
import { yardstick } from './yardstick.js'

interface Model {
  readonly name: string
  readonly model: 'raft' | 'twoPhaseCommit' | 'paxos' | 'ring' | 'fifoRing'
  readonly size: readonly number[]
  readonly promela?: { readonly file: string; readonly defines: readonly string[] }
  readonly tla?: { readonly module: string; readonly constants: Readonly<Record<string, number>> }
  /** Stateright's example of the same model, if there is one. */
  readonly stateright?: string
  /** Does the naive search take part? It is too slow for large models. */
  readonly naive: boolean
  /** Does `@xstate/graph` take part? It needs the model as a single machine. */
  readonly graph: boolean
  /** Do the nodes differ in their names only, so that symmetry can reduce the model? */
  readonly symmetric: boolean
  /** Are most steps independent, so that partial-order reduction can reduce the model? */
  readonly ordered?: boolean
  /**
   * Is the model so large that the start-up time hardly matters? The goals for speed are measured on such models.
   * TLC does not take part, because it would take too long.
   */
  readonly long?: boolean
  /** Is the model also searched with too little memory for its indexed states? */
  readonly scarce?: boolean
}

const twoPhaseCommit = (resourceManagers: number, single: boolean): Model => ({
  name: `two-phase commit, ${resourceManagers} RMs`,
  model: 'twoPhaseCommit',
  size: [resourceManagers],
  promela: { file: 'twoPhaseCommit.pml', defines: [`RMS=${resourceManagers}`] },
  tla: { module: 'TwoPhaseCommit', constants: { RMs: resourceManagers } },
  stateright: '2pc',
  naive: single,
  graph: single,
  symmetric: true,
})

const raft = (terms: number, candidates: number, { naive = false, long = false } = {}): Model => ({
  name: `Raft, 3 servers, ${terms} terms, ${candidates} candidate${candidates === 1 ? '' : 's'}`,
  model: 'raft',
  size: [terms, candidates],
  promela: { file: 'raft.pml', defines: [`TERMS=${terms}`, `CANDIDATES=${candidates}`] },
  tla: { module: 'Raft', constants: { Terms: terms, Candidates: candidates } },
  naive,
  graph: false,
  symmetric: false,
  long,
})

/**
 * Paxos with linearizability. Only Stateright takes part, because its states contain the history of the clients as ours
 * do.
 */
const paxos = (clients: number): Model => ({
  name: `Paxos, 3 servers, ${clients} clients`,
  model: 'paxos',
  size: [clients],
  stateright: 'paxos',
  naive: false,
  graph: false,
  symmetric: false,
})

/** Leader election on a ring by Chang and Roberts. */
const ring = (size: number): Model => ({
  name: `ring election, ${size} nodes`,
  model: 'ring',
  size: [size],
  naive: false,
  graph: false,
  symmetric: false,
  ordered: true,
})

/** Leader election on a ring with links that keep the order, by Dolev, Klawe and Rodeh. */
const fifoRing = (size: number): Model => ({
  ...ring(size),
  name: `fifo ring election, ${size} nodes`,
  model: 'fifoRing',
})

const models = [
  twoPhaseCommit(5, true),
  twoPhaseCommit(7, large),
  { ...twoPhaseCommit(9, false), scarce: true },
  paxos(3),
  ring(7),
  fifoRing(7),
  fifoRing(14),
  raft(2, 2, { naive: true }),
  raft(2, 3),
  raft(3, 2),
  raft(7, 1, { long: true }),
  ...(large ? [raft(3, 3, { long: true }), raft(4, 2, { long: true })] : []),
]

/**
 * Result with the wall-clock time of the whole process: the start of Node and the loading of modules, or the
 * compilation for spin.
 */
interface Measured extends Result {
  readonly all: number
}

function timed(run: () => Result): Measured {
  const begin = performance.now()
  const result = run()
  return { ...result, all: (performance.now() - begin) / 1000 }
}

/** The contestants, bundled as users get them. Loading hundreds of modules would take longer than a short search. */
const bundles = fileURLToPath(new URL('bundles', import.meta.url))
buildSync({
  entryPoints: [fileURLToPath(new URL('../contestant.js', import.meta.url))],
  outdir: bundles,
  ...{ bundle: true, splitting: true, format: 'esm', platform: 'node', target: 'node22' },
})

function contestant(name: string, { model, size }: Model, threads = 1): Measured {
  const script = join(bundles, 'contestant.js')
  const args = ['--expose-gc', '--max-old-space-size=8000', script, name, String(threads), model, ...size.map(String)]
  return timed(() => JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' })))
}

/**
 * This checker with one thread and with several. On long models, both run twice in turns and the faster run counts,
 * because the load of the machine changes.
 */
function inTurns(model: Model, threads: number): [one: Measured, several: Measured | undefined] {
  const runs: [Measured, Measured | undefined][] = []
  for (let turn = 0; turn < (model.long ? 2 : 1); turn++) {
    runs.push([contestant('checker', model), threads > 1 ? contestant('checker', model, threads) : undefined])
  }
  const fastest = <R extends Measured | undefined>(results: R[]) =>
    results.reduce((a, b) => (a && b && b.seconds < a.seconds ? b : a))
  return [fastest(runs.map(([one]) => one)), fastest(runs.map(([, several]) => several))]
}

const withSpin = hasSpin()
/** Paths of TLC and of a checkout of Stateright. */
const { TLA2TOOLS_JAR: jar, STATERIGHT_DIR: folder } = process.env
const rows: Record<string, string>[] = []
const reached: { what: string; wanted: string; measured: string; reached: boolean }[] = []
for (const model of models.filter(({ name }) => isSelected(name))) {
  const { promela, tla, stateright: example } = model
  const threads = Math.min(2, availableParallelism())
  const [ours, two] = inTurns(model, threads)
  const results: [search: string, result: Measured][] = [['this checker, 1 thread', ours]]
  if (two) results.push([`this checker, ${threads} threads`, two])
  const fingerprints = contestant('fingerprints', model, threads)
  results.push([`this checker, fingerprints, ${threads} threads`, fingerprints])
  if (model.scarce) results.push([`this checker, 100 MB, ${threads} threads`, contestant('scarce', model, threads)])
  const symmetric = model.symmetric ? contestant('symmetry', model) : undefined
  const ordered = model.ordered ? contestant('partialOrder', model) : undefined
  judge(model, ours, two, fingerprints, symmetric, ordered)
  if (model.naive) results.push(['naive: transition(), JSON', contestant('naive', model)])
  if (model.graph) results.push(['@xstate/graph', contestant('graph', model)])
  if (withSpin && promela) results.push(['spin, every state', timed(() => spin(promela.file, promela.defines, false))])
  if (jar && tla && !model.long)
    results.push([`TLC, ${threads} workers`, timed(() => tlc(jar, tla.module, tla.constants, threads))])
  if (folder && example) results.push(['Stateright, all cores', timed(() => stateright(folder, example, model.size))])
  for (const [search, result] of results) {
    if (result.distinct !== ours.distinct || result.generated !== ours.generated) {
      console.error(
        `${model.name}: ${search} counts ${result.distinct} / ${result.generated} states; the models differ.`,
      )
      process.exitCode = 1
    }
    rows.push(row(model, search, result, ours))
  }
  if (symmetric) rows.push(row(model, 'this checker, symmetry', symmetric, ours))
  if (ordered) rows.push(row(model, 'this checker, partial order', ordered, ours))
  if (withSpin && promela && !model.long) {
    const reduced = timed(() => spin(promela.file, promela.defines, true))
    rows.push(row(model, 'spin, with its reductions', reduced, ours))
  }
}
console.log(
  `node ${process.version}, ${process.arch}, load ${loadavg()[0]?.toFixed(1)} on ${availableParallelism()} cores. ` +
    'Times in seconds, by the wall clock or of the processor; "of ours" is the time of a search over that of this checker.',
)
console.table(rows)
console.log('What is to be reached, and what was:')
console.table(reached)
if (!withSpin)
  console.log('spin takes no part: install spin and gcc (Debian: apt install spin gcc) to compare with it.')
if (!jar)
  console.log('TLC takes no part: set TLA2TOOLS_JAR to tla2tools.jar, with java on the path, to compare with it.')
if (!folder)
  console.log(
    'Stateright takes no part: set STATERIGHT_DIR to a checkout of it, with cargo on the path, to compare with it.',
  )

/** Compares the results of this checker on a model with its goals. */
function judge(
  { name, model, size, long }: Model,
  one: Result,
  two: Result | undefined,
  fingerprints: Result,
  symmetric: Result | undefined,
  ordered: Result | undefined,
): void {
  const most = (what: string, limit: number, value: number, unit: string) =>
    reached.push({
      what: `${name}: ${what}`,
      wanted: `at most ${limit}${unit}`,
      measured: value.toFixed(2),
      reached: value <= limit,
    })
  const least = (what: string, limit: number, value: number, unit: string) =>
    reached.push({
      what: `${name}: ${what}`,
      wanted: `at least ${limit}${unit}`,
      measured: value.toFixed(2),
      reached: value >= limit,
    })
  const y = yardstick()
  const inTime = (what: string, limit: number, { seconds }: Result) => y && most(what, limit, seconds / y, ' Y')
  const atRate = (what: string, limit: number, { generated, seconds }: Result) =>
    y && least(what, limit, generated / 1e6 / (seconds / y), ' million generated states/Y')
  if (ordered) most('with partial order', 1000, ordered.distinct, ' states')
  if (model === 'paxos' && two) inTime('2 threads', 0.05, two)
  if (model === 'twoPhaseCommit' && size[0] === 9) {
    if (two) inTime('2 threads', 0.35, two)
    if (two) most('memory', 12, two.bytes / two.distinct, ' bytes a state')
    inTime('fingerprints', 1, fingerprints)
    most('fingerprints', 8, fingerprints.bytes / fingerprints.distinct, ' bytes a state')
    if (symmetric) inTime('with symmetry', 0.025, symmetric)
  }
  // In shorter runs most of the time is start-up.
  if (one.distinct < 1_000_000) return
  if (model === 'raft' && long) {
    atRate('1 thread', 60, one)
    if (two) {
      atRate('2 threads', 1.7 * 60, two)
      least('2 threads', 1.85, one.seconds / two.seconds, ' times what 1 thread does')
    }
  }
  most('exact storage', 24, one.bytes / one.distinct, ' bytes a state')
  if (two) most('exact storage, 2 threads', 24, two.bytes / two.distinct, ' bytes a state')
  most('fingerprints', 12, fingerprints.bytes / fingerprints.distinct, ' bytes a state')
}

function row({ name }: Model, search: string, result: Measured, ours: Measured) {
  const whole = (value: number) => Math.round(value).toLocaleString('en')
  return {
    model: name,
    search,
    distinct: whole(result.distinct),
    generated: whole(result.generated),
    'search s': result.seconds.toFixed(2),
    'cpu s': result.cpuSeconds.toFixed(2),
    'with start s': result.all.toFixed(2),
    'generated/s': whole(result.generated / result.seconds),
    'of ours': (result.seconds / ours.seconds).toFixed(2),
    'cpu, of ours': (result.cpuSeconds / ours.cpuSeconds).toFixed(2),
    'with start, of ours': (result.all / ours.all).toFixed(2),
    // empty if the peer does not report its memory
    'bytes/state': Number.isNaN(result.bytes) ? '' : whole(result.bytes / result.distinct),
  }
}
