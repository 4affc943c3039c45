/** The library leaves the process of its host as it has found it. These tests share the process, and need their order. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import nodeCrypto, { randomUUID } from 'node:crypto'
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import os, { hostname, tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, type TestContext, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { deprecate, isDeepStrictEqual } from 'node:util'
import { setFlagsFromString } from 'node:v8'
import { assign, createMachine } from 'xstate'
import type { Any } from '../effects/doing.js'
import { changesSince, snapshot } from './builtIns.js'

const pristine = snapshot()
const library = await import('../../../../../server/api.js')
const { check, conforms, cover, doubt, drive, explore, frontier, protocol, replay, simulate, withoutEffects } = library
const { counting, increment } = await import('../../../../protocols/library/async/models.js')
const { node, register1, store } = await import('../../../features/programs/programs.js')
const changedByImport = changesSince(pristine)
syncBuiltinESMExports()
const loaded = snapshot()

const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-guest-'))
const file = join(folder, 'written')
after(() => rmSync(folder, { recursive: true }))

setFlagsFromString('--allow-natives-syntax')
const areIterationsFast = new Function('return %SetIteratorProtector() && %MapIteratorProtector()')

/** A node that gets two inputs in either order. */
const model = (update: (seen: Any, item: string) => unknown, holds: (seen: Any) => boolean = () => true) =>
  protocol({
    name: 'Guest',
    nodes: {
      p: {
        machine: createMachine({
          context: { seen: new Set() as unknown },
          on: { go: { actions: assign({ seen: ({ context, event }) => update(context.seen, event.item) }) } },
        }),
      },
    },
    inputs: { p: ['a', 'b'].map((item) => ({ event: { type: 'go', item }, max: 1 })) },
    properties: ({ always }) => ({ holds: always(({ p }) => holds(p[0].context.seen)) }),
  })

const ids = model(() => nodeCrypto.randomUUID())
const adding = (seen: Set<string>, item: string) => new Set(seen).add(item)
const go = [{ input: 'go', at: 'p1' }]

test('the import only watches the loading of addons, and adds a key of its own', () => {
  const others = changedByImport.filter((path) => !/\.Symbol\(protocol-notebook\./.test(path))
  assert.deepEqual(others, ['process.dlopen'])
})

const entries: Record<string, () => Promise<unknown>> = {
  check: () => check(ids),
  'a check of a Set that is filled in one order': () => check(model(() => new Set([1, 2]))),
  'a check of handlers': () => check(counting(increment, 2)),
  'a check that throws': () => assert.rejects(check(model(() => writeFileSync(file, ''))), /Writing a file/),
  'a check that is aborted': () => check(ids, { signal: AbortSignal.abort() }),
  'checks that overlap': () => Promise.all([check(counting(increment, 2)), check(ids), simulate(ids, { runs: 2 })]),
  simulate: () => simulate(ids, { runs: 2 }),
  explore: () => explore(ids, { from: go }),
  doubt: () => doubt(model((_, item) => item)),
  frontier: () => frontier(ids, { upTo: { crash: 1 } }),
  replay: () => replay(ids, go),
  conforms: () => conforms(ids, go),
  cover: () => cover(ids),
  drive: () => drive(store, { program: { server: node(register1, 'let value = 0') }, duration: 60_000 }),
  withoutEffects: async () => withoutEffects(() => createMachine({})),
}

for (const [name, run] of Object.entries(entries)) {
  test(`the built-ins are restored, and iteration stays fast: ${name}`, async () => {
    await run()
    assert.deepEqual(changesSince(loaded), [])
    assert.ok(areIterationsFast())
  })
}

test('the built-ins are restored after orders were watched', async () => {
  const isFirst = (seen: Set<string>) => seen.size < 2 || [...seen][0] === 'a'
  assert.equal((await check(model(adding, isFirst))).verdict, 'violated')
  assert.deepEqual(changesSince(loaded), [])
})

test('a function that was kept between two checks does not hide an order', async () => {
  const clone = structuredClone
  const { values } = Set.prototype
  const bound = Function.prototype.call.bind(values)
  const firsts = [
    (seen: Set<string>) => [...clone(seen)][0],
    (seen: Set<string>) => values.call(seen).next().value,
    (seen: Set<string>) => bound(seen).next().value,
  ]
  for (const first of firsts) {
    const { verdict } = await check(model(adding, (seen) => seen.size < 2 || first(seen) === 'a'))
    assert.equal(verdict, 'violated', String(first))
  }
})

/** Each keeps `structuredClone` somewhere, and returns a function that takes it out. */
const hidingPlaces: Record<string, (clone: Any, context: TestContext) => () => Any> = {
  'a global': (clone, context) => {
    addTo(globalThis, clone, context)
    return new Function('return kept') as Any
  },
  'a member of globalThis': (clone, context) => {
    addTo(globalThis, clone, context)
    return () => (globalThis as Any).kept
  },
  'a member of process': (clone, context) => {
    addTo(process, clone, context)
    return () => (process as Any).kept
  },
  'a built-in prototype': (clone, context) => {
    addTo(Array.prototype, clone, context)
    return () => ([] as Any).kept
  },
  'a WeakMap': (clone) => {
    const map = new WeakMap([[go, clone]])
    return () => map.get(go)
  },
  'a WeakRef': (clone) => {
    const reference = new WeakRef(clone)
    return () => reference.deref()
  },
  'a Proxy': (clone) => {
    const proxy = new Proxy({ clone }, {})
    return () => proxy.clone
  },
  'a static private field': (clone) => {
    let given = clone
    class Holder {
      static #clone = given
      take = () => Holder.#clone
    }
    given = undefined
    return new Holder().take
  },
  "an object of Node's": (clone) => {
    const target = Object.assign(new EventTarget(), { clone })
    return () => target.clone
  },
  "a wrapper of Node's": (clone) => {
    const wrapper = deprecate(clone, 'This warning is expected.')
    return () => wrapper
  },
}

function addTo(owner: object, value: unknown, context: TestContext): void {
  Object.defineProperty(owner, 'kept', { value, configurable: true })
  context.after(() => Reflect.deleteProperty(owner, 'kept'))
}

for (const [place, hide] of Object.entries(hidingPlaces)) {
  test(`nor does one in ${place}`, async (context) => {
    const take = hide(structuredClone, context)
    const { verdict } = await check(model(adding, (seen) => seen.size < 2 || [...take()(seen)][0] === 'a'))
    assert.equal(verdict, 'violated')
  })
}

test('nor does one that lies too deep to be found', async () => {
  const clone = structuredClone
  let first = (seen: Set<string>) => [...clone(seen)][0]
  for (let depth = 0; depth < 600; depth++) {
    const inner = first
    first = (seen) => inner(seen)
  }
  assert.equal((await check(model(adding, (seen) => seen.size < 2 || first(seen) === 'a'))).verdict, 'violated')
})

test('the patches of an overlapping check are no change of outside state', async () => {
  const reading = () => check(model(() => Object.keys(os).length))
  const { holdingPatches, withPatches } = await import('../../../../../server/engine/confinement/index.js')
  let overlapped: ReturnType<typeof reading> | undefined
  await holdingPatches(async () => {
    withPatches(() => {})
    overlapped = reading()
  })
  for (const { assumed } of [await overlapped!, await reading()])
    assert.ok(!assumed!.some(({ kind }) => kind === 'unwatchedState'))
})

test('a kill that was kept between two checks sends no signal', async () => {
  const { kill, pid } = process
  await assert.rejects(check(model(() => kill(pid, 0))), /Ending a process/)
})

test('an exit that was kept between two checks neither ends the process nor begins to', () => {
  const program = `
    import { check, protocol } from '${new URL('../../../../../server/api.js', import.meta.url)}'
    import { assign, createMachine } from 'xstate'
    const { exit } = process
    process.on('exit', () => console.log('exit'))
    const machine = createMachine({ entry: assign(() => ({ code: exit(3) })) })
    await check(protocol({ name: 'Exit', nodes: { p: { machine } } })).catch(({ message }) => console.log(message))`
  const printed = execFileSync(process.execPath, ['--input-type=module', '-e', program], { cwd: import.meta.dirname })
  assert.match(String(printed), /^[^\n]*Ending a process.*\nexit\n$/s)
})

test('code that has kept process.abort is refused', async () => {
  const { abort } = process
  await assert.rejects(check(model((_, item) => item === 'never' && abort())), /process\.abort was kept/)
})

test('a spy on a module does not get into its named imports', async ({ mock }) => {
  const before = [hostname, randomUUID]
  mock.method(os, 'hostname')
  mock.method(nodeCrypto, 'randomUUID')
  assert.equal((await check(model(() => randomUUID()))).verdict, 'holds')
  mock.reset()
  assert.deepEqual([hostname, randomUUID], before)
})

test("Node's own functions are no reason to keep orders", async () => {
  const { signal } = new AbortController()
  const report = await check(model(adding, (seen) => isDeepStrictEqual(seen.size, seen.size) && !signal.aborted))
  assert.equal(report.statistics.distinct, 4)
})

test('a function that was kept during a check works after it, and in the next one', async () => {
  const { randomInt } = withoutEffects(() => ({ ...nodeCrypto }))
  assert.notEqual(randomInt, nodeCrypto.randomInt)
  assert.equal(randomInt(5, 6), 5)
  const drawing = model(
    () => randomInt(16),
    (seen) => seen !== 15,
  )
  assert.equal((await check(drawing)).verdict, 'violated')
})

test('what a machine has scheduled is guarded after the check, and only while it runs', async () => {
  const outcomes: string[] = []
  let open = () => {}
  const gate = new Promise<void>((resolve) => (open = resolve))
  withoutEffects(() => void gate.then(() => writeFileSync(file, '')).catch(({ message }) => outcomes.push(message)))
  await sleep(1)
  assert.deepEqual(changesSince(loaded), [])
  open()
  await sleep(1)
  assert.match(String(outcomes), /Writing a file/)
  assert.deepEqual([existsSync(file), changesSince(loaded)], [false, []])
})

test('a spy that comes or goes during a check is neither lost nor a gap in the guard', async ({ mock }) => {
  const { holdingPatches } = await import('../../../../../server/engine/confinement/index.js')
  const signal = () => withoutEffects(() => process.kill(process.pid, 0))
  const older = mock.method(process, 'kill')
  await holdingPatches(async () => {
    assert.throws(signal, /Ending a process/)
    older.mock.restore()
    assert.throws(signal, /Ending a process/)
  })
  assert.deepEqual(changesSince(loaded), [])
  const newer = await holdingPatches(async () => {
    assert.throws(signal, /Ending a process/)
    return mock.method(process, 'kill')
  })
  assert.equal(process.kill, newer)
  // The spy puts our wrapper back, which the next check takes away.
  mock.reset()
  await check(ids)
  assert.deepEqual(changesSince(loaded), [])
})

test('fake timers stay during a check, and go without a trace', async ({ mock }) => {
  const real = sleep
  mock.timers.enable({ apis: ['setTimeout', 'Date'] })
  const faked = snapshot()
  await assert.rejects(check(model(() => Date.now())), /The current time/)
  assert.deepEqual(changesSince(faked), [])
  mock.timers.reset()
  assert.equal(sleep, real)
})

test('async hooks are off after a check, or once nothing is left of what it has scheduled', () => {
  const program = `
    import { executionAsyncId } from 'node:async_hooks'
    import { setImmediate } from 'node:timers/promises'
    import { guarded } from '${new URL('../../../../../server/engine/confinement/values/purity.js', import.meta.url)}'
    const isHooked = () => setImmediate().then(() => executionAsyncId() !== 0)
    guarded(() => {})
    const afterNothing = await isHooked()
    let pending = guarded(() => new Promise(() => {}))
    gc()
    const whilePending = await isHooked()
    pending = undefined
    for (let round = 0; round < 100 && (await isHooked()); round++) gc()
    console.log(afterNothing, whilePending, await isHooked())`
  const printed = execFileSync(process.execPath, ['--expose-gc', '--input-type=module', '-e', program])
  assert.equal(String(printed).trim(), 'false true false')
})
