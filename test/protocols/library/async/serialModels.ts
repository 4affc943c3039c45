/** Protocols in which a function runs twice, and what `asIfSerial()` says of them. */
import type { AnyStateMachine } from 'xstate'
import { check, fromAsync, protocol } from '../../../../server/api.js'

/** Runs in one process. */
export const twice = (db: AnyStateMachine, api: AnyStateMachine, max = 2) =>
  protocol({
    name: 'Two runs',
    nodes: { db: { machine: db }, api: { machine: api } },
    inputs: { api: [{ event: { type: 'request' }, max }] },
    properties: ({ asIfSerial }) => ({ serial: asIfSerial() }),
  })

type Service = AnyStateMachine & { readonly client: (stubs: never) => unknown }

/** For one process and for two: `holds` if it has a tick, or else the reason or the notes. Equal ones are given once. */
export async function serialVerdictsOf<Db extends Service>(
  db: Db,
  run: (db: ReturnType<Db['client']>) => Promise<unknown>,
): Promise<string[]> {
  const handler = (atStart: boolean) => fromAsync({ db }, ({ db }) => run(db), { atStart })
  const inOne = twice(db, handler(false))
  const inTwo = inOne.with({ nodes: { api: { machine: handler(true), count: 2 } }, inputs: { api: [] } })
  const verdicts = new Set<string>()
  for (const each of [inOne, inTwo]) {
    const { verdict, trace, mayBeVacuous, untested } = (await check(each)).properties.serial
    verdicts.add(
      trace?.reason ?? (mayBeVacuous || (verdict === 'unknown' && untested) ? JSON.stringify(untested) : verdict),
    )
  }
  return [...verdicts]
}
