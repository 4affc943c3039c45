/** `redis`: a Redis server, for applications that import ioredis or node-redis. */
import { type Stubs, service } from '../../library/async/service.js'
import { type ExpiryOptions, initialLifetimes, keysHeld } from '../../library/stores/expiry.js'
import { losingWrites, nothingUnsaved } from '../../library/stores/persistence.js'
import { failIn, markAsStore, type Store } from '../../library/stores/store.js'
import type { ShownStatement } from '../../model/roles/asyncRoles.js'
import { byName, that } from '../../model/validation/shape.js'
import { markAsDriver } from '../driver.js'
import { builtOn } from '../project.js'
import type { Link } from './connection.js'
import { ioredis } from './ioredis.js'
import { nodeRedis } from './nodeRedis.js'
import { loadLua } from './scripts.js'
import { methods, type State } from './server.js'
import type { RedisValue } from './values.js'

/** What properties read of {@link redis}. */
export interface RedisContents<Values> {
  readonly values: Readonly<Partial<Values> & Record<string, RedisValue | undefined>>
}

const isText = (value: unknown): boolean => typeof value === 'string'

function isValue(value: unknown): boolean {
  if (isText(value)) return true
  if (value instanceof Map)
    return value.size > 0 && [...value].every(([member, score]) => isText(member) && typeof score === 'number')
  const items = value instanceof Set ? [...value] : Object.values(Object(value))
  return items.length > 0 && items.every(isText)
}

const storable = that('a string, or a non-empty array, Set or object of strings, or a Map of scores', isValue)

const isHash = (value: RedisValue): boolean => !isText(value) && !(Symbol.iterator in Object(value))

const client = ({ command, transaction }: Stubs<typeof methods>, run: number): Link => ({ command, transaction, run })

const modules = {
  ioredis: builtOn('ioredis', ioredis),
  redis: builtOn('redis', nodeRedis),
  '@redis/client': builtOn('@redis/client', nodeRedis),
}

/**
 * A Redis server. With {@link withDrivers}, it stands in for the packages `ioredis`, `redis` and `@redis/client`.
 * Properties read `context.values`.
 *
 * @param values the initial keys. An object is a hash, an array a list, a Set a set, and a Map a sorted set.
 * @example const cache = await redis({ stock: '1', 'user:1': { credits: '10' } })
 */
export async function redis<Values extends Record<string, RedisValue> = Record<never, never>>(
  values: Values = {} as Values,
  options: ExpiryOptions = {},
): Promise<Store<RedisContents<Values>, unknown>> {
  byName({ known: undefined, lack: '' }, storable)(values, 'values', failIn('redis'))
  await loadLua()
  const hashes = Object.entries(values).filter(([, value]) => isHash(value))
  const internal: Omit<State, 'values'> = {
    fields: new Map(hashes.map(([key, hash]) => [key, Object.keys(hash)])),
    ...initialLifetimes(options, failIn('redis')),
    deadlines: new Map(),
    sessions: [],
    scripts: new Map(),
    address: '',
    ...nothingUnsaved,
  }
  const lossy = losingWrites<State, typeof methods>(methods, ['values', 'fields', 'lifetimesMs', 'deadlines'])
  const machine = markAsStore(
    service<State, typeof methods, Link>({ values, ...internal }, lossy, { client }),
    Object.keys(internal),
    { holds: keysHeld, hasLifetimes: true, statement: describeStatement },
  )
  return markAsDriver(machine, modules) as never
}

const wordText = (word: unknown): string => (/^[^\s"';]+$/.test(String(word)) ? String(word) : JSON.stringify(word))

/** A trace writes a request as redis-cli does: `SET lock 1 NX`. */
function describeStatement(method: string, args: readonly unknown[]): ShownStatement {
  const own = args.filter((each) => !('$internal' in Object(each)))
  const commands = method === 'transaction' ? [['MULTI'], ...(own as unknown[][]), ['EXEC']] : [own]
  return { text: commands.map((words) => words.map(wordText).join(' ')).join('; ') }
}
