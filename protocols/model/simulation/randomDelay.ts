/** Delays of machines that are drawn from a distribution. */
import type { ActionArgs, EventObject, MachineContext } from 'xstate'
import { withClosure } from '../actions/action.js'
import type { Range } from '../timing.js'
import type { Distribution } from './distribution.js'
import { drawUnseeded, supportOf } from './sampling.js'
import { distribution } from './validation.js'

const brand = Symbol.for('protocol-notebook.randomDelay')

/**
 * A named delay of a machine that is drawn at random. A simulation draws a time for each timer; a timed check tries
 * every time that can be drawn, however unlikely. The ends of a `uniform` range are whole milliseconds.
 *
 * @param range a distribution of milliseconds, or a function of `{ context, event }` that returns one
 * @throws if `range` is neither
 * @example delays: { election: randomDelay(uniform(150, 300)) }
 * @example delays: { retry: randomDelay(({ context }) => uniform(0, 100 * 2 ** context.attempts)) }
 */
export function randomDelay<C extends MachineContext, X extends EventObject, E extends EventObject>(
  range: Exclude<Distribution, number> | ((args: ActionArgs<C, X, E>) => Distribution),
): (args: ActionArgs<C, X, E>) => number {
  // Otherwise `randomDelay(150, 300)` would always wait for 150 ms.
  if (typeof range === 'number')
    throw new Error('randomDelay() takes a distribution, as in randomDelay(uniform(150, 300)).')
  if (typeof range !== 'function') {
    distribution(range, 'The argument of randomDelay()', (message) => {
      throw new Error(message)
    })
  }
  const rule = typeof range === 'function' ? range : withClosure({ range }, () => range)
  // Runs only under XState's own `createActor`: simulations and checks use the distribution.
  const draw = withClosure({ range }, (args: ActionArgs<C, X, E>) => drawUnseeded(rule(args)))
  return Object.assign(draw, { [brand]: rule })
}

type Rule = (args: unknown) => Distribution

/** Returns the distribution of a delay that {@link randomDelay} made, as a function; `undefined` for other delays. */
export const distributionOf = (delay: unknown): Rule | undefined =>
  typeof delay === 'function' ? (delay as { [brand]?: Rule })[brand] : undefined

/** Returns the range of a delay that {@link randomDelay} made, as a function; `undefined` for other delays. */
export const rangeOf = (delay: unknown): ((args: unknown) => Range) | undefined => {
  const rule = distributionOf(delay)
  return rule && ((args) => supportOf(rule(args)))
}
