/** What a scan with a limit has read, at serializable. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { firstRows, type Operation, type Result, type Step } from './operations.js'
import { judge } from './rowJudge.js'

const [first, second] = firstRows
const table = 'a'
const step = (client: number, operation: Operation, result: Result = []): Step => ({
  client,
  operation,
  results: { [client]: result },
})
const begin = (client: number) => step(client, { kind: 'begin', isolation: 'serializable' })
const commit = (client: number, result?: Result) => step(client, { kind: 'commit' }, result)
const takeOne = {
  kind: 'select',
  table,
  where: {},
  options: { orderBy: 'id', limit: 1, forUpdate: 'skip locked' },
} as const

/** Client 1 does not see the write of client 0, so it comes first, unless client 0 has read what it changes. */
const skew = (change: Step): Step[] => [
  step(0, { kind: 'update', table: 'b', where: { id: 1 }, set: { n: 1 } }, [{ ...first, n: 1 }]),
  begin(1),
  step(1, { kind: 'select', table: 'b', where: { id: 1 } }, [first]),
  change,
  commit(1),
]

test('a scan has not read the rows behind its limit', async () => {
  const deletion = step(1, { kind: 'delete', table, where: { id: 2 } }, [second])
  const { difference } = await judge([begin(0), step(0, takeOne, [first]), ...skew(deletion), commit(0)])
  assert.equal(difference, undefined)
})

test('a scan that skips a row has read up to the one that it takes', async () => {
  const row = { id: 1.5, n: 0, tag: null }
  const steps = [
    step(2, { kind: 'begin', isolation: 'read committed' }),
    step(2, takeOne, [first]),
    begin(0),
    step(0, takeOne, [second]),
    commit(2),
    ...skew(step(1, { kind: 'insert', table, row }, [row])),
  ]
  assert.equal((await judge([...steps, commit(0, '40001')])).difference, undefined)
  assert.match(String((await judge([...steps, commit(0)])).difference), /Our store: .*40001/)
})
