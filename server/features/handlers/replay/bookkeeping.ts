/**
 * An ORM draws ids for its queries and transactions, and reads the time for its log. These values reach no statement. So
 * they are no part of a run's history, where they would multiply its states, and would need `now` and `random`.
 */
import type { AnyFunction } from '../../../engine/code/functions.js'
import { callersOf } from '../../../engine/code/scripts.js'

/** protocols/drivers/prisma.ts makes the ids and times of Prisma's `@default`. */
const files = /node_modules[\\/](knex|kysely|@prisma[\\/]client)[\\/]/

/** The ORM that has called a function, directly or through Node.js. @param depth how many frames may lie between */
export function ormCalling(callee: AnyFunction, depth = 0): string | undefined {
  const names = callersOf(callee, depth + 1).map((site) => site.getFileName() ?? 'node:')
  return files.exec(names.find((name) => !name.startsWith('node:')) ?? '')?.[1].replace('\\', '/')
}

/** The values of one replay. Times stand still, and the others do not repeat. */
export class Bookkeeping {
  #count = 0

  draw(source: string): unknown {
    const count = ++this.#count
    if (source === 'Math.random') return (count * Math.SQRT2) % 1
    if (source === 'randomUUID') return `00000000-0000-4000-8000-${String(count).padStart(12, '0')}`
    return source === 'getRandomValues' ? [] : 0
  }
}
