/** Messages for *Check This Function*: from a function that uses PostgreSQL or Redis to its first notebook. */
import type { RequestOf } from './messages.js'

export interface FileText {
  /** Absolute. */
  readonly path: string
  readonly text: string
}

/** An exported function that uses a client for which there is a stand-in. */
export interface FileHandler {
  /** `default` for the default export, `Class.method` for a method, `POST /orders` for a route. */
  readonly name: string
  /** Offset of its declaration. */
  readonly start: number
}

export type StandIn = 'postgres' | 'redis'

/** The stand-in for each package, by the name of the function that makes it. */
export const standInsByImport: Readonly<Record<string, StandIn | undefined>> = {
  pg: 'postgres',
  postgres: 'postgres',
  knex: 'postgres',
  kysely: 'postgres',
  '@prisma/client': 'postgres',
  '@prisma/client/runtime/client': 'postgres',
  '@prisma/adapter-pg': 'postgres',
  'drizzle-orm/node-postgres': 'postgres',
  'drizzle-orm/postgres-js': 'postgres',
  ioredis: 'redis',
  redis: 'redis',
  '@redis/client': 'redis',
}

export const handlersInFile: RequestOf<FileText, readonly FileHandler[]> = { method: 'protocolNotebook/handlersInFile' }

export interface FunctionChoice {
  /** Absolute path of the function's file. */
  readonly path: string
  /** Default: the file's only function that uses a client. */
  readonly name?: string
}

export type FunctionNotebook =
  /** `hasLoaded`: the trial has seen the file load without side effects. */
  | (FileText & { readonly hasLoaded: boolean })
  /** The candidates, if the request does not identify exactly one function. */
  | { readonly functions: readonly string[] }
  /** The command that installs PGlite, if that has to come first. */
  | { readonly install: string }

/**
 * Returns the notebook that runs a function twice at once; `null` if the TypeScript thread has exited. Writes nothing.
 * In a trusted workspace, trial runs find the rows and keys.
 */
export const handlerNotebook: RequestOf<FunctionChoice, FunctionNotebook | null> = {
  method: 'protocolNotebook/handlerNotebook',
}
