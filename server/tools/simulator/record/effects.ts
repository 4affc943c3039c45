/** Counts what the parts of a scenario have done, so that the report can tell what happened. */
import { getOrMake } from '../../../common/util/collections.js'

/** Entries, recorded faults and workloads go by their index, the others by name. */
export type Subject =
  `${'entry' | 'recorded' | 'workload'} ${number}` | `${'chaos' | 'fault' | 'input' | 'stalled client'} ${string}`

export interface Effect {
  /** How often the subject was due, and how often it then took effect. */
  due: number
  hits: number
  /** Number of runs in which it took effect. */
  runs: number
}

export class Effects {
  readonly all = new Map<Subject, Effect>()
  /** Those of inputs, by role and type, because their subjects take long to build. */
  readonly #ofInputs = new Map<string, Map<string, Effect>>()

  of(subject: Subject): Effect {
    return getOrMake(this.all, subject, () => ({ due: 0, hits: 0, runs: 0 }))
  }

  /** Counts one occasion in a single run. */
  note(subject: Subject, hasEffect = true): void {
    count(this.of(subject), hasEffect)
  }

  noteInput(type: string, role: string): void {
    const ofRole = getOrMake(this.#ofInputs, role, () => new Map())
    count(
      getOrMake(ofRole, type, () => this.of(`input ${type} of ${role}`)),
      true,
    )
  }

  /** Counts an occasion whose effect may come later. @returns a function to call then, once or more */
  due(subject: Subject): () => void {
    const effect = this.of(subject)
    effect.due++
    let isHit = false
    return () => {
      if (!isHit) effect.hits++
      isHit = true
      effect.runs = 1
    }
  }

  addRun(effects: readonly (readonly [Subject, Effect])[]): void {
    for (const [subject, { due, hits, runs }] of effects) {
      const sum = this.of(subject)
      sum.due += due
      sum.hits += hits
      sum.runs += runs
    }
  }
}

function count(effect: Effect, hasEffect: boolean): void {
  effect.due++
  if (!hasEffect) return
  effect.hits++
  effect.runs = 1
}
