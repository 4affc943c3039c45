/**
 * Detects a fix that does less than the faulty version: one that refuses every request violates no invariant. It
 * records which states nodes enter and which context keys change in the faulty version's clean runs, and looks for the
 * same in runs of the fix.
 */
import type { Protocol } from '../../../protocols/model/index.js'
import type { Work } from '../../common/report/hints.js'
import { countIn } from '../../common/util/collections.js'
import { unlessThrown } from '../../common/util/errors.js'
import { toJson } from '../../common/util/json.js'
import { enoughMeetings } from '../../common/wording/unknown/evidence.js'
import { stateNodes } from '../../engine/confinement/index.js'
import type { RunGenerator } from '../../engine/search/runs/runs.js'

/** Only this many runs of each version are watched, because copying the contexts slows a run down. */
const maxRuns = { faulty: 200, fixed: 2000 }

export class LostWork {
  /** By state entered or key changed (a {@link Work} as JSON), the number of clean faulty-version runs with it. */
  readonly #doneByFaulty = new Map<string, number>()
  readonly #doneByFix = new Set<string>()
  /** The states and context keys that the fixed version has. Removed or renamed ones are not reported as lost. */
  readonly #presentInFix = new Set<string>()
  readonly #watchedRunCounts = { faulty: 0, fixed: 0 }

  constructor(fixed: Protocol) {
    for (const [role, { machine }] of Object.entries(fixed.nodes))
      for (const { path } of stateNodes(machine.root))
        this.#presentInFix.add(JSON.stringify({ role, state: path.join('.') }))
  }

  /** Whether more runs of the fix could change the result. */
  get needsMoreRuns(): boolean {
    const { fixed } = this.#watchedRunCounts
    return this.#doneByFaulty.size > 0 && (fixed === 0 || (fixed < maxRuns.fixed && this.#missingFromFix.length > 0))
  }

  /** The states and keys that runs of the fixed version should often have entered or changed by now, but never did. */
  get lost(): Work[] {
    const { faulty, fixed } = this.#watchedRunCounts
    const isDue = (work: string) => ((this.#doneByFaulty.get(work)! - 1) * fixed) / faulty >= enoughMeetings
    return this.#missingFromFix.filter(isDue).map((work) => JSON.parse(work))
  }

  /** Watches a run of the faulty version. @param take takes the run, and returns its violations */
  *watchFaultyRun<Claims extends readonly unknown[]>(
    runs: RunGenerator,
    take: Generator<void, Claims>,
  ): Generator<void, Claims> {
    if (this.#watchedRunCounts.faulty >= maxRuns.faulty) return yield* take
    const done = new Set<string>()
    const claims = yield* recordActivityOfRun(runs, take, done, new Set())
    this.#watchedRunCounts.faulty++
    if (claims.length === 0) for (const work of done) countIn(this.#doneByFaulty, work)
    return claims
  }

  /** Takes one run of the fix. Yields often. */
  *watchFixedRun(runs: RunGenerator): Generator<void, void> {
    yield* recordActivityOfRun(runs, runs.next(), this.#doneByFix, this.#presentInFix)
    this.#watchedRunCounts.fixed++
  }

  get #missingFromFix(): string[] {
    return [...this.#doneByFaulty].flatMap(([work, runs]) =>
      runs > 1 && this.#presentInFix.has(work) && !this.#doneByFix.has(work) ? work : [],
    )
  }
}

/** Records what a run does. @param done gets the states entered and keys changed @param seen gets all context keys */
function* recordActivityOfRun<T>(
  { world, watch, model }: RunGenerator,
  run: Generator<void, T>,
  done: Set<string>,
  seen: Set<string>,
): Generator<void, T> {
  const values = model.nodes.map(() => new Map<string, string>())
  function recordNode(node: number): void {
    const { role, kind } = model.nodes[node]
    const { context, chart } = world.localOf(node)
    for (const state of chart && !kind.isGenerated ? pathsIn(chart.value) : [])
      done.add(JSON.stringify({ role, state }))
    for (const [key, value] of chart ? Object.entries(context) : []) {
      const work = JSON.stringify({ role, key })
      // A handler's `error` key does not count: throwing is not useful work.
      const isInternal = kind.hidden?.keys.includes(key) || (kind.isGenerated && key === 'error')
      const text = isInternal || done.has(work) ? undefined : unlessThrown(() => JSON.stringify(toJson(value)))
      if (text === undefined) continue
      if (text !== (values[node].get(key) ?? text)) done.add(work)
      values[node].set(key, text)
      seen.add(work)
    }
  }
  world.observer = {
    begin(setting) {
      for (const node of model.nodes.keys()) recordNode(node)
      watch.begin(setting)
    },
    after(move, step) {
      if (step && !step.silent) recordNode(move.node)
      watch.after(move, step)
    },
  }
  try {
    return yield* run
  } finally {
    world.observer = watch
  }
}

/** The active states in a state value, such as `leading` and `leading.idle`. */
const pathsIn = (value: unknown): string[] =>
  typeof value === 'string'
    ? [value]
    : Object.entries(Object(value)).flatMap(([key, inner]) => [key, ...pathsIn(inner).map((path) => `${key}.${path}`)])
