/** Functions with the same source that behave differently, because their variables have different values. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import path from 'node:path'
import { promisify } from 'node:util'
import { and, assign, createActor, createMachine, not, setup, stateIn } from 'xstate'
import { send } from '../../../../protocols/model/index.js'
import { digestOf, numbersIn, strictDigestOf } from '../../../../server/engine/code/digest.js'
import { longTest, test } from '../../../effort.js'

const closures = new URL('../../../../server/engine/code/digest.js', import.meta.url).href

/** Digest that a script prints in another process. */
function digestIn(script: string, argument: string): string {
  const { stdout } = spawnSync(process.execPath, ['--input-type=module', '-e', script, argument], { encoding: 'utf8' })
  assert.match(stdout, /^[0-9a-f]{64}$/)
  return stdout
}

class Limit {
  constructor(readonly most: number) {}
  allows(value: number) {
    return value < this.most
  }
}

class Secret {
  readonly #most: number
  constructor(most: number) {
    this.#most = most
  }
  allows(value: number) {
    return value < this.#most
  }
}

/** Functions, or objects with functions, whose behaviour depends on the value. */
const makers: { readonly [name: string]: (value: number) => unknown } = {
  'a variable': (value) => () => value,
  'a variable of a function that is called': (value) => {
    const inner = () => value
    return () => inner()
  },
  'a field': (value) => {
    const limits = { all: [{ most: value }] }
    return () => limits.all[0].most
  },
  'an entry of a Map': (value) => {
    const limits = new Map([['most', value]])
    return () => limits.get('most')
  },
  'an object of a class': (value) => {
    const limit = new Limit(value)
    return () => limit.allows(3)
  },
  'a variable behind a spread': (value) => {
    const limits = [value]
    return () => Math.max(...limits)
  },
  'a private field': (value) => {
    const secret = new Secret(value)
    return () => secret.allows(3)
  },
  'a field of a prototype': (value) => {
    const limits = Object.create({ most: value })
    return () => limits.most
  },
  'what a function is bound to': (value) => Math.max.bind(undefined, value),
  'a parameter that stands before one with the same name': (value) =>
    (
      (most) => () =>
        most
    )(value),
  'an action of a machine': (value) =>
    setup({ types: { context: {} as { n: number } } }).createMachine({
      context: { n: 0 },
      on: { step: { actions: assign({ n: ({ context }) => context.n + value }) } },
    }),
  'a guard in a guard': (value) =>
    setup({}).createMachine({ on: { step: { guard: and([not(() => value > 0), stateIn('#a')]) as never } } }),
  'a function of Node': (value) => {
    const compare = [assert.equal, assert.deepEqual][value]
    return () => compare
  },
  'a module of Node': (value) => {
    const paths = [path.posix, path.win32][value]
    return () => paths.sep
  },
  'a function that Node wraps': (value) => promisify(() => value),
  'no number': (value) => () => [value / 0, -value],
}

for (const [name, maker] of Object.entries(makers)) {
  test(`${name} makes a difference`, () => {
    const digests = [maker(0), maker(1), maker(0), maker(1)].map((made) => digestOf([made]))
    assert.notEqual(digests[0], digests[1])
    assert.deepEqual(digests.slice(2), digests.slice(0, 2))
  })
}

test('a variable of the environment makes a difference', (t) => {
  t.after(() => delete process.env.CLOSURES_LIMIT)
  const digests = ['1', '2'].map((limit) => {
    process.env.CLOSURES_LIMIT = limit
    return digestOf([() => Number(process.env.CLOSURES_LIMIT)])
  })
  assert.notEqual(digests[0], digests[1])
})

test('numbers are found behind a spread, and in private fields', () => {
  const [limits, secret] = [[17], new Secret(19)]
  assert.deepEqual(numbersIn([() => secret.allows(Math.max(...limits, 1e-7))]).sort(), [17, 19, 1e-7])
})

test('what refers to itself has an end, and unused variables make no difference', () => {
  const make = (unused: number) => {
    const again: { self?: unknown; count: number } = { count: 1 }
    again.self = again
    const even = (n: number): boolean => n === 0 || odd(n - 1)
    const odd = (n: number): boolean => n !== 0 && even(n - 1)
    const other = () => unused
    return [() => even(again.count), other][0]
  }
  assert.equal(digestOf([make(1)]), digestOf([make(2)]))
})

test("variables that change in Node's modules make no difference", () => {
  const script = `
    import assert, { deepStrictEqual } from 'node:assert'
    import { inspect } from 'node:util'
    const { digestOf } = await import(${JSON.stringify(closures)})
    const guard = (a, b) => [deepStrictEqual(a, b), assert.ok(a), inspect(b)]
    if (process.argv[1] === 'used') assert.throws(() => guard({ a: new Set([1]) }, { a: new Set([2]) }))
    process.stdout.write(digestOf([guard]))`
  assert.equal(digestIn(script, 'used'), digestIn(script, 'unused'))
})

longTest('another process comes to the same', () => {
  const model = new URL('../../../bench/raft.js', import.meta.url).href
  const script = `
    const { raft } = await import(${JSON.stringify(model)})
    const { digestOf } = await import(${JSON.stringify(closures)})
    const { nodes, within } = raft({ terms: Number(process.argv[1]), candidates: 2 })
    process.stdout.write(digestOf([nodes, within]))`
  const [first, again, other] = ['2', '2', '3'].map((terms) => digestIn(script, terms))
  assert.equal(first, again)
  assert.notEqual(first, other)
})

test('a send has the same digest after it has run', () => {
  const action = send(({ self }) => self.id, { type: 'ping' })
  const before = digestOf([action])
  createActor(createMachine({ entry: action as never }), { id: 'a1', systemId: 'a1' }).start()
  assert.equal(digestOf([action]), before)
})

test('a strict digest covers hidden properties, prototypes and milliseconds', () => {
  const makers: ((limit: number) => unknown)[] = [
    (limit) => new Date(limit),
    (limit) => ({ [Symbol.for('limit')]: limit }),
    (limit) => Object.defineProperty({}, 'limit', { value: limit }),
    (limit) => Object.assign(new Map(), { limit }),
    (limit) => Object.assign(/a/g, { lastIndex: limit }),
    (limit) => Object.assign(() => {}, { check: limit }),
    (limit) => {
      class Settings {}
      Object.assign(Settings.prototype, { read: () => limit })
      return new Settings()
    },
  ]
  for (const make of makers) {
    const [first, same, other] = [1, 1, 2].map((limit) => strictDigestOf([make(limit)]))
    assert.deepEqual([first === same, first === other], [true, false], String(make))
  }
})

test('a strict digest covers changes to built-in objects', (context) => {
  const before = strictDigestOf([])
  context.after(() => Reflect.deleteProperty(Math, 'quorum'))
  Object.assign(Math, { quorum: 3 })
  assert.notEqual(strictDigestOf([]), before)
})

test('a strict digest covers the global variables that a function may read', () => {
  // In a process of its own: other tests load Zod, whose global WeakMap leaves `globalThis[key]` without a digest.
  const script = `import { strictDigestOf } from '${closures}'
    const readers = ['quorum', 'globalThis.quorum', 'globalThis[key]', 'globalThis.other', 'key.quorum']
    const digests = () => readers.map((code) => strictDigestOf([new Function('key', 'return ' + code)]))
    const before = digests()
    globalThis.quorum = 3
    console.log(JSON.stringify(digests().map((digest, index) => digest !== before[index])))`
  const { stdout } = spawnSync(process.execPath, ['--input-type=module', '-e', script], { encoding: 'utf8' })
  assert.deepEqual(JSON.parse(stdout), [true, true, true, false, false])
})

test('there is no strict digest of what cannot be read', () => {
  for (const value of [new WeakMap(), new WeakSet(), new Proxy({}, {}), [].values(), new ArrayBuffer(1), Object(1)])
    assert.throws(() => strictDigestOf([() => value]), /cannot be read/)
})
