/** A step that never ends violates `noUnhandledError`, with the run that leads there. */
import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { type AnyStateMachine, assign, createMachine, raise } from 'xstate'
import { check, protocol } from '../../../../server/api.js'
import { longTest } from '../../../effort.js'

const options = { maxIterations: 20 }
const counting = assign({ count: ({ context }) => context.count + 1 })
const after = (looping: object, limits: object = options): AnyStateMachine =>
  createMachine({
    context: { count: 0 },
    options: limits,
    initial: 'idle',
    states: { idle: { on: { go: 'armed' } }, armed: { on: { go: 'looping' } }, looping },
  } as never)
const loopsAtOnce = createMachine({ options, initial: 'a', states: { a: { always: 'b' }, b: { always: 'a' } } })

/** The protocol allows every error, and its bound excludes what the loop counts. */
async function runTo(machine: AnyStateMachine) {
  const { properties } = await check(
    protocol({
      name: 'endless',
      nodes: { p: { machine } },
      inputs: { p: [{ event: { type: 'go' }, max: 'unbounded' }] },
      within: ({ p: [node] }) => !(node.context.count > 3),
      properties: ({ noUnhandledError }) => ({ fine: noUnhandledError({ except: () => true }) }),
    }),
  )
  assert.equal(properties.fine.verdict, 'violated')
  return properties.fine.trace!
}

suite('an endless step is a violation', () => {
  const loops: Record<string, readonly [machine: AnyStateMachine, steps: number]> = {
    'of always': [after({ always: { actions: counting } }), 2],
    'of raise': [after({ entry: raise({ type: 'again' }), on: { again: { target: 'looping', reenter: true } } }), 2],
    'in a child with an onError': [after({ invoke: { src: loopsAtOnce, onError: 'idle' } }), 2],
    'at the start': [loopsAtOnce, 0],
    'in a child at the start': [createMachine({ options, invoke: { src: loopsAtOnce, onError: {} } }), 0],
  }
  for (const [name, [machine, length]] of Object.entries(loops)) {
    const declare = name === 'of always' ? test : longTest
    declare(name, async () => {
      const { text, steps } = await runTo(machine)
      assert.match(text, /^p1 hangs in an endless loop: one event caused more than 20 microsteps.*maxIterations/)
      assert.equal(steps.length, length)
    })
  }

  longTest('at the default limit, if it never returns to a snapshot', async () => {
    const { text } = await runTo(after({ always: { actions: counting } }, {}))
    assert.match(text, /^p1 hangs in an endless loop/)
  })

  longTest('that is noticed long before the limit if it returns to a snapshot', async () => {
    const { text } = await runTo(after({ always: { actions: assign({ count: 1 }) } }, { maxIterations: 1e12 }))
    assert.match(text, /the last of them "looping always/)
  })
})

longTest('a long chain of always that ends is no violation, even if it counts in place', async () => {
  const machine = createMachine({
    context: () => ({ counter: { count: 0 } }),
    always: {
      guard: ({ context }) => context.counter.count < 1100,
      actions: assign(({ context }) => {
        context.counter.count++
        return context
      }),
    },
  })
  assert.equal((await check(protocol({ name: 'long', nodes: { p: { machine } } }))).verdict, 'holds')
})
