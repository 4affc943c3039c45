import { BlockedEffect, guardedSetUp } from '../../confinement/index.js'

/**
 * Calls a function that creates a machine, and returns its result. Writing a file, using the network, starting a process
 * and calling a native addon throw an error, in the function and in all that it schedules.
 *
 * @example machine: withoutEffects(() => createJobMachine('nightly'))
 */
export function withoutEffects<T>(create: () => T): T {
  if (typeof create !== 'function')
    throw new TypeError('withoutEffects takes a function, as in withoutEffects(() => createJobMachine()).')
  try {
    const result = guardedSetUp(create)
    return result instanceof Promise ? (result.catch(rethrowWithCreationAdvice) as T) : result
  } catch (error) {
    return rethrowWithCreationAdvice(error)
  }
}

function rethrowWithCreationAdvice(error: unknown): never {
  if (error instanceof BlockedEffect) {
    error.message =
      `${error.what} is not allowed while a machine is created for a check: move it into an action of the machine, ` +
      'or pass a stub for what does it. To let it happen, remove withoutEffects(...) around the call.'
  }
  throw error
}
