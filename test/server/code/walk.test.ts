/** Which values a function leads to. A missed one can hide a violation, and a needless one costs time. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { compileFunction } from 'node:vm'
import { createMachine, fromCallback, fromPromise, fromTransition } from 'xstate'
import { digestOf } from '../../../server/code/digest.js'
import { capturedBy } from '../../../server/code/walk.js'
import { constantsOf, constantsOfFunction } from '../../../server/semantics/values/identity/constants.js'

const captures: Readonly<Record<string, string>> = {
  '(a) => ({ b: a.b, c: "b" }) ': '',
  '() => ({ a, [b]: 1 })': 'a b',
  '() => { { let a; } return a }': 'a',
  '() => { { var a; } try {} catch (b) { return a + b } }': '',
  '(c = a) => { var a }': 'a',
  '() => { switch (a) { case 1: let a } }': 'a',
  '({ [a]: c = b }) => c': 'a b',
  '() => class extends a { c = b }': 'a b',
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

test('a closure that is read again and again shows each change of its variables', () => {
  const list = [1]
  let limit = 1
  const [ofConstant, ofVariable, ofLate] = [() => list, () => limit, () => late]
  for (let read = 0; read < 110; read++) for (const each of [ofConstant, ofVariable]) capturedBy(each)
  assert.deepEqual(capturedBy(ofLate), [['late', undefined]])
  const late = 'set'
  limit++
  list.push(2)
  assert.deepEqual(
    [ofConstant, ofVariable, ofLate].flatMap((each) => capturedBy(each)),
    [
      ['list', [1, 2]],
      ['limit', 2],
      ['late', 'set'],
    ],
  )
})
