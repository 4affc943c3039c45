import assert from 'node:assert/strict'
import { readsOnlyByName } from '../../../../server/engine/code/readsByName.js'
import { test } from '../../../effort.js'

type Node = { context: { n: number } }
type Predicate = (a: Node, b: Node) => unknown

const limits = [1, 2]
function numberOf(node: Node): number {
  const { n } = node.context
  return n
}

test('a predicate that only reads keys is known not to compare contexts', () => {
  const predicates: Predicate[] = [
    (a, b) => a.context.n === b.context.n,
    ({ context }, { context: { n } }) => Math.max(context.n, n) < limits[0],
    (a, b) => new Set([a, b].map(numberOf)).size === 1,
  ]
  for (const predicate of predicates) assert.ok(readsOnlyByName(predicate), String(predicate))
})

test('each way to hold a context is noticed', () => {
  const key = 'context'
  const take = (node: Node) => node.context
  const bound = take.bind(undefined)
  const helpers = { all: [new Map([[0, take]])] }
  const lazy = Object.defineProperty({} as { take: typeof take }, 'take', { get: () => take })
  const carrier = Object.assign(() => {}, { take })
  const heir = Object.create({ take })
  const predicates: Predicate[] = [
    (a, b) => a.context === b.context,
    (a, b) => a?.context === b?.context,
    ({ context: one }, { context: other }) => one === other,
    ({ context: one = { n: 0 } }) => one,
    ({ context }) => ({ context }),
    ({ context }) => [context],
    ({ [key]: one }) => one,
    (a) => a[key],
    (a) => a.context.valueOf(),
    (a) => Object.values(a),
    (a) => Reflect.get(a, key),
    (a) => take(a),
    (a) => bound(a),
    (a) => helpers.all[0].get(0)?.(a),
    (a) => lazy.take(a),
    (a) => carrier.take(a),
    (a) => heir.take(a),
  ]
  for (const predicate of predicates) assert.ok(!readsOnlyByName(predicate), String(predicate))
})
