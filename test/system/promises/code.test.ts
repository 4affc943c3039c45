/** Checkpoints are found by the digests of code, and `expect` lists mutants by name. So neither may change. */
import assert from 'node:assert/strict'
import path from 'node:path'
import { test } from 'node:test'
import { compileFunction } from 'node:vm'
import * as xstate from 'xstate'
import { type Protocol, protocol, send } from '../../../protocols/model/index.js'
import { portableDigestOf } from '../../../server/engine/code/digest.js'
import { Mutator } from '../../../server/features/doubt/mutants/mutator.js'

/** The code is given as text, so that no compiler formats it. */
const evaluate = (code: string) =>
  compileFunction(code, ['xstate', 'send', 'path'], { filename: path.resolve('pinned.js') })(xstate, send, path)

const counter = `
  const { and, assign, createMachine, fromPromise, fromTransition } = xstate
  const limits_1 = { __esModule: true, isLow: (n) => n <= 1, isHigh: (n) => n > 8, unused: (n) => n > 9 }
  const below = (limit) => ({ context }) => context.n < limit
  const isLate = (n) => n >= 7
  const rules = new Map([['even', { test(n) { return n % 2 === 0 } }]])
  function depth(n) { return n > 0 ? depth(n - 1) : 0 }
  return createMachine({
    context: { n: 0 },
    invoke: [{ src: fromPromise(async () => isLate(1)) }, { src: fromTransition((n) => n > 4, 0) }],
    on: {
      up: { guard: and([below(2), below(3)]), actions: assign({ n: ({ context }) => depth(context.n) }) },
      down: { guard: 'fits', actions: send('p1', ({ context: { n: isLate } }) => ({ type: 'up', isLate })) },
    },
  }, {
    guards: { fits: ({ context: { n } }) => limits_1.isHigh(n) || rules.get('even').test(n) || limits_1.isLow(n) },
  })`

const digests: Readonly<Record<string, readonly [digest: string, code: string]>> = {
  'a machine': ['4de34a5bb7d8', counter],
  data: ['0d2d9f5947b3', 'return [-0, 1n, null, /a/g, new Set([1]), new Map([[{}, []]]), new Uint16Array(2)]'],
  'a cycle': ['3e67f2abacce', 'const a = { f: () => [a, g] }, g = () => g(a); return a'],
  'names that are no variables': [
    '713474cab9d3',
    'let a = 1, b = 2, c = 3; return [(a) => ({ b: "c" }), () => a + b + c][0]',
  ],
  'a module': ['6bacf630d2b4', 'const exports = { a: 1, b: 2 }; return [() => f(exports).a, () => exports]'],
  'a bound function': ['2068c7cade15', 'let n = 1; return function () { return n }.bind(NaN, [2], 3)'],
  classes: [
    'ab57666cde04',
    'class A { static #n = 1; #m = 2n; #f() {} }; class B extends A { k = 3 }; return Object.create(new B())',
  ],
  'Node.js': ['393a6486e977', 'return () => path.join(process.env.PINNED_BUT_UNSET)'],
}

for (const [name, [digest, code]] of Object.entries(digests)) {
  test(`the stored digest of ${name} stays`, () => {
    assert.equal(portableDigestOf([evaluate(code)]).slice(0, 12), digest)
  })
}

test('the names of mutants stay, and their order', () => {
  const model = protocol({ name: 'Counter', nodes: { p: { machine: evaluate(counter) } } })
  const { mutants } = new Mutator(model as unknown as Protocol)
  assert.deepEqual(
    mutants.map(({ name }) => name),
    [
      'p: any state on up without its guard',
      'p: any state on up without its guard #2',
      'p: any state on down without guard fits',
      'p: isHigh with >= for n > 8',
      'p: isLow with < for n <= 1',
      'p: fits with true for n % 2 === 0',
      'p: any state on up with <= for context.n < limit',
      'p: any state on up with <= for context.n < limit #2',
      'p: depth with >= for n > 0',
      'p: any state on up without assign n',
      'p: any state on down without send up',
    ],
  )
})
