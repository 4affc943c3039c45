import { defer, unwind } from '../../../../protocols/model/cleanups.js'
import { countLateProperties, refuseNesting } from '../../../../protocols/model/nesting.js'
import { heedingRefusals, propertyError } from '../../../../protocols/model/refusal.js'
import { errorMessage, withStackOf } from '../../../common/util/errors.js'
import { restartFor } from '../restart.js'
import { asUserCode } from '../timeouts.js'
import { checkWrites, takeWrite } from './inPlace/traps.js'
import { showClock } from './nodeClock.js'
import { inAnyOrder } from './orders.js'
import { running } from './running.js'

/**
 * Runs a function of a property.
 *
 * @param name name of the property
 * @param isSame are two results equal?
 * @throws Restart if the result depends on an order that the search ignores
 * @throws ProtocolError if the function fails. The error names the property, and has the stack of the function.
 */
export function evaluate<T>(name: string, run: () => T, isSame?: (one: T, other: T) => boolean): T {
  showClock(undefined)
  const outer = running.property
  running.property = name
  takeWrite()
  const level = defer(() => {
    running.property = outer
  })
  try {
    const made = countLateProperties()
    const result = asUserCode(() => heedingRefusals(() => inAnyOrder(run, isSame)))
    if (countLateProperties() !== made) asUserCode(() => refuseNesting(() => (isSame ?? Object.is)(result, run())))
    checkWrites()
    return result
  } catch (thrown) {
    const cause = takeWrite() ?? thrown
    if (restartFor(cause, 'order')) throw cause
    const fault = errorMessage(cause)
    const advice = fault.includes('getSnapshot is not a function')
      ? '. In a property, a ref has only its id. The child is node.children[ref.id].'
      : ''
    const error = propertyError(name, ` failed: ${fault}${advice}`, { cause })
    if (cause instanceof Error) error.stack = withStackOf(cause, `${error.name}: ${error.message}`)
    throw error
  } finally {
    unwind(level)
  }
}
