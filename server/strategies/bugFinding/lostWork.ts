/**
 * A fix that refuses every request violates no invariant. So this notes what the faulty version does in runs that violate
 * nothing, and looks for the same in runs of the fix: the states that nodes enter, and the keys of contexts that change.
 */
import type { Protocol } from '../../../protocols/model/index.js'
import type { Work } from '../../common/report/hints.js'
import { countIn } from '../../common/util/collections.js'
import { unlessThrown } from '../../common/util/errors.js'
import { toJson } from '../../common/util/json.js'
import { enoughMeetings } from '../../common/wording/unknown/evidence.js'
import { stateNodes } from '../../engine/confinement/index.js'
import type { RunGenerator } from '../../engine/search/runs/runs.js'

/** Copying contexts slows a run down, so only the first runs are watched. */
const maxRuns = { faulty: 200, fixed: 2000 }

export class LostWork {
  /** By the JSON of a {@link Work}: in how many harmless runs the faulty version has done it. */
  readonly #before = new Map<string, number>()
  readonly #after = new Set<string>()
  /** The states and keys that the fix has. What it has removed or renamed is not missed. */
  readonly #kept = new Set<string>()
  readonly #runs = { faulty: 0, fixed: 0 }

  constructor(fixed: Protocol) {
    for (const [role, { machine }] of Object.entries(fixed.nodes))
      for (const { path } of stateNodes(machine.root)) this.#kept.add(JSON.stringify({ role, state: path.join('.') }))
  }

  /** Could more runs of the fix show something? */
  get isOpen(): boolean {
    const { fixed } = this.#runs
    return this.#before.size > 0 && (fixed === 0 || (fixed < maxRuns.fixed && this.#missing.length > 0))
  }

  /** What the runs of the fix should have done many times by now, and never have. */
  get lost(): Work[] {
    const { faulty, fixed } = this.#runs
    const isDue = (work: string) => ((this.#before.get(work)! - 1) * fixed) / faulty >= enoughMeetings
    return this.#missing.filter(isDue).map((work) => JSON.parse(work))
  }

  /** @param take takes one run of the faulty version, and returns its violations */
  *inFaulty<Claims extends readonly unknown[]>(
    runs: RunGenerator,
    take: Generator<void, Claims>,
  ): Generator<void, Claims> {
    if (this.#runs.faulty >= maxRuns.faulty) return yield* take
    const done = new Set<string>()
    const claims = yield* watching(runs, take, done, new Set())
    this.#runs.faulty++
    if (claims.length === 0) for (const work of done) countIn(this.#before, work)
    return claims
  }

  /** Takes one run of the fix. Yields often. */
  *inFixed(runs: RunGenerator): Generator<void, void> {
    yield* watching(runs, runs.next(), this.#after, this.#kept)
    this.#runs.fixed++
  }

  get #missing(): string[] {
    return [...this.#before].flatMap(([work, runs]) =>
      runs > 1 && this.#kept.has(work) && !this.#after.has(work) ? work : [],
    )
  }
}

/** @param done gets what the run does @param seen gets all keys of its contexts */
function* watching<T>(
  { world, watch, model }: RunGenerator,
  run: Generator<void, T>,
  done: Set<string>,
  seen: Set<string>,
): Generator<void, T> {
  const values = model.nodes.map(() => new Map<string, string>())
  function look(node: number): void {
    const { role, kind } = model.nodes[node]
    const { context, chart } = world.localOf(node)
    for (const state of chart && !kind.isGenerated ? pathsIn(chart.value) : [])
      done.add(JSON.stringify({ role, state }))
    for (const [key, value] of chart ? Object.entries(context) : []) {
      const work = JSON.stringify({ role, key })
      // A handler that throws does no work.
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
      for (const node of model.nodes.keys()) look(node)
      watch.begin(setting)
    },
    after(move, step) {
      if (step && !step.silent) look(move.node)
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
