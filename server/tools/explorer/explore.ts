/** `explore(protocol)`: begins a walk through the behaviours of a protocol. */

import { type Machines, type Protocol, ProtocolError, type RunStep, type View } from '../../../protocols/model/index.js'
import { call, signal } from '../../../protocols/model/validation/shape.js'
import { validateOptions } from '../../../protocols/model/validation/validation.js'
import type { Exploration } from '../../common/report/exploring/exploring.js'
import type { Trace } from '../../common/report/trace/trace.js'
import { holdingPatches, inTask } from '../../engine/confinement/index.js'
import { fromFields } from '../../engine/following/index.js'
import { placed, withTick } from '../../engine/semantics/index.js'
import { Walk } from './walk.js'

/** Options of `explore`: where the walk begins. */
export interface ExploreOptions<R extends Machines = Machines> {
  /** Steps to take first: a trace from a report, or steps in the form that `replay` takes. Default: none. */
  readonly from?: Trace | readonly RunStep[]
  /** Length of a tick in milliseconds, if the steps are those of a trace with a finer one than the protocol's. */
  readonly tick?: number
  /** Condition on a global state. The walk then takes the shortest path to a state that satisfies it. */
  readonly reach?: (state: View<R>) => boolean
  /** Aborts the search for a state that satisfies `reach`. */
  readonly signal?: AbortSignal
}

/**
 * Begins a walk through the behaviours of a protocol. In a notebook, the output of the cell lets you choose the next
 * action, go back, try another action, and search for states.
 *
 * @returns the first output of the walk: the trace so far, the possible actions, and the values of the properties
 * @throws ProtocolError when a step cannot be taken, no state satisfies `reach`, or the protocol is at fault
 * @example await explore(raft)
 * @example await explore(raft, { reach: ({ server }) => server.filter((node) => node.matches('leader')).length === 2 })
 */
export async function explore<R extends Machines, P extends string>(
  protocol: Protocol<R, P>,
  options: ExploreOptions<R> = {},
): Promise<Exploration> {
  const walk = await holdingPatches(() => walkOf(protocol as unknown as Protocol, options as ExploreOptions))
  return inTask(() => walk.exploration(''))
}

const fields = { ...fromFields, reach: call, signal }

/** The walk that {@link explore} begins. */
export async function walkOf(protocol: Protocol, options: ExploreOptions = {}): Promise<Walk> {
  validateOptions<ExploreOptions>('explore', options, fields)
  const { from = [], reach, signal, tick } = options
  const callers = new Error().stack ?? ''
  try {
    const walk = await inTask(() =>
      'steps' in from ? followTrace(protocol, from) : takeSteps(withTick(protocol, tick), from),
    )
    if (reach) {
      const { steps, text } = await walk.reach(reach as (state: never) => boolean, {
        anywhere: options.from === undefined,
        ...(signal && { signal }),
      })
      if (steps === undefined && !signal?.aborted) throw new ProtocolError(text)
    }
    return walk
  } catch (error) {
    throw error instanceof ProtocolError ? placed(error, protocol.declaredAt, callers) : error
  }
}

function followTrace(protocol: Protocol, trace: Trace): Walk {
  const { walk, taken } = Walk.following(protocol, trace)
  if (taken === trace.steps.length) return walk
  const { text } = trace.steps[taken]
  throw new ProtocolError(`Step ${taken + 1} of the trace cannot happen in "${protocol.name}" as it is now: ${text}.`)
}

function takeSteps(protocol: Protocol, steps: readonly RunStep[], variants?: readonly Protocol[]): Walk {
  const walk = new Walk(protocol, undefined, steps)
  try {
    walk.takeAll(steps)
    return walk
  } catch (error) {
    const [next, ...others] = variants ?? walk.otherNumberings(protocol, steps)
    if (!next) throw error
    try {
      return takeSteps(next, steps, others)
    } catch {
      throw error
    }
  }
}
