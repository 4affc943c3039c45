/** Caches the analyses of actions, which are slow. */
import type { AnyFunction } from '../values/scopes.js'
import type { Info } from './conduct.js'
import { type Reading, readAction } from './reading/reader.js'

export class Readings {
  /** Analyses of enqueued functions, by source text: each step creates new closures. */
  readonly #general = new Map<string, Reading>()

  /** @param allowsOwn see {@link readAction} */
  constructor(
    readonly allowsOwn: boolean,
    readonly known = new WeakMap<AnyFunction, Reading>(),
  ) {}

  of(action: AnyFunction, { system }: Info, isEnqueued = false): Reading {
    const known = (isEnqueued && this.#general.get(action.toString())) || this.known.get(action)
    if (known) return known
    const reading = readAction(action, system, this.allowsOwn)
    this.known.set(action, reading)
    if (isEnqueued && reading.isGeneral) this.#general.set(action.toString(), reading)
    return reading
  }
}
