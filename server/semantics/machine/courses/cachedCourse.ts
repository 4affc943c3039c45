/** Courses of steps that are cached, and steps that repeat them. */

import type { Effects, Step } from '../../locals/steps.js'
import type { Pending } from '../../timers/timers.js'
import type { LocalStep } from '../localStep.js'
import type { CountingCourse } from './countingCourse.js'
import type { Course, Questions } from './course.js'

/** The course of steps from the same active states on events of one type. */
export interface CachedCourse {
  readonly course: Course
  /** First step with this course. */
  readonly found: LocalStep
  /** `undefined` if timers of the course depend on the context or the event. */
  questions: Questions | undefined
  /** Number of times that the questions have thrown an error, less the number of times that they have not; at least 0. */
  faults: number
  /** `undefined` until it is needed; `null` if the course has none. */
  counting: CountingCourse | null | undefined
  /** Number of repeated steps in turn that have led to a new local state. */
  fresh: number
  /** Last step with this course that was not silent. */
  last?: { readonly shape: object; readonly timers: readonly Pending[]; readonly step: Step }
}

/**
 * A step that can repeat with other contexts. It begins with the same active states and timers each time, and changes
 * them in the same way.
 */
export interface Repeated {
  readonly cached: CachedCourse
  readonly step: Step
  /** Latest effects, by node and by the receiver of their first message. */
  readonly effects: Map<string | undefined, Effects>[]
}
