/**
 * Fast path for a step that differs from an earlier one only in context, messages and observations: replays the code
 * path of that step (see codePath.ts), so that only the user's guards and actions run. A step that does anything else,
 * or throws, falls back to XState.
 *
 * Until a guard answers otherwise, a replay makes the same calls as XState would, in the same order. So it makes the
 * same choices, and those of a replay that is given up are the first ones of the real step.
 */

import type { AnyMachineSnapshot, EventObject } from 'xstate'
import { heedingRefusals } from '../../../../protocols/model/refusal.js'
import { getOrMake } from '../../../common/wire/collections.js'
import { restartFor } from '../../confinement/restart.js'
import { inAnyOrder } from '../../confinement/values/orders.js'
import { isInterruption } from '../choices/outcomes.js'
import { beginRun, retryRun } from '../choices/tape.js'
import {
  type CodePath,
  contextAlong,
  type End,
  recordCodePath,
  userCallsOf,
  withEnqueuedTimers,
} from '../machine/codePaths/codePath.js'
import type { DoubleRuns } from '../machine/doubleRuns.js'
import { NondeterminismError, type StepPlace } from '../machine/machineError.js'
import type { LocalState, LocalStateTable } from './localStateTable.js'
import { type Effects, Step } from './steps.js'

/** What triggers a step: the type of an event, or the index of a timer. */
type Cause = string | number

/** What the fast path needs from `StepMaker`. */
interface Maker {
  /** Records the guard and action calls that produced the current step. */
  asked(userCalls: CodePath, end: End): void
  /**
   * Does the step give the same result on copies of its objects? Only `true` is conclusive; `undefined` if not tried.
   */
  isSameWithCopies(before: number, event: EventObject, step: Step): boolean | undefined
  /** Interns the messages and observations of a step. @throws if these are not plain */
  outputs(node: number, end: End): Pick<Effects, 'sent' | 'observed' | 'observations'>
  /** Interns the effects. */
  effects(effects: Effects): Effects
}

/** The guard and action calls of a recorded XState step, and the step that resulted. */
interface Example {
  readonly userCalls: CodePath
  readonly step: Step
}

/** The recorded code paths for one node and one event type or timer, from local states that differ only in context. */
interface Fork {
  readonly examples: Example[]
  /** Number of recorded code paths, including those that cannot be followed. */
  recordings: number
}

/** Maximum number of code paths (sequences of guard and action calls) recorded for one {@link Fork}. */
const maxRecordings = 16
/** Each cache miss earns 1/8 of a recording, so recording never stops entirely. */
const creditOfMiss = 1 / 8

export class FastPath {
  /** Recording starts after `steps` steps, with an initial budget of `credit` recordings. Tests override both. */
  static start = { steps: 50, credit: 32 }
  /** True in a simulation. */
  sharesPaths = false
  /** Remaining budget of recordings. Each cache hit earns one more. */
  #credit = FastPath.start.credit
  /** The recorded code paths, indexed by owner, then by `LocalShape.family`, then by event type or timer. */
  readonly #forks: Map<Cause, Fork>[][] = []

  constructor(
    readonly table: LocalStateTable,
    readonly runs: DoubleRuns,
    readonly maker: Maker,
  ) {}

  /**
   * Replays a step of a node that is up; `undefined` if the caller must fall back to XState.
   *
   * @param where describes the step in an error
   * @throws NondeterminismError if a second run has another result
   */
  step(before: number, event: EventObject, cause: Cause, where: () => StepPlace): Step | undefined {
    const { node, shape } = this.table.all[before]
    const examples = this.#forks[this.#ownerOf(node)]?.[shape.family]?.get(cause)?.examples
    if (!examples?.length || !this.runs.repeats || !this.table.values.arePlain) return undefined
    const run = () => this.#replay(examples, before, event)
    let isRepeated = false
    const doSame = (one: Step | undefined, other: Step | undefined) => {
      isRepeated = true
      return one && other ? this.runs.doSame(one, other) : one === other
    }
    try {
      const step = this.table.values.forgotten ? inAnyOrder(run, doSame) : run()
      if (!step || !this.table.values.arePlain) return undefined
      const isSame = this.maker.isSameWithCopies(before, event, step)
      if (this.runs.counts() && !isRepeated && !isSame) {
        // If the run on copies differed, two more runs are needed to catch a result that alternates.
        const differs = !areEqual(step, run()) || (isSame === false && !areEqual(step, run()))
        if (differs) throw new NondeterminismError(where())
      }
      this.#credit++
      return step
    } catch (error) {
      // Another iteration order may simply have taken an unrecorded code path, so XState decides whether order matters.
      const order = restartFor(error, 'order')
      if (order && !order.isRemembered) return undefined
      throw error
    }
  }

  /** Called after a step that missed the fast path. Records its code path if the budget allows. */
  learn(before: number, event: EventObject, cause: Cause, step: Step): void {
    this.#credit += creditOfMiss
    if (this.runs.computed < FastPath.start.steps || this.#credit < 1) return
    if (!this.runs.repeats || !this.#mayFollow(step)) return
    const local = this.table.all[before]
    const fork = this.#fork(local, cause)
    if (fork.recordings === maxRecordings) return
    fork.recordings++
    this.#credit--
    const { stepper } = this.table.nodes[local.node]
    beginRun()
    const codePath = recordCodePath(stepper, local.snapshot as AnyMachineSnapshot, event)
    const userCalls = codePath && userCallsOf(codePath)
    if (!userCalls) return
    // Enqueued actions are not recorded. So keep the code path only if it reproduces the step.
    const example = { userCalls: withEnqueuedTimers(userCalls), step }
    if (areEqual(step, this.#replay([example], before, event))) fork.examples.push(example)
  }

  /** Does the code path determine the whole step? Not if a crash may split it. */
  #mayFollow({ next }: Step): boolean {
    const { node, chart, isSending } = this.table.all[next]
    const { breaksOff, onlyAtSyncs } = this.table.nodes[node]
    return (onlyAtSyncs ? !isSending : !breaksOff) && chart?.status === 'active'
  }

  #fork({ node, shape }: LocalState, cause: Cause): Fork {
    const forks = (this.#forks[this.#ownerOf(node)] ??= [])
    forks[shape.family] ??= new Map()
    return getOrMake(forks[shape.family], cause, () => ({ examples: [], recordings: 0 }))
  }

  /** Index in `#forks`. A simulation may have hundreds of nodes, so those of a role share their code paths. */
  #ownerOf(node: number): number {
    const { storage, breaksOff } = this.table.nodes[node]
    return this.sharesPaths && !storage && !breaksOff ? 0 : node + 1
  }

  /** Replays the first recorded code path whose guards all return what they did when it was recorded. */
  #replay(examples: readonly Example[], before: number, event: EventObject): Step | undefined {
    const { node, context } = this.table.all[before]
    const { stepper, breaksOff, storage } = this.table.nodes[node]
    beginRun()
    try {
      for (let i = 0; i < examples.length; i++) {
        if (i > 0) retryRun()
        const end = heedingRefusals(() => stepper.ask(contextAlong, examples[i].userCalls, context, event))
        if (!end) continue
        // Whether a crash may tear the write that is being synced depends on the data.
        if (breaksOff && end.synced && storage?.torn) return undefined
        this.maker.asked(examples[i].userCalls, end)
        return this.#adapt(examples[i].step, before, end)
      }
    } catch (error) {
      if (isInterruption(error)) throw error
      // If the machine is at fault, the fallback to XState hits the same error and reports it.
    }
    return undefined
  }

  /** Builds a step from a recorded one: the same states, timers and transitions, with a new context and new outputs. */
  #adapt({ next: like, effects }: Step, before: number, end: End): Step {
    const { table, maker } = this
    const { node, context } = table.all[before]
    const isQuiet = end.sent.length + end.observed.length === 0
    if (isQuiet && effects.silent && end.context === context && !end.synced) return new Step(before, effects)
    // A step without messages and observations can usually share the effects of the recorded step.
    const areQuiet = isQuiet && effects.sent.length + effects.observed.length === 0
    const { sent, observed, observations } = areQuiet ? effects : maker.outputs(node, end)
    const next = this.#localAfter(before, like, end)
    const { transitions, timers, handled } = effects
    const silent = next === before && isQuiet && !timers.put.some(({ from }) => from < 0)
    if (areQuiet && silent === effects.silent) return new Step(next, effects)
    const own = { sent, observed, observations, transitions, timers, handled, silent, failure: undefined }
    return new Step(next, maker.effects(own))
  }

  #localAfter(before: number, like: number, end: End): number {
    const { table } = this
    const { node, context, survivors } = table.all[before]
    const { storage } = table.nodes[node]
    if (!storage) return table.withContext(like, node, table.values.of(end.context, 'context'))
    const { chart, timerList, shape } = table.all[like]
    const surviving = storage.after(survivors!, context, end.synced, end.context)
    return table.up(node, { ...chart, context: end.context } as AnyMachineSnapshot, timerList, surviving, shape.input)
  }
}

const areEqual = (step: Step, other: Step | undefined): boolean =>
  other?.next === step.next && other.effects === step.effects
