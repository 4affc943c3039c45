import { isOutOfMemory as isOfCore } from './core/coreMemory.js'

/** Is the error a failed allocation? V8 throws a RangeError for an array buffer that is too large; the core traps. */
export const isOutOfMemory = (error: unknown): boolean =>
  isOfCore(error) ||
  (error instanceof RangeError && /allocat|Invalid typed array length|Array buffer/i.test(error.message))
