/** Wrong options of checks. The types refuse them too, but notebooks can run in spite of type errors. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMachine } from 'xstate'
import { protocol } from '../../../../protocols/model/index.js'
import { type CheckOptions, check } from '../../../../server/engine/checker/check.js'

const lamp = protocol({
  name: 'lamp',
  nodes: { lamp: { machine: createMachine({ initial: 'off', states: { off: { on: { press: 'on' } }, on: {} } }) } },
  inputs: { lamp: [{ event: { type: 'press' }, max: 1 }] },
  properties: ({ reachable }) => ({ shines: reachable(({ lamp: [lamp] }) => lamp.matches('on')) }),
})

const faults: readonly (readonly [options: unknown, message: string])[] = [
  [{ dept: 3 }, 'dept is unknown; did you mean depth?'],
  [{ depth: -1 }, 'depth is -1; it must be a whole number, at least 0.'],
  [{ seconds: '5' }, 'seconds is "5"; it must be a number of seconds, 0 or more.'],
  [{ states: Number.NaN }, 'states is NaN; it must be a whole number, at least 0.'],
  [{ threads: 0 }, 'threads is 0; it must be a whole number, at least 1.'],
  [{ order: 'breadth' }, 'order is "breadth"; it must be breadth-first, depth-first, random, priority or hunt.'],
  [{ reductions: { symetry: true } }, 'reductions.symetry is unknown; did you mean symmetry?'],
  [
    { reductions: { symmetry: ['lamps'] } },
    'reductions.symmetry[0] is "lamps", which is not a role; did you mean lamp?',
  ],
  [{ checkpoint: { file: 'lamp', evry: 5 } }, 'checkpoint.evry is unknown; did you mean every?'],
  [{ only: ['shine'] }, 'only[0] is "shine", which is not a property; did you mean shines?'],
  [{ expect: { shines: 'hold' } }, 'expect.shines is "hold"; it must be holds, violated, unknown or vacuous.'],
  [{ expect: { shine: 'holds' } }, 'expect.shine is not a property; did you mean shines?'],
]

for (const [options, message] of faults) {
  test(message, () =>
    assert.rejects(check(lamp, options as CheckOptions<'shines'>), ({ name, message: said }: Error) => {
      assert.equal(name, 'ProtocolError')
      assert.ok(said.startsWith(`The check of "lamp": ${message}`), said)
      return true
    }),
  )
}

test('limits may be infinite, or left undefined', async () => {
  const options = { depth: Number.POSITIVE_INFINITY, seconds: Number.POSITIVE_INFINITY, states: undefined }
  assert.equal((await check(lamp, options)).verdict, 'holds')
})

test('a limit beyond 32 bits does not wrap around', async () => {
  assert.equal((await check(lamp, { states: 2 ** 32, inFlight: 2 ** 32 })).verdict, 'holds')
})
