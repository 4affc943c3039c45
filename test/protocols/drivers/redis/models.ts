/** Small protocols around a stand-in for a client of Redis. */
import assert from 'node:assert/strict'
import { currentRun } from '../../../../protocols/drivers/driver.js'
import { redis } from '../../../../protocols/drivers/index.js'
import type { Link } from '../../../../protocols/drivers/redis/connection.js'
import { ioredis } from '../../../../protocols/drivers/redis/ioredis.js'
import { nodeRedis } from '../../../../protocols/drivers/redis/nodeRedis.js'
import { check, fromAsync, type HandlerOptions, protocol } from '../../../../server/api.js'
import { importClient } from '../clients.js'

// biome-ignore lint/suspicious/noExplicitAny: the compiler runs without these packages.
export type Client = any

export const cache = await redis()

/** A process has only one stand-in for each specifier, so this makes that of another version. */
export async function standInFor(alias: string): Promise<Client> {
  const link = (): Link => currentRun(alias).clients.cache as Link
  const real = await importClient(alias)
  return (alias.startsWith('ioredis') ? ioredis : nodeRedis)(link, real.default ?? real)
}

interface Options extends HandlerOptions {
  readonly count?: number
  readonly store?: typeof cache
}

export function running(
  run: (node: string) => Promise<unknown>,
  { count = 1, store = cache, ...options }: Options = {},
) {
  const machine = fromAsync({ cache: store }, (_clients, _event, node) => run(node), {
    atStart: true,
    failures: { max: 0 },
    ...options,
  })
  return protocol({ name: 'Redis', nodes: { cache: { machine: store }, api: { machine, count } } })
}

/** What the handlers may end with. */
export async function endsOf(model: ReturnType<typeof running>): Promise<string[]> {
  const ends = new Set<string>()
  const report = await check(
    model.with({
      properties: ({ always }) => ({
        noted: always(({ api }) => {
          const results = api.map(({ context: { error, result } }) => (error ? Object(error).message : result))
          if (results.every((each) => each !== undefined)) ends.add(results.sort().join(' '))
          return true
        }),
      }),
    }),
  )
  // A TTL that is only sampled leaves the verdict open.
  const isSampled = report.statistics.complete && report.assumed?.some(({ kind }) => kind === 'sampledLifetimes')
  assert.equal(
    report.verdict,
    isSampled ? 'unknown' : 'holds',
    JSON.stringify(Object.values(report.properties).map(({ text }) => text)),
  )
  return [...ends].sort()
}
