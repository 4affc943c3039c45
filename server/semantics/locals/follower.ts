/**
 * Takes steps of a check along the courses of earlier ones (see course.ts), so that only the guards and actions of the
 * author run. A step that does anything else, or fails, is left to XState.
 */
import type { AnyMachineSnapshot, AnyStateMachine, EventObject } from 'xstate'
import { Courses, contextAlong, type End, type Questions, questionsOf } from '../machine/courses/course.js'
import type { DoubleRuns } from '../machine/doubleRuns.js'
import { NondeterminismError } from '../machine/machineError.js'
import { inAnyOrder, OrderMatters, OrderRemembered } from '../values/orders.js'
import type { LocalState, LocalStateTable } from './localStateTable.js'
import { type Effects, Step } from './steps.js'

/** Type of an event, or index of a timer. */
type Cause = string | number

/** The part of the maker of steps that a follower needs. */
interface Maker {
  /** Notes the questions by which a step was taken. */
  asked(questions: Questions): void
  /** Has the step the same result with copies of its objects? `true` is certain; `undefined` if it has not run. */
  isSameWithCopies(before: number, event: EventObject, step: Step): boolean | undefined
  /** Messages and observations, as the tables know them. @throws if these are not plain */
  outputs(node: number, end: End): Pick<Effects, 'sent' | 'observed' | 'observations'>
  /** The shared object for these effects. */
  effects(effects: Effects): Effects
}

/** A course, and a step of XState that took it. */
interface Example {
  readonly questions: Questions
  readonly step: Step
}

/** Steps of one node on one cause, from local states that differ only in the context. */
interface Fork {
  readonly examples: Example[]
  /** Number of recorded courses, including those that cannot be followed. */
  recordings: number
}

/** Limit on {@link Fork.recordings}. */
const mostRecordings = 16
/** Credit that a step of XState earns, so that recording goes on slowly where it has not paid yet. */
const creditOfMiss = 1 / 8

export class Follower {
  /** Number of steps of a model after which courses are recorded, and the first credit. Tests set other numbers. */
  static start = { steps: 50, credit: 32 }
  /** Number of courses that may be recorded. Each step that follows a course pays for one more. */
  #credit = Follower.start.credit
  readonly #courses = new Map<AnyStateMachine, Courses>()
  /** By node, by the number of the shape, and by cause. */
  readonly #forks: Map<Cause, Fork>[][] = []

  constructor(
    readonly table: LocalStateTable,
    readonly runs: DoubleRuns,
    readonly maker: Maker,
  ) {}

  /**
   * Step of a node that is up; `undefined` if XState has to take it.
   *
   * @param where describes the step in an error
   * @throws NondeterminismError if a second run has another result
   */
  step(before: number, event: EventObject, cause: Cause, where: () => string): Step | undefined {
    const { node, shape } = this.table.all[before]
    const examples = this.#forks[node]?.[shape.number]?.get(cause)?.examples
    if (!examples?.length || !this.runs.repeats || !this.table.values.arePlain) return undefined
    const run = () => this.#along(examples, before, event)
    let isRepeated = false
    const doSame = (one: Step | undefined, other: Step | undefined) => {
      isRepeated = true
      return one !== undefined && other !== undefined && this.runs.doSame(one, other)
    }
    try {
      const step = this.table.values.forgotten ? inAnyOrder(run, doSame) : run()
      if (!step || !this.table.values.arePlain) return undefined
      const isSame = this.maker.isSameWithCopies(before, event, step)
      if (this.runs.counts() && !isRepeated && !isSame) {
        // If the run with copies has failed, one more is not enough to show a result that alternates.
        const differs = !areEqual(step, run()) || (isSame === false && !areEqual(step, run()))
        if (differs) throw new NondeterminismError(where())
      }
      this.#credit++
      return step
    } catch (error) {
      // Another order may only have taken a course that is not recorded. So XState decides whether the order matters.
      if (error instanceof OrderMatters && !(error instanceof OrderRemembered)) return undefined
      throw error
    }
  }

  /** Notes a step that XState has taken. Its course is recorded if there is credit. */
  learn(before: number, event: EventObject, cause: Cause, step: Step): void {
    this.#credit += creditOfMiss
    if (this.runs.computed < Follower.start.steps || this.#credit < 1) return
    if (!this.runs.repeats || !this.#mayFollow(step)) return
    const local = this.table.all[before]
    const fork = this.#fork(local, cause)
    if (fork.recordings === mostRecordings) return
    fork.recordings++
    this.#credit--
    const questions = this.#questions(local, event)
    if (!questions) return
    // The course does not have actions that were enqueued, such as a timer. Then it does not give the same step.
    const example = { questions, step }
    if (areEqual(step, this.#along([example], before, event))) fork.examples.push(example)
  }

  /**
   * Does the course say everything about a step? Not if it depends on syncs or on messages that wait. And XState repeats
   * eventless transitions until they change nothing, which depends on more than guards.
   */
  #mayFollow({ next, transitions }: Step): boolean {
    const { node, chart } = this.table.all[next]
    const { storage, breaksOff } = this.table.nodes[node]
    return (
      !storage && !breaksOff && chart?.status === 'active' && transitions.every(({ eventType }) => eventType !== '')
    )
  }

  #fork({ node, shape }: LocalState, cause: Cause): Fork {
    this.#forks[node] ??= []
    this.#forks[node][shape.number] ??= new Map()
    const forks = this.#forks[node][shape.number]
    const fork = forks.get(cause) ?? { examples: [], recordings: 0 }
    forks.set(cause, fork)
    return fork
  }

  #questions({ node, snapshot }: LocalState, event: EventObject): Questions | undefined {
    const { stepper } = this.table.nodes[node]
    const courses = this.#courses.get(stepper.machine) ?? new Courses(stepper.machine, 'timed')
    this.#courses.set(stepper.machine, courses)
    const course = courses.of(stepper, snapshot as AnyMachineSnapshot, event)
    return course && questionsOf(course)
  }

  /** Step on the course of the first example whose guards give the same answers. */
  #along(examples: readonly Example[], before: number, event: EventObject): Step | undefined {
    const { node, context } = this.table.all[before]
    const { stepper } = this.table.nodes[node]
    try {
      for (let i = 0; i < examples.length; i++) {
        const end = stepper.ask(contextAlong, examples[i].questions, context, event)
        if (!end) continue
        this.maker.asked(examples[i].questions)
        return this.#like(examples[i].step, before, end)
      }
    } catch {
      // If it is a fault of the machine, XState runs into it, too, and reports it.
    }
    return undefined
  }

  /** Step with the states, timers and transitions of another one. */
  #like({ next: like, effects }: Step, before: number, end: End): Step {
    const { table, maker } = this
    const { node, context } = table.all[before]
    const isQuiet = end.sent.length + end.observed.length === 0
    if (isQuiet && effects.silent && end.context === context) return new Step(before, effects)
    // A step without messages and observations mostly has the very effects of the other one.
    const areQuiet = isQuiet && effects.sent.length + effects.observed.length === 0
    const { sent, observed, observations } = areQuiet ? effects : maker.outputs(node, end)
    const next = table.withContext(like, node, table.values.of(end.context, 'context'))
    const { transitions, timers, handled } = effects
    const silent = next === before && isQuiet && !timers.put.some(({ from }) => from < 0)
    if (areQuiet && silent === effects.silent) return new Step(next, effects)
    return new Step(next, maker.effects({ sent, observed, observations, transitions, timers, handled, silent }))
  }
}

const areEqual = (step: Step, other: Step | undefined): boolean =>
  other?.next === step.next && other.effects === step.effects
