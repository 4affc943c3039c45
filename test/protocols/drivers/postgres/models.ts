/** Small protocols around `postgres()`. */
import assert from 'node:assert/strict'
import type { postgres } from '../../../../protocols/drivers/index.js'
import { projectFolder } from '../../../../protocols/drivers/project.js'
import { check, fromAsync, type HandlerOptions, protocol } from '../../../../server/api.js'
import { clientsFolder } from '../clients.js'

// biome-ignore lint/suspicious/noExplicitAny: the compiler runs without these packages.
export type Client = any

export type Database = Awaited<ReturnType<typeof postgres<Record<string, Record<string, Client>>>>>

/** Lets `postgres()` find PGlite and the clients in test/support/clients. */
export const useTestClients = (): void => void Reflect.set(globalThis, projectFolder, clientsFolder())

interface Options extends HandlerOptions {
  readonly count?: number
  readonly now?: number
}

export function running(
  db: Database,
  run: (node: string) => Promise<unknown>,
  { count = 1, now, ...options }: Options = {},
) {
  const machine = fromAsync({ db }, (_clients, _event, node) => run(node), {
    atStart: true,
    failures: { max: 0 },
    ...options,
  })
  return protocol({
    name: 'PostgreSQL',
    network: { order: 'fifo' },
    nodes: { db: { machine: db }, api: { machine, count, now } },
  })
}

/** What the handlers may end with, and the kinds of the assumptions. */
export async function endsOf(model: ReturnType<typeof running>): Promise<{ ends: string[]; assumed: string[] }> {
  const ends = new Set<string>()
  const report = await check(
    model.with({
      properties: ({ always, quiescent }) => ({
        noted: always(({ api }) => {
          const results = api.map(({ context: { error, result } }) => (error ? Object(error).code : result))
          if (results.every((each) => each !== undefined)) ends.add(results.sort().join(' '))
          return true
        }),
        clean: quiescent(({ db: [db] }) => !db.up || Object(db.context).sessions.size === 0),
      }),
    }),
    { states: 20_000 },
  )
  assert.equal(report.verdict, 'holds', JSON.stringify(Object.values(report.properties).map(({ text }) => text)))
  return { ends: [...ends].sort(), assumed: report.assumed?.map(({ kind }) => kind) ?? [] }
}
