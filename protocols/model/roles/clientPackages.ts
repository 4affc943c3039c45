/** How to recognise database clients and ORMs. Any check refuses a real client, also without protocols/drivers. */

/** The function of `protocol-notebook/drivers` that stands in for each package; `undefined` if there is none. */
export const standInsByPackage = new Map<string, 'postgres' | 'redis' | undefined>([
  ...['pg', 'pg-pool', 'postgres', '@prisma/client'].map((name) => [name, 'postgres'] as const),
  ...['ioredis', 'redis', '@redis/client'].map((name) => [name, 'redis'] as const),
  ...['mongodb', 'mongoose', 'mysql', 'mysql2'].map((name) => [name, undefined] as const),
])

/** Names of the classes of clients and pools. */
export const clientClasses = /^(PG|Mongoose|Commander)$|(Pool|(?<!Prisma)Client|Connection)$/

/** A client that is a Proxy, and so is known by a key. protocols/drivers makes its connection an accessor. */
export const proxiedClient = { package: '@prisma/client', key: '_engineConfig', connection: '_engine' }

/** These reach their database only through a driver, and keep nothing in themselves that a query depends on. */
export const orms = /^(drizzle-orm|kysely|knex)$/
export const partsOfOrms = /^(drizzle-orm|kysely|knex|@prisma\/(client|client-runtime-utils|adapter-pg))$/
