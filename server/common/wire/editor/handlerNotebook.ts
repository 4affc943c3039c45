/** Messages for *Check This Function*: from a function that uses PostgreSQL or Redis to its first notebook. */
import type { RequestOf } from './messages.js'

export interface FileText {
  /** Absolute. */
  readonly path: string
  readonly text: string
}

/** An exported function that uses a client for which there is a stand-in. */
export interface FileHandler {
  /** `default` for the default export. */
  readonly name: string
  /** Offset of its declaration. */
  readonly start: number
}

/** The stand-in for each package, by the name of the function that makes it. */
export const standInsByImport: Readonly<Record<string, 'postgres' | 'redis' | undefined>> = {
  pg: 'postgres',
  postgres: 'postgres',
  knex: 'postgres',
  '@prisma/adapter-pg': 'postgres',
  'drizzle-orm/node-postgres': 'postgres',
  'drizzle-orm/postgres-js': 'postgres',
  ioredis: 'redis',
  redis: 'redis',
  '@redis/client': 'redis',
}

export const handlersInFile: RequestOf<FileText, readonly FileHandler[]> = { method: 'protocolNotebook/handlersInFile' }

/** Returns the notebook that runs a function twice at once; `null` if there is no such function. Writes nothing. */
export const handlerNotebook: RequestOf<FileText & { readonly name: string }, FileText | null> = {
  method: 'protocolNotebook/handlerNotebook',
}
