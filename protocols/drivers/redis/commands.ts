/** Which commands are modelled. js-redis-server parses their arguments. */
import {
  type CommandPlan,
  createRedisCommandExecutor,
  RedisCommandError,
  RedisSyntaxError,
  resolveCompatibilityProfile,
  WrongNumberOfArgumentsError,
} from 'js-redis-server/core'
import { withCleanup } from '../../model/cleanups.js'
import { refuse } from '../driver.js'
import { bytesOf, type Reply } from './values.js'

/** The name in upper case, and the arguments. */
export type Command = readonly string[]

export const namesIn = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/))

/** A script may call these. Each is compared with the real server. */
export const dataCommands = namesIn(`
  PING TIME PUBLISH
  DEL UNLINK EXISTS TOUCH TYPE RENAME RENAMENX KEYS SCAN RANDOMKEY FLUSHDB FLUSHALL
  EXPIRE PEXPIRE EXPIREAT PEXPIREAT PERSIST TTL PTTL EXPIRETIME PEXPIRETIME
  GET SET SETNX SETEX PSETEX GETSET GETDEL GETEX MGET MSET MSETNX APPEND STRLEN GETRANGE SETRANGE
  INCR DECR INCRBY DECRBY INCRBYFLOAT
  HGET HSET HSETNX HMGET HMSET HDEL HEXISTS HLEN HSTRLEN HGETALL HKEYS HVALS HSCAN HRANDFIELD HINCRBY HINCRBYFLOAT
  LPUSH RPUSH LPUSHX RPUSHX LPOP RPOP LMPOP LLEN LRANGE LINDEX LPOS LINSERT LSET LREM LTRIM LMOVE RPOPLPUSH
  SADD SREM SCARD SMEMBERS SISMEMBER SMISMEMBER SSCAN SPOP SRANDMEMBER SMOVE
  SDIFF SINTER SUNION SINTERCARD SDIFFSTORE SINTERSTORE SUNIONSTORE
  ZADD ZREM ZCARD ZCOUNT ZLEXCOUNT ZSCORE ZMSCORE ZINCRBY ZRANK ZREVRANK ZSCAN ZRANDMEMBER ZPOPMIN ZPOPMAX ZMPOP
  ZRANGE ZREVRANGE ZRANGEBYSCORE ZREVRANGEBYSCORE ZRANGEBYLEX ZREVRANGEBYLEX
  ZREMRANGEBYRANK ZREMRANGEBYSCORE ZREMRANGEBYLEX ZDIFF ZINTER ZUNION ZDIFFSTORE ZINTERSTORE ZUNIONSTORE`)

const otherCommands = namesIn('MULTI EXEC DISCARD WATCH UNWATCH EVAL EVALSHA SCRIPT')

export const profile = resolveCompatibilityProfile('redis-7.0')

const executor = createRedisCommandExecutor({ compatibility: profile })

/** js-redis-server reads the time and random numbers from the globals. */
export function withSources<T>(now: number, random: () => number, work: () => T): T {
  const outer = { Date, random: Math.random }
  globalThis.Date = { now: () => now } as DateConstructor
  Math.random = random
  return withCleanup(work, () => {
    globalThis.Date = outer.Date
    Math.random = outer.random
  })
}

/** Refuses a command that is not modelled, or whose form is wrong. @returns an error if only a value is wrong */
export function planOf(command: Command, now = 0): CommandPlan | { readonly error: string } {
  const [name, ...args] = command
  if (!dataCommands.has(name) && !otherCommands.has(name)) refuseCommand(name)
  if (name === 'SCRIPT' && !/^(load|exists|flush)$/i.test(args[0])) refuseCommand(command.slice(0, 2).join(' '))
  try {
    return withSources(now, Math.random, () => executor.plan(name, args.map(bytesOf)))
  } catch (error) {
    return replyTo(command, error)
  }
}

export function refuseCommand(name: string): never {
  return refuse(
    `redis() does not model ${name}. It has strings, hashes, lists, sets, sorted sets, transactions and scripts, but ` +
      'no command that blocks, subscribes or administers. Model this one with service().',
    { kind: 'replaceCommand' },
  )
}

/** Turns what js-redis-server throws into a reply. A syntax error may be an option of a later Redis, so it is refused. */
export function replyTo(command: Command, error: unknown): Extract<Reply, { error: string }> {
  if (error instanceof RedisSyntaxError || error instanceof WrongNumberOfArgumentsError)
    refuse(`redis() does not understand "${command.join(' ')}": ${error.message}. Use the arguments of Redis 7.0.`, {
      kind: 'replaceCommand',
    })
  if (error instanceof RedisCommandError) return { error: `${error.code} ${error.message}` }
  throw error
}
