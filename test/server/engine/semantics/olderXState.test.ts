/** Machines of the oldest supported XState, which runs actions itself and has no limit on microsteps. */

import assert from 'node:assert/strict'
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { test } from 'node:test'
import { protocol, send } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/index.js'

// The kit keeps its own copy, as in a monorepo.
const { createMachine, enqueueActions, fromPromise, setup } = createRequire(import.meta.url)(
  'xstate-oldest',
) as typeof import('xstate')

test('the version of a machine decides what it does', async () => {
  // From 5.32.2 on, `pay.*` is tried after the guard has failed.
  const machine = createMachine({
    initial: 'waiting',
    entry: send('till1', { type: 'pay.card' }),
    states: { waiting: { on: { 'pay.card': { guard: () => false }, 'pay.*': 'refused' } }, refused: {} },
  })
  const { properties } = await check(
    protocol({
      name: 'till',
      nodes: { till: { machine } },
      properties: ({ reachable }) => ({ refused: reachable(({ till: [one] }) => one.matches('refused')) }),
    }),
    { expect: { refused: 'violated' } },
  )
  assert.equal(properties.refused.verdict, 'violated')
})

test('no action with an effect runs, wherever it stands', async () => {
  const file = join(tmpdir(), `older-xstate-${process.pid}`)
  const effect = () => writeFileSync(file, 'has run')
  const child = createMachine({ entry: effect, invoke: { src: fromPromise(async () => effect()), onError: {} } })
  const machine = setup({ actions: { effect }, actors: { child } }).createMachine({
    initial: 'a',
    entry: effect,
    states: {
      a: { exit: 'effect', on: { go: { target: 'b', actions: enqueueActions(({ enqueue }) => enqueue(effect)) } } },
      b: { invoke: { src: 'child' } },
    },
  })
  const { properties } = await check(
    protocol({
      name: 'effects',
      nodes: { node: { machine } },
      inputs: { node: [{ event: { type: 'go' }, max: 1 }] },
      properties: ({ reachable }) => ({ b: reachable(({ node: [one] }) => one.matches('b')) }),
    }),
  )
  assert.deepEqual([properties.b.verdict, existsSync(file)], ['holds', false])
})

test('a machine that a package has built with another major version is refused', () => {
  const shapes = { 4: { __xstatenode: true }, 6: { root: {}, sources: {}, initialTransition() {} } }
  for (const [version, machine] of Object.entries(shapes)) {
    const declare = () => protocol({ name: 'other', nodes: { node: { machine: machine as never } } })
    assert.throws(declare, new RegExp(`nodes.node.machine uses XState ${version}, but`))
  }
})

test('a child keeps its systemId after the step that has started it', async () => {
  const machine = createMachine({
    initial: 'alone',
    invoke: { src: createMachine({}), systemId: 'helper' },
    states: {
      alone: {
        on: {
          look: {
            actions: enqueueActions(
              ({ system, enqueue }) => void (system.get('helper') && enqueue.raise({ type: 'found' })),
            ),
          },
          found: 'helped',
        },
      },
      helped: {},
    },
  })
  const { properties } = await check(
    protocol({
      name: 'helper',
      nodes: { node: { machine } },
      inputs: { node: [{ event: { type: 'look' }, max: 1 }] },
      properties: ({ reachable }) => ({ helped: reachable(({ node: [one] }) => one.matches('helped')) }),
    }),
  )
  assert.equal(properties.helped.verdict, 'holds')
})

test('an XState that does not report its transitions is refused', async (context) => {
  const require = createRequire(import.meta.url)
  const known = dirname(require.resolve('xstate'))
  const later = mkdtempSync(join(tmpdir(), 'later-xstate-'))
  context.after(() => rmSync(later, { recursive: true }))
  cpSync(dirname(known), later, { recursive: true })
  for (const name of readdirSync(known).filter((name) => name.endsWith('.cjs.js')))
    writeFileSync(
      join(later, 'dist', name),
      readFileSync(join(known, name), 'utf8').replaceAll('_transitions', 'taken'),
    )
  const machine = (require(later) as typeof import('xstate')).createMachine({})
  await assert.rejects(
    check(protocol({ name: 'later', nodes: { node: { machine } } })),
    /does not report its transitions/,
  )
})

test('an endless macrostep is a violation', async () => {
  const machine = createMachine({
    options: { maxIterations: 50 },
    initial: 'a',
    states: { a: { always: 'b' }, b: { always: 'a' } },
  })
  const { properties } = await check(protocol({ name: 'endless', nodes: { node: { machine } } }))
  assert.match(properties['no unhandled error'].trace!.text, /more than 50 microsteps/)
})
