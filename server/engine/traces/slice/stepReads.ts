/** Finds the keys and fields that decide a step of a run, by trying other values for them. */

import { union } from 'es-toolkit'
import { actsOn } from '../../../common/report/trace/actions.js'
import { keyOfChange } from '../../../common/report/trace/changes.js'
import type { Trace } from '../../../common/report/trace/trace.js'
import { appendTo } from '../../../common/util/collections.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { evidenceOf } from '../../../common/wording/trace/notes/evidence.js'
import { tryBriefly } from '../../confinement/index.js'
import { localEventOf } from '../../semantics/index.js'
import type { Replayed } from '../explain/replayed.js'
import { keyOf } from '../reason/facts.js'
import { OtherValues, variantsOf } from './otherValues.js'
import { type RelevantValues, StepTrials } from './stepTrials.js'

/** Work limits: trials in total, steps of one kind that are tried, and states from which other values are taken. */
const maxTrials = 2500
const maxTriedAlike = 3
const maxStates = 400

export interface Reads {
  /** Of the context before the step. */
  readonly keys: readonly string[]
  readonly fields: readonly string[]
  /** The keys that the step writes, and that its own `always` transitions then read. */
  readonly ownKeys: readonly string[]
  /** For the call of a service that changes nothing: the keys that decide its answer. */
  readonly answeredBy: readonly string[]
}

export class StepReads {
  trials = 0
  readonly #others: OtherValues
  /** By the kind of a step. */
  readonly #tried = new Map<string, Reads[]>()
  /** By node and name: the event of a timer. */
  readonly #timers = new Map<string, string>()

  constructor(
    readonly trace: Trace,
    readonly replayed: Replayed,
    readonly kinds: readonly string[],
  ) {
    this.#others = new OtherValues(replayed, maxStates)
  }

  /** A step that merely repeats reads what the others have read. @returns `undefined` if it cannot be tried */
  of(number: number, relevant: RelevantValues): Reads | undefined {
    const { action, changes, taken = [] } = this.trace.steps[number - 1]
    const kind = `${this.kinds[number - 1]} ${Boolean(relevant.fieldsOfType)}`
    const alike = this.#tried.get(kind) ?? []
    if (alike.length >= maxTriedAlike || (alike.length > 0 && this.trials >= maxTrials)) {
      const all = (part: 'keys' | 'fields') => alike.map((each) => each[part]).reduce(union)
      return { ...alike[0], keys: all('keys'), fields: all('fields') }
    }
    const reads = this.#try(number, relevant, (trials, node): Reads | undefined => {
      const { model } = this.replayed
      const { id, kind } = model.nodes[node]
      if (!trials.isPossible()) return undefined
      const changed = (changes[id] ?? []).map(keyOfChange)
      const byAlways = taken.some(({ on }) => on === 'always') ? trials.keysReadByAlways() : undefined
      const keys = Object.keys(model.localStates.all[trials.local].context).filter(
        (key) =>
          !kind.hidden?.keys.includes(key) &&
          this.#others.ofKey(number - 1, node, key).some((value) => trials.turnsWithKey(key, value)),
      )
      const fields = ('message' in action ? trials.fieldsRead() : []).filter((path) => {
        const values = this.#others.ofField(trials.event, path)
        return values.length === 0 || values.some((value) => trials.turnsWithField(path, value))
      })
      const isAnswer = changed.length === 0 && kind.methods && !kind.isReadyMade
      const ownKeys = changed.flatMap((key) => (key && byAlways?.has(key) ? key : []))
      return { keys, fields, ownKeys, answeredBy: isAnswer ? this.#answeredBy(trials) : [] }
    })
    if (reads) appendTo(this.#tried, kind, reads)
    return reads
  }

  /** Remembers the timer that fires in a step, for {@link setsTimer}. */
  watchTimer(number: number, name: string): void {
    const { action } = this.trace.steps[number - 1]
    this.#timers.set(`${actsOn(action)} ${name}`, keyOf(this.#eventOf(number)?.event))
  }

  /** A trace does not show that a step sets a pending timer again, as a heartbeat does. Only taking the step does. */
  setsTimer(number: number, name: string): boolean {
    const { action, taken } = this.trace.steps[number - 1]
    const node = actsOn(action)!
    if (!evidenceOf(this.trace).states[number - 1][node].timers.includes(name)) return true
    const event = this.#timers.get(`${node} ${name}`)
    const sets = (trials: StepTrials) => trials.timersSet().some((timer) => keyOf(timer.event) === event)
    return Boolean(taken && this.#try(number, { keys: [] }, sets))
  }

  #answeredBy(trials: StepTrials): string[] {
    const { context } = this.replayed.model.localStates.all[trials.local]
    return Object.entries(context).flatMap(([key, value]) =>
      variantsOf(value).some((other) => trials.turnsWithKey(key, other)) ? key : [],
    )
  }

  #eventOf(number: number) {
    const { model, states, coded } = this.replayed
    return localEventOf(model, coded[number - 1], states[number - 1].locals)
  }

  #try<T>(number: number, relevant: RelevantValues, use: (trials: StepTrials, node: number) => T): T | undefined {
    const { model, states } = this.replayed
    const given = this.#eventOf(number)
    // A handler keeps its state in its history, which the messages of the trace repeat.
    if (!given || model.nodes[given.node].kind.isReplayed || this.trials >= maxTrials) return undefined
    const local = states[number - 1].locals[given.node]
    if (model.localStates.all[local].chart?.status !== 'active') return undefined
    const trials = new StepTrials(model, local, given.event, relevant)
    const done = unlessThrown(() => tryBriefly(() => ({ result: use(trials, given.node) })))
    // The next step would probably hang, too.
    this.trials = done ? this.trials + trials.count : maxTrials
    return done?.result
  }
}
