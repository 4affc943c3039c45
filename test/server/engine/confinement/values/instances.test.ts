import assert from 'node:assert/strict'
import { test } from 'node:test'
import { toJson } from '../../../../../server/common/util/json.js'
import { valueText } from '../../../../../server/common/wording/values.js'
import { given } from '../../../../../server/engine/confinement/values/instances/opaque.js'
import { CanonicalValues } from '../../../../../server/engine/confinement/values/values.js'
import { renameIds } from '../../../../../server/engine/search/symmetry/renamedValues.js'

class HttpError extends Error {
  override name = 'HttpError'
  constructor(readonly status: number) {
    super('failed')
  }

  get mayRetry(): boolean {
    return this.status >= 500
  }
}

class Just {
  constructor(readonly value: unknown) {}
}

function aborted(): AbortController {
  const controller = new AbortController()
  controller.abort('late')
  return controller
}

const instances: readonly (readonly [make: () => object, text: string])[] = [
  [() => new Error('boom'), 'Error("boom")'],
  [() => new Error('bang'), 'Error("bang")'],
  [() => new TypeError('boom'), 'TypeError("boom")'],
  [() => new Error('boom', { cause: new Error('deep') }), 'Error("boom", cause: Error("deep"))'],
  [() => new AggregateError([1], 'all'), 'AggregateError("all", errors: [1])'],
  [() => new HttpError(404), 'HttpError("failed", status: 404)'],
  [() => new HttpError(503), 'HttpError("failed", status: 503)'],
  [() => new DOMException('gone', 'AbortError'), 'DOMException("gone", name: AbortError)'],
  [() => new Just(1), 'Just(1)'],
  [() => new Just(new Just([2])), 'Just(Just([2]))'],
  [() => new Date(0), 'Date("1970-01-01T00:00:00.000Z")'],
  [() => new Date(1), 'Date("1970-01-01T00:00:00.001Z")'],
  [() => /a/i, 'RegExp("/a/i")'],
  [() => new URL('https://example.com/a'), 'URL("https://example.com/a")'],
  [() => new URLSearchParams('a=1'), 'URLSearchParams("a=1")'],
  [() => Uint8Array.of(1, 2), 'Uint8Array([1, 2])'],
  [() => Buffer.from([1, 2]), 'Buffer([1, 2])'],
  [() => new AbortController(), 'AbortController()'],
  [aborted, 'AbortController(reason: late)'],
]

test('instances are equal if their classes and fields are, and have the same hashes in every table', () => {
  const [values, others] = [new CanonicalValues(), new CanonicalValues()]
  const all = instances.map(([make]) => values.of(make()))
  assert.equal(new Set(all).size, all.length)
  assert.equal(new Set(all.map(({ key }) => key)).size, all.length)
  for (const [at, [make, text]] of [...instances.entries()].reverse()) {
    const { value, a, key } = all[at]
    assert.equal(values.of(make()), all[at], text)
    assert.deepEqual([others.of(value).a, others.of(make()).key], [a, key])
    assert.equal(Object.getPrototypeOf(value), Object.getPrototypeOf(make()))
    assert.equal(valueText(value), text)
    assert.equal(valueText(JSON.parse(JSON.stringify(toJson(value)))), text)
  }
})

test('an error keeps its methods, its keys and its stack, and the original stays as it is', () => {
  const error = new HttpError(503)
  const kept = new CanonicalValues().of(error).value as HttpError
  assert.deepEqual(
    [kept.mayRetry, kept.stack, { ...kept }, String(kept)],
    [true, error.stack, { ...error }, String(error)],
  )
  assert.deepEqual([Object.isFrozen(kept), Object.isFrozen(error)], [true, false])
})

test('the representative of an instance cannot be changed', () => {
  const kept = <T>(value: T) => new CanonicalValues().of(value).value as T
  const url = kept(new URL('https://example.com'))
  assert.throws(() => kept(new Date(0)).setFullYear(2000), /changed in place/)
  assert.throws(() => Object.assign(url, { hash: 'a' }), /changed in place/)
  assert.throws(() => url.searchParams.set('a', 'b'), /changed in place/)
  assert.throws(() => kept(new AbortController()).abort(), /changed in place/)
})

test('constants are equal only to themselves, and are neither frozen nor walked', () => {
  class ApiClient {
    readonly me = this
  }
  const save = () => {}
  const constants = given([new ApiClient(), new ApiClient(), save, Symbol('s'), Symbol('s')])
  const values = new CanonicalValues()
  assert.equal(new Set(constants.map((each) => values.of([each]).key)).size, constants.length)
  const kept = values.of(constants).value as unknown[]
  assert.ok(kept.every((each, at) => each === constants[at]))
  assert.equal(Object.isFrozen(constants[0]), false)
  assert.equal(valueText(toJson(kept)), '[[ApiClient], [ApiClient], [function save], [Symbol(s)], [Symbol(s)]]')
  assert.equal((renameIds(kept, String) as unknown[])[0], constants[0])
})

test('ids in an instance are renamed', () => {
  const values = new CanonicalValues()
  const renamed = renameIds(values.of(new Just('server1')).value, (text) => (text === 'server1' ? 'server2' : text))
  assert.equal(values.of(renamed), values.of(new Just('server2')))
})

test('a reference to an actor is shown by its path', () => {
  assert.equal(valueText({ worker: { $actor: 'job/step', id: 'step' } }), '{worker: actor job/step}')
})
