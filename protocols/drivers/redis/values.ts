/** The contents of Redis as plain data, which states hold and properties read, and as js-redis-server keeps them. */
import { isUtf8 } from 'node:buffer'
import type { RedisDataValue } from 'js-redis-server/core'
import { asyncRuntime } from '../../model/roles/asyncRuntime.js'

/** The value of a key in {@link redis}: a string, a hash, a list, a set, or a sorted set with its scores. */
export type RedisValue =
  string | Readonly<Record<string, string>> | readonly string[] | ReadonlySet<string> | ReadonlyMap<string, number>

/** A reply in RESP2. An integer is a `bigint` only if a number cannot hold it. */
export type Reply = string | number | bigint | null | { readonly ok: string } | { readonly error: string } | Reply[]

export const isError = (reply: Reply): reply is { readonly error: string } => Object(reply).error !== undefined

/** Binary data becomes one lone surrogate for each byte. No text has these, so the bytes can be restored. */
const firstSurrogate = 0xdc00

export const textOf = (bytes: Buffer): string =>
  isUtf8(bytes) ? bytes.toString() : Array.from(bytes, (byte) => String.fromCharCode(firstSurrogate + byte)).join('')

export const bytesOf = (text: string): Buffer =>
  /^[\udc00-\udcff]/.test(text)
    ? Buffer.from(Array.from(text, (each) => each.charCodeAt(0) - firstSurrogate))
    : Buffer.from(text)

function byHex<Item>(names: readonly string[], itemOf: (bytes: Buffer, name: string) => Item): Map<string, Item> {
  return new Map(names.map((name) => [bytesOf(name).toString('hex'), itemOf(bytesOf(name), name)]))
}

/** @param fields of a hash, in their order. An object would move those that look like numbers to the front. */
export function dataOf(value: RedisValue, fields: readonly string[] = []): RedisDataValue {
  if (typeof value === 'string') return { type: 'string', value: bytesOf(value) }
  if (Array.isArray(value)) return { type: 'list', values: value.map(bytesOf) }
  if (value instanceof Set)
    return { type: 'set', members: byHex(asyncRuntime().unordered(value).sort(), (member) => member) }
  if (value instanceof Map) {
    const names = [...value.keys()].sort()
    names.sort((a, b) => value.get(a) - value.get(b) || 0)
    return { type: 'zset', members: byHex(names, (member, name) => ({ member, score: value.get(name) })) }
  }
  return { type: 'hash', fields: byHex(fields, (field, name) => ({ field, value: bytesOf(Object(value)[name]) })) }
}

export function plainOf(data: RedisDataValue): RedisValue {
  switch (data.type) {
    case 'string':
      return textOf(data.value)
    case 'list':
      return data.values.map(textOf)
    case 'set':
      return new Set([...data.members.values()].map(textOf).sort())
    case 'zset':
      return new Map([...data.members.values()].map(({ member, score }) => [textOf(member), score]))
    case 'hash':
      return Object.fromEntries([...data.fields.values()].map(({ field, value }) => [textOf(field), textOf(value)]))
    case 'stream':
      throw new TypeError('No modelled command makes a stream.')
  }
}

export const fieldsOf = (data: RedisDataValue): string[] | undefined =>
  data.type === 'hash' ? [...data.fields.values()].map(({ field }) => textOf(field)) : undefined
