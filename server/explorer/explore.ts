/** `explore(protocol)`: begins a walk through the behaviours of a protocol. */

import { type Machines, type Protocol, ProtocolError } from '../../protocols/model/index.js'
import { placed } from '../semantics/index.js'
import type { Exploration } from '../wire/exploring/exploring.js'
import type { ExploreOptions } from './options.js'
import { validateExploring } from './validation.js'
import { Walk } from './walk.js'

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
  return (await walkOf(protocol as unknown as Protocol, options as ExploreOptions)).exploration('')
}

/** The walk that {@link explore} begins. */
export async function walkOf(protocol: Protocol, options: ExploreOptions = {}): Promise<Walk> {
  validateExploring(options)
  const { from = [], reach, signal } = options
  const callers = new Error().stack ?? ''
  try {
    const walk = 'steps' in from ? new Walk(protocol, from.property, from.tick) : new Walk(protocol)
    if ('steps' in from) {
      const taken = walk.follow(from)
      if (taken < from.steps.length) {
        const { text } = from.steps[taken]
        throw new ProtocolError(
          `Step ${taken + 1} of the trace cannot happen in "${protocol.name}" as it is now: ${text}.`,
        )
      }
    } else from.forEach((step, index) => void walk.take(step, `Step ${index + 1}`))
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
