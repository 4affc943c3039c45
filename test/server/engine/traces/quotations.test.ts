/** An explanation quotes code as it is written, with the values that the step or the property saw. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { transformSync } from 'esbuild'
import ts from 'typescript'
import { assign, createMachine, enqueueActions } from 'xstate'
import { check, type Protocol, protocol } from '../../../../server/api.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { test } from '../../../effort.js'

// biome-ignore lint/suspicious/noExplicitAny: these machines are put together from parts
type Loose = any
type Given = { context: Loose; event: Loose; enqueue: Loose }

const machineOf = (context: object, transition: object) => createMachine({ context, on: { go: transition } } as never)

/** One node gets `go` with `item` 0. */
const design = (machine: unknown, properties: (kinds: Loose) => object, max = 1, name = 'Quoted') =>
  protocol({
    name,
    nodes: { node: { machine } },
    inputs: { node: [{ event: { type: 'go', item: 0 }, max }] },
    properties,
  } as never) as Protocol

const traceOf = async (checked: Protocol): Promise<Trace> =>
  (await check(checked, { threads: 1 })).properties.right.trace!

/** All that is said of the code of a step that must not change the key `n`. */
async function saidOf(context: object, transition: object): Promise<string> {
  const start = JSON.stringify(Object(context).n)
  const right = ({ node }: Loose) => JSON.stringify(node[0].context.n) === start
  const trace = await traceOf(design(machineOf(context, transition), ({ always }) => ({ right: always(right) })))
  return [...(trace.conditions ?? []), trace.steps[0].condition].map((each) => each?.text).join('\n')
}

const acting = (action: (given: Given) => unknown) => ({ actions: enqueueActions(action as never) })

function assertHas(text: string, ...parts: string[]): void {
  for (const part of parts) assert.ok(text.includes(part), `${part} is not in:\n${text}`)
}

test('a choice in a callback is quoted whole', async () => {
  const said = await saidOf(
    { n: [1, 5], sums: [3, -1] },
    {
      guard: ({ context }: Given) => context.sums.reduce((a: number, b: number) => (b > 0 ? a + b : a), 0) > 2,
      actions: assign({ n: ({ context }: Loose) => context.n.map((n: number, i: number) => (i ? n : n - 1)) }),
    },
  )
  assertHas(
    said,
    '`context.sums.reduce((a: number, b: number) => (b > 0 ? a + b : a), 0)` (3) > 2',
    'to [0, 5] (`context.n.map((n: number, i: number) => (i ? n : n - 1))`)',
  )
})

test('a round of a loop is not explained by the values of an earlier one', async () => {
  const said = await saidOf(
    { n: 0, items: [null, 4], spare: 7 },
    acting(({ context }) => {
      for (const item of context.items) if (Number.isInteger(item ?? context.spare)) context.n++
    }),
  )
  assert.match(said, /`Number.isInteger\(item \?\? context.spare\)` is true for `item` \(4\)(?! and)/)
})

test('a function that calls itself keeps the values of each call apart', async () => {
  const said = await saidOf(
    { n: 0, depth: 2 },
    acting(({ context }) => {
      const count = (left: number): number => (left === 0 || left > count(left - 1) ? left : -1)
      context.n = count(context.depth)
    }),
  )
  assertHas(said, '`left` (2) > `count(left - 1)` (1)')
})

const voters = ['a', 'b']
const rules = { isKnown: (name: string) => voters.includes(name) }

test('methods of constants, optional chains and enqueued functions are explained', async () => {
  const said = await saidOf(
    { n: 0, from: 'a', votes: ['b'] },
    acting(({ context, enqueue }) => {
      if (!voters.includes(context.from) || !rules.isKnown(context.from)) return
      if (context.votes?.includes(context.from)) return
      enqueue.assign({ n: 5 })
      enqueue.assign({ n: ({ context }: Given) => (context.n > 4 ? context.n + 1 : 0) })
    }),
  )
  assertHas(
    said,
    '`voters.includes(context.from)` is true for `context.from` (a)',
    '`context.votes?.includes(context.from)` is false for `context.votes` ([b])',
    '`context.n` (5) > 4',
    'sets `n` to 6 (`context.n > 4 ? context.n + 1 : 0`)',
  )
})

const writes: [start: unknown, action: (given: Given) => unknown, said: string][] = [
  [1, ({ context }) => context.n++, 'to 2 (`context.n++`)'],
  [1, ({ context }) => (context.n += context.n * 3), 'to 4 (`context.n += context.n * 3`)'],
  [[], ({ context: { n }, event }) => n.push(event.item), 'to [0] (`n.push(event.item)`)'],
  [
    1,
    ({ context }) => {
      context.n = context.n * 10
      context.n = context.n - 3
    },
    'to 7 (`context.n - 3`)',
  ],
  [
    1,
    ({ context, enqueue }) => {
      const n = context.n + 2
      enqueue.assign({ n })
    },
    'to 3 (`context.n + 2`)',
  ],
]

test('a write is quoted with the value that it has written, however it is spelt', async () => {
  for (const [n, action, said] of writes) assertHas(await saidOf({ n }, acting(action)), said)
  const changedSince = acting(({ context, enqueue }) => {
    const n = context.n.slice()
    n.push(8)
    enqueue.assign({ n })
  })
  assert.doesNotMatch(await saidOf({ n: [] }, changedSince), /slice/)
})

const source = `interface Entry { readonly term: number; readonly voter?: { readonly id: string } }
const newest = <T>(list: readonly T[]): T | undefined => list.at(-1)
export const guard = ({ context }: { context: { log: unknown; n: number } }): boolean =>
  (context.log as Entry[])[0]!.term + 1_000 > newest<Entry>(
    context.log as Entry[], // all of it
  )!.term && (context.log as Entry[])[0].voter?.id === undefined
export const right = ({ node: [node_1] }: any): boolean => (node_1.context.n as number) < 1`

const options = { loader: 'ts', sourcemap: 'inline', format: 'esm' } as const
const compilerOptions = { target: ts.ScriptTarget.ES2018, inlineSourceMap: true, inlineSources: true }
const compiled: Record<string, () => string> = {
  ...(process.features.typescript && { 'stripped.mts': () => source }),
  'plain.mjs': () => transformSync(source, options).code,
  'minified.mjs': () => transformSync(source, { ...options, minify: true }).code,
  'lowered.cjs': () =>
    ts.transpileModule(source, { compilerOptions: { ...compilerOptions, module: ts.ModuleKind.CommonJS } }).outputText,
}

test('a program is quoted from its source, whatever has compiled it, and gets the values of its property', async (context) => {
  const folder = mkdtempSync(join(tmpdir(), 'quotations-'))
  context.after(() => rmSync(folder, { recursive: true }))
  for (const [name, compile] of Object.entries(compiled)) {
    writeFileSync(join(folder, name), compile())
    const { guard, right } = await import(pathToFileURL(join(folder, name)).href)
    const machine = machineOf({ n: 0, log: [{ term: 2 }] }, { guard, actions: assign({ n: 1 }) })
    const { conditions, explanation } = await traceOf(design(machine, ({ always }) => ({ right: always(right) })))
    const said = conditions!.map(({ text }) => text).join()
    assertHas(
      said,
      '`(context.log as Entry[])[0]!.term + 1_000` (1002) > `newest<Entry>(context.log as Entry[])!.term` (2)',
    )
    for (const [, code] of said.matchAll(/`(.*?)`/g)) assertHas(source.replace(/\n\s*|, \/\/.*/g, ''), code)
    assertHas(explanation!.text, '“(node_1.context.n as number) < 1” is false (“node_1.context.n” is 1)')
  }
})

const implies = (premise: boolean, demand: boolean) => !premise || demand

test('a value that only evades a premise is not called the right one', async () => {
  const machine = machineOf(
    { acked: 0, mode: 5, isDone: false, log: [] },
    { actions: assign({ acked: 1, isDone: true }) },
  )
  const of = ({ node }: Loose) => node[0].context
  const claims = ({ always }: Loose) => ({
    or: always((state: Loose) => of(state).acked === 0 || of(state).log.includes(1)),
    reversed: always((state: Loose) => of(state).log.includes(1) || of(state).acked === 0),
    choice: always((state: Loose) => (of(state).acked !== 0 ? of(state).log.includes(1) : true)),
    helper: always((state: Loose) => implies(of(state).acked !== 0, of(state).log.includes(1))),
    filter: always(({ node }: Loose) =>
      node.filter(({ context }: Loose) => context.acked !== 0).every(({ context }: Loose) => context.log.includes(1)),
    ),
    early: always((state: Loose) => {
      if (of(state).mode === 7) return true
      return of(state).log.includes(1)
    }),
    pair: always(
      (state: Loose) => of(state).acked !== 0,
      (state: Loose) => of(state).log.includes(1),
    ),
    equality: always((state: Loose) => of(state).acked === 0),
    demand: always((state: Loose) => !of(state).isDone || of(state).acked === 3),
  })
  const { properties } = await check(design(machine, claims), { threads: 1 })
  const wanted = Object.entries(properties).flatMap(([name, { trace }]) =>
    (trace?.reason?.match(/\d instead of \d/g) ?? []).map((text) => `${name}: ${text}`),
  )
  assert.deepEqual(wanted, ['equality: 1 instead of 0', 'demand: 1 instead of 3'])
})

test('a table cites the first step in which two variants differ', async () => {
  const count = assign({ n: ({ context }: Loose) => context.n + 1 })
  const round = assign({ round: ({ context }: Loose) => context.round + 1 })
  const machine = machineOf({ n: 0, round: 0 }, [{ guard: 'counts', actions: [count, round] }, { actions: round }])
  const variant = (name: string, counts: (given: Given) => boolean) =>
    design(
      machine.provide({ guards: { counts } } as never),
      ({ always }) => ({ right: always(({ node }: Loose) => node[0].context.n < 3) }),
      3,
      name,
    )
  const rows = [
    variant('Wrong', ({ context }) => context.round < 9),
    variant('Right', ({ context }) => context.round !== 1),
  ]
  const [{ step, text }] = (await check(rows, { threads: 1 })).Wrong.properties.right.trace!.rules!
  assert.equal(step, 2)
  assertHas(
    text,
    'first differ in step 2, where `context.round` (1) < 9.',
    '“Right” finds that `context.round` (1) === 1',
  )
})
