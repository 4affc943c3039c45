/** A long test runs this file on the newest Node.js. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { EventEmitter } from 'node:events'
import { test } from 'node:test'
import { Temporal } from 'temporal-polyfill'
import { knownGlobals, rowOf, traitsOf } from '../../../../server/common/util/globals.js'

const inherited = new Set<unknown>([null, Object.prototype, EventEmitter.prototype, EventTarget.prototype])

/** The public members. Those of a class are its own, and a namespace such as `crypto` has those of its class. */
function keysOf(owner: object): string[] {
  const prototype = Object.getPrototypeOf(owner)
  const more = typeof owner === 'function' || inherited.has(prototype) ? [] : keysOf(prototype)
  const own = Object.getOwnPropertyNames(owner)
  return [...own, ...more].filter((key) => !/^([_$]|(length|name|arguments|caller|constructor|prototype)$)/.test(key))
}

/** The paths at and below a global that have no row. What acts as a whole needs no rows for its members. */
function unclassified(path: string, read: () => unknown): string[] {
  const row = rowOf(path)
  if (!row) return [path]
  if ((row.conduct === 'acts' && !knownGlobals.has(path)) || /^global(This)?$/.test(path)) return []
  const owner = read() as object
  if (Object(owner) !== owner) return []
  return keysOf(owner).flatMap((key) => unclassified(`${path}.${key}`, () => Reflect.get(owner, key)))
}

/** Asks a new process, because other tests of this one load packages that add globals. */
function globalsOfNode(): string[] {
  // With `--eval`, every built-in module would be a global.
  const input = 'console.log(JSON.stringify(Object.getOwnPropertyNames(globalThis)))'
  return JSON.parse(execFileSync(process.execPath, ['--input-type=module'], { input, encoding: 'utf8' }))
}

test('the table classifies every global of this Node.js, and every member of a namespace', () => {
  const missing = globalsOfNode().flatMap((name) => unclassified(name, () => Reflect.get(globalThis, name)))
  assert.deepEqual(missing, [])
})

test('the table classifies Temporal, which not every build of Node.js has', () => {
  assert.deepEqual(
    unclassified('Temporal', () => Temporal),
    [],
  )
  assert.deepEqual(
    unclassified('Temporal', () => ({ Now: { later() {} } })),
    ['Temporal.Now.later'],
  )
})

test('what is not listed is harmless for nothing', () => {
  for (const path of [
    'Later',
    'Later.PI',
    'Math.later',
    'Temporal.Now.later',
    'Object.constructor',
    'process.stdout.end',
  ])
    assert.deepEqual(traitsOf(path), { conduct: 'acts' }, path)
  for (const path of ['Math.PI.toFixed', 'Date.prototype.getTime', 'process.env.HOME.split'])
    assert.deepEqual(traitsOf(path), { conduct: 'computes' }, path)
})
