/** Tells `quickStart.ts` when to write V8's code caches. */
import type { EventEmitter } from 'node:events'

/** An event of `process`, because the bundles and their launcher each have a copy of this module. */
export const warmedUp: string = 'protocol-notebook:warmedUp'

/** Writes the missing code caches of this thread now, or only that of one bundle. Call it after typical work. */
export const storeCode = (bundle?: string): void => void (process as EventEmitter).emit(warmedUp, bundle)
