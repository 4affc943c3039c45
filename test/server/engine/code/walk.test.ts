/** Which values a function leads to. A missed one can hide a violation, and a needless one costs time. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { compileFunction } from 'node:vm'
import { createMachine, fromCallback, fromPromise, fromTransition } from 'xstate'
import { broadcast, reply, respond, send } from '../../../../protocols/model/index.js'
import { digestOf } from '../../../../server/engine/code/digest.js'
import { Closures } from '../../../../server/engine/code/graph/closures.js'
import { scopeWith } from '../../../../server/engine/code/inspector.js'
import { capturedBy } from '../../../../server/engine/code/walk.js'
import { constantsOf, constantsOfFunction } from '../../../../server/engine/confinement/values/identity/constants.js'

const captures: Readonly<Record<string, string>> = {
  '(a) => ({ b: a.b, c: "b" }) ': '',
  '() => ({ a, [b]: 1 })': 'a b',
  '() => { { let a; } return a }': 'a',
  '() => { { var a; } try {} catch (b) { return a + b } }': '',
  '(c = a) => { var a }': 'a',
  '() => { switch (a) { case 1: let a } }': 'a',
  '({ [a]: c = b }) => c': 'a b',
  '() => class extends a { c = b }': 'a b',
  '() => class a { b = 1; [exports]() {} }': 'exports',
  '() => exports?.used': 'exports.used',
  '() => exports[a]': 'exports a',
  '() => eval("b")': 'b',
  '() => new.target ?? a': 'a',
}

for (const [source, names] of Object.entries(captures)) {
  test(`${source} captures ${names || 'nothing'}`, () => {
    const make = compileFunction(`return [${source}, () => [a, b, exports]][0]`, ['a', 'b', 'exports'])
    const captured = new Map(capturedBy(make(1, 2, { used: 3, unused: 4 })))
    assert.equal([...captured.keys()].join(' '), names)
  })
}

test('only the bodies that run have constants', () => {
  const lists: number[][] = [[], [], []]
  const [promised, called, reduced] = lists
  const logics = [fromPromise(async () => promised), fromCallback(() => void called), fromTransition(() => reduced, [])]
  const constants = constantsOf(createMachine({ invoke: logics.map((src) => ({ src })) }))
  assert.deepEqual(
    lists.map((list) => constants.has(list)),
    [false, false, true],
  )
})

test('threads do not compare the variables of a body that never runs', () => {
  const digestWith = (token: number) => digestOf([fromPromise(async () => token)])
  assert.equal(digestWith(1), digestWith(2))
})

test('the arguments of a bound function are constants, but their list is none', () => {
  const list = [1]
  assert.ok(constantsOfFunction(Object.is.bind(undefined, list)).has(list))
  assert.ok(constantsOfFunction(Object.is.bind(undefined)).isEmpty)
})

test('each check sees the present variables of a library, and those of the right copy', () => {
  const many = Array.from({ length: 100 }, (_, at) => `v${at}`)
  const load = compileFunction(
    `let ${many}; function all() { return [${many}] } function get() { return n }
    return { all, get, set: (to) => (n = to), own: ((n) => () => n)('own') }`,
    ['n'],
  )
  const [one, other] = [load(1), load(2)]
  const seen = () => {
    const closures = new Closures()
    return [one.all, one.get, one.own, other.get].map((each) => scopeWith('n', closures.of(each).scopes)?.n)
  }
  assert.deepEqual(seen(), [1, 1, 'own', 2])
  one.set(3)
  assert.deepEqual(seen(), [3, 3, 'own', 2])
})

test("the library's actions lead to all of their arguments", () => {
  const [a, b, c] = [1, 2, 3].map(() => (() => ({})) as never)
  const actions: [action: object, given: unknown[]][] = [
    [send(a, b), [a, b]],
    [reply(a), [a]],
    [reply(a, { when: b }), [a, b]],
    [broadcast(a, { to: b }), [a, b]],
    [respond(a, { process: b, failed: c }), [a, b, c]],
  ]
  for (const [action, given] of actions) {
    const { reached } = constantsOf(createMachine({ entry: action as never }))
    assert.ok(given.every((each) => reached.includes(each as never)))
  }
})
