import type { SearchExtension } from '../../engine/search/assemble.js'
import type { Reduction, ViolatingLoop } from '../../engine/search/parts.js'
import type { Search } from '../../engine/search/search.js'
import type { NormalForms } from '../../engine/search/storage/normalForms.js'
import {
  ActionKind,
  actionOf,
  type CodedAction,
  type Counters,
  copyInto,
  copyOf,
  type Step,
  type SuccessorSink,
  type VectorPair,
} from '../../engine/semantics/index.js'
import { inBatches } from './probeSites.js'
import { roundInWhichLoopBreaks } from './realLoop.js'
import { GrowingRefused, ShiftInvariance } from './shiftInvariance.js'

export const relativeNumbers: SearchExtension = {
  extend: ({ model }) => ({
    relative: model.relative,
    reductions: ({ search, store }) => (store.normal ? [new RelativeReduction(search, store.normal)] : []),
  }),
}

/** A batch cannot be interrupted, so it also ends after this many runs of the user's code. */
const maxBatch = { states: 256, runs: 128 }

/**
 * The reduction for machines that read clocks, or have numbers that only grow. The store merges states that differ only
 * by a uniform shift of all these numbers, so that there are finitely many. The stored states are real ones, and
 * {@link ShiftInvariance} tests that the shift does not matter.
 */
class RelativeReduction implements Reduction, SuccessorSink {
  readonly shiftsNumbers = true
  /** A copy of the state being expanded, kept to test the observers for shift invariance. */
  readonly #expandedState: VectorPair
  #sink: SuccessorSink | undefined
  #cachedInvariance: ShiftInvariance | undefined

  constructor(
    readonly search: Search,
    readonly normal: NormalForms,
  ) {
    this.#expandedState = copyOf(search.successors)
    // Double-run only a few steps to detect hidden state: `ShiftInvariance` repeats steps, and so detects it too.
    search.model.localStates.runs.twice = 500
  }

  /** Created lazily: if the initial states settle all properties, shift invariance need not be assumed or tested. */
  get #invariance(): ShiftInvariance {
    this.#cachedInvariance ??= new ShiftInvariance(this.search.model, this.search.states)
    return this.#cachedInvariance
  }

  /**
   * Expands several states of the level, so that their probes share a timeout. Not after an error, when `Levels` needs
   * to know which state has failed.
   */
  advance(): boolean {
    const { search } = this
    const { expander, model } = search
    if (search.schedule.deferredError) return false
    const end = Math.min(expander.cursor + maxBatch.states, search.levelEnds.at(-1)!)
    const invariance = this.#invariance
    const { computed } = model.localStates
    const isFull = () => invariance.pendingRuns + model.localStates.computed - computed >= maxBatch.runs
    invariance.inOneBatch(() => {
      do expander.advance(expander.cursor + 1, end)
      while (expander.cursor < end && !search.stopped && !isFull())
    })
    return true
  }

  verifyState(state: VectorPair, number: number): void {
    if (this.search.model.observers.all.length > 0) copyInto(this.#expandedState, state)
    this.normal.relative.gaps?.note(state)
    this.normal.load(state, number)
    this.#invariance.compareState(this.normal.loaded, this.normal.loadedConfiguration)
  }

  verifyStep(before: VectorPair, action: CodedAction, after: VectorPair): boolean {
    this.#invariance.compareTransition(
      before,
      after,
      actionOf(this.search.model, action, before.configuration[action.a]),
    )
    return true
  }

  verifyCut(state: VectorPair): void {
    this.#invariance.compareExcludedState(state)
  }

  *verifyLoop(violation: ViolatingLoop): Generator<void, void> {
    const { protocol } = this.search.model
    const round = protocol.growing && (yield* roundInWhichLoopBreaks(this.search, violation))
    if (!round) return
    const { property } = violation
    const what = `a loop that seems to violate “${property}” ends in round ${round}`
    throw new GrowingRefused(protocol, { what, property })
  }

  expand(_state: number, sink: SuccessorSink): boolean {
    const { model, successors } = this.search
    const mayCut = model.protocol.growing?.apart !== undefined || this.normal.relative.gaps
    if (model.observers.all.length === 0 && !mayCut) return false
    this.#sink = sink
    successors.expand(this)
    return true
  }

  successor(kind: number, a: number, b: number, step: Step | undefined): boolean {
    const { search } = this
    if (step?.observations) this.#invariance.compareObservers(this.#expandedState, step.observations)
    const { relative } = this.normal
    const isInside = relative.isInside(search.successors)
    if (isInside && !relative.gaps?.cuts(search.successors)) return this.#sink!.successor(kind, a, b, step)
    search.generated++
    search.outside++
    if (isInside) (search.model.protocol.growing as Counters).gaps!.hasCut = true
    else search.border.isCutByApart = true
    return true
  }
}

/**
 * The states of a finished search that are reachable if nodes act only at multiples of `grain` and no clock drifts. In
 * other states, the moment of an earlier step may look like a constant of the code. Yields often.
 * @param starts initial states of these runs
 * @param grain greatest common divisor of the protocol's time constants, in milliseconds
 */
export function* statesOnGrain(search: Search, starts: readonly number[], grain: number): Generator<void, number[]> {
  const { tick, drifts } = search.model.clock!
  if (tick >= grain && !drifts) return Array.from({ length: search.states.size }, (_, state) => state)
  const ticks = grain % tick === 0 ? grain / tick : 1
  /** The states after one action; after an exact tick only, if `onlyTicks`. */
  const successorsOf = (state: number, onlyTicks: boolean) => {
    const found: { readonly state: number; readonly isTick: boolean }[] = []
    search.load(state)
    search.successors.expand({
      successor(kind, way) {
        const isTick = kind === ActionKind.tick
        if (isTick ? way === 0 : !onlyTicks) found.push({ state: search.find(), isTick })
        return true
      },
    })
    return found.filter((each) => each.state >= 0)
  }
  const reached = new Set(starts)
  yield* inBatches(reached, (from) => {
    for (let { state, isTick } of successorsOf(from, false)) {
      for (let passed = 1; isTick && passed < ticks; passed++) {
        // A tick that changes nothing has no action, so the state stays the same.
        state = successorsOf(state, true)[0]?.state ?? state
      }
      reached.add(state)
    }
    return true
  })
  return [...reached]
}
