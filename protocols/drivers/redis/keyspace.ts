/** Runs the commands on data. js-redis-server executes each one, on a database that has only the keys that it names. */
import { RedisDatabase, type RedisResult, type RedisValue as Resp } from 'js-redis-server/core'
import type { ServiceCall } from '../../library/async/service.js'
import { chooseAmong } from '../../library/stores/store.js'
import { asyncRuntime } from '../../model/roles/asyncRuntime.js'
import { type Command, namesIn, planOf, profile, replyTo, withSources } from './commands.js'
import { executeCorrectly } from './corrections.js'
import { Lifetimes, type Timed } from './lifetimes.js'
import { bytesOf, dataOf, fieldsOf, plainOf, type RedisValue, type Reply, textOf } from './values.js'

export interface Contents extends Timed {
  values: Record<string, RedisValue>
  /** The fields of each hash, in their order. */
  fields: Map<string, string[]>
}

const onAllKeys = namesIn('KEYS SCAN RANDOMKEY FLUSHDB FLUSHALL')

const hasOption = ([name, , ...args]: Command, names: RegExp, option: RegExp): boolean =>
  names.test(name) && args.slice(Number(name === 'SET')).some((each) => option.test(each))

const readsLifetime = (command: Command): boolean =>
  /^(P?TTL|P?EXPIRETIME|RENAME(NX)?)$/.test(command[0]) || hasOption(command, /^P?EXPIRE/, /^(GT|LT)$/i)

const readsDate = (command: Command): boolean =>
  /^(TIME|P?EXPIRE(AT|TIME))$/.test(command[0]) || hasOption(command, /^(SET|GETEX)$/, /^[EP]XAT$/i)

/** These take a set, too, whose members have the score 1. */
const combinesScores = /^Z(DIFF|INTER|UNION)/

const withScores = (value: RedisValue): RedisValue =>
  value instanceof Set
    ? new Map(
        asyncRuntime()
          .unordered(value)
          .map((member) => [member, 1]),
      )
    : value

/** The deadline of a key whose lifetime the command does not read. If it still has it, its timer runs on. */
const unread = Number.MAX_SAFE_INTEGER

/** js-redis-server drops a key at its deadline, but Redis only after it. Replies round this down. */
const lastMoment = 2 ** -10

/** The contents during one step. */
export class Keyspace {
  readonly #lifetimes: Lifetimes

  /** @param touch is called with each key that is written */
  constructor(
    call: ServiceCall,
    readonly state: Contents,
    readonly touch: (key: string) => void,
  ) {
    this.#lifetimes = new Lifetimes(call, state)
  }

  run(command: Command): Reply {
    // No client can subscribe.
    if (command[0] === 'PUBLISH') return 0
    const reply = executeCorrectly(command, (each) => this.#execute(each))
    return inAnyOrder(command[0], reply)
  }

  delete(key: string): void {
    delete this.state.values[key]
    this.state.fields.delete(key)
    this.#lifetimes.set(key)
    this.touch(key)
  }

  #execute(command: Command): Reply {
    const now = readsDate(command) ? Date.now() : 0
    const plan = planOf(command, now)
    if ('error' in plan) return plan
    const { values, fields } = this.state
    const all = onAllKeys.has(command[0]) ? Object.keys(values).sort() : plan.keys.map(textOf)
    const keys = all.filter((key) => Object.hasOwn(values, key))
    const deadlineOf = (key: string): number =>
      readsLifetime(command) ? now + (this.#lifetimes.leftMs(key) || lastMoment) : unread
    const entries = keys.map((key) => ({
      key: bytesOf(key),
      data: dataOf(combinesScores.test(command[0]) ? withScores(values[key]) : values[key], fields.get(key)),
      expiresAt: this.#lifetimes.has(key) ? deadlineOf(key) : undefined,
    }))
    const db = new RedisDatabase(0)
    const written = new Set<string>()
    const sizes = entries.map(({ data }) => Object(Object(data).members ?? Object(data).fields).size ?? 0)
    const { reply, changes } = withSources(now, randomAmong(Math.max(keys.length, ...sizes)), () => {
      for (const { key, data, expiresAt } of entries) db.set(key, data, { expiresAt })
      db.subscribe((event) => {
        for (const key of event.type === 'flush' ? keys : [textOf(event.key)]) written.add(key)
      })
      const context = { db, session: {}, server: { profile, flushAllDatabases: () => db.flush() } }
      const reply = attempt(command, () => plan.definition.execute(plan.args, context as never) as RedisResult)
      const changes = [...written].map((key) => [key, db.get(bytesOf(key)), db.getExpiration(bytesOf(key))] as const)
      return { reply, changes }
    })
    for (const [key, data, expiration] of changes) {
      if (!data) {
        this.delete(key)
        continue
      }
      this.state.values = { ...this.state.values, [key]: plainOf(data) }
      const order = fieldsOf(data)
      if (order) fields.set(key, order)
      else fields.delete(key)
      if (expiration.kind !== 'expires') this.#lifetimes.set(key)
      else if (expiration.expiresAt !== unread) this.#lifetimes.set(key, Math.floor(expiration.expiresAt - now))
      this.touch(key)
    }
    return reply
  }
}

/** Gives numbers that pick each of up to `count` items. */
const randomAmong = (count: number) => (): number =>
  (chooseAmong(Array.from({ length: count }, (_, at) => at)) + 0.5) / count

function attempt(command: Command, execute: () => RedisResult): Reply {
  try {
    return replyOf(execute().value)
  } catch (error) {
    return replyTo(command, error)
  }
}

function replyOf(value: Resp): Reply {
  switch (value.kind) {
    case 'simple-string':
      return { ok: value.value }
    case 'bulk-string':
      return value.value && textOf(value.value)
    case 'integer':
      return Math.abs(Number(value.value)) <= Number.MAX_SAFE_INTEGER ? Math.floor(Number(value.value)) : value.value
    case 'double':
      return String(value.value).replace('Infinity', 'inf')
    case 'array':
    case 'set':
      return value.items.map(replyOf)
    case 'map':
    case 'flat-pairs':
      return value.entries.flat().map(replyOf)
    case 'map-pairs':
      return value.entries.map((pair) => pair.map(replyOf))
    case 'null':
    case 'null-array':
      return null
    case 'error':
      return { error: `${value.code ?? 'ERR'} ${value.message}` }
    default:
      throw new TypeError(`No modelled command replies with a ${value.kind}.`)
  }
}

const unordered = namesIn('KEYS SMEMBERS SDIFF SINTER SUNION')

/** Five items have 120 orders, and each would be a state of the handler. */
const maxPermuted = 4

/**
 * Redis promises no order for the members of a set, or for keys. A small hash keeps the order in which its fields were
 * added, and a small collection is scanned in one page.
 */
function inAnyOrder(name: string, reply: Reply): Reply {
  if (!Array.isArray(reply)) return reply
  if (unordered.has(name)) return shuffled(name, reply)
  return /^S?SCAN$/.test(name) ? [reply[0], shuffled(name, reply[1] as Reply[])] : reply
}

function shuffled(name: string, items: Reply[]): Reply[] {
  if (items.length <= maxPermuted) return chooseAmong(permutations(items))
  asyncRuntime().assume({ kind: 'replyOrder', names: [name] })
  return chooseAmong([items, [...items].reverse()])
}

const permutations = (items: Reply[]): Reply[][] =>
  items.length <= 1
    ? [items]
    : items.flatMap((item, at) => permutations(items.filter((_, other) => other !== at)).map((rest) => [item, ...rest]))
