/** What a check can only assume about code that it does not see at work is named in its report. */
import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { close, open } from 'node:inspector'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { compileFunction } from 'node:vm'
import { assign, createMachine } from 'xstate'
import { type Protocol, protocol } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/index.js'
import { longTest, test } from '../../../effort.js'

const collecting = (allowed: { has(key: string): boolean }) =>
  protocol({
    name: 'Collecting',
    nodes: {
      p: {
        machine: createMachine({
          context: { keys: new Set<string>() },
          on: { '*': { actions: assign({ keys: ({ context, event }) => new Set(context.keys).add(event.type) }) } },
        }),
      },
    },
    inputs: { p: ['a', 'b', 'c'].map((type) => ({ event: { type }, max: 1 })) },
    properties: ({ always }) => ({
      few: always(({ p }) => [...p[0].context.keys].filter((key) => allowed.has(key)).length < 4),
    }),
  })

test('a method in a callback over a set is assumed to be pure only if its source does not show it', async () => {
  const isAssumed = async (allowed: { has(key: string): boolean }) =>
    (await check(collecting(allowed))).assumed!.some(({ kind }) => kind === 'pureCallbacks')
  assert.equal(await isAssumed(new Set(['a'])), false)
  assert.equal(await isAssumed({ has: (key) => key < 'b' }), false)
  assert.equal(await isAssumed({ has: (key) => /a/.test(key) }), true)
})

const storing = (read: () => unknown) =>
  protocol({ name: 'Storing', nodes: { p: { machine: createMachine({ entry: assign({ value: () => read() }) }) } } })

const namesAssumed = async (read: () => unknown, kind: string) =>
  (await check(storing(read))).assumed!.flatMap((each) => (each.kind === kind && 'names' in each ? each.names : []))

longTest(
  'a kept clock is found anywhere in the own code, and a package that is too large to read is named',
  async () => {
    const chain =
      'let read = first; for (let i = 0; i < 600; i++) { const next = read; read = () => next() } return read'
    const behind = (first: unknown, filename: string) => compileFunction(chain, ['first'], { filename })(first)
    const { now } = Date
    const clocks = new WeakMap([[behind, now]])
    const proxy = new Proxy({ now }, {})
    class Service {
      readonly now = now
      readonly read = () => this.now()
    }
    for (const read of [behind(now, '/app/own.js'), () => clocks.get(behind)!(), () => proxy.now(), new Service().read])
      await assert.rejects(check(storing(read)), /Date\.now was kept/)
    assert.deepEqual(await namesAssumed(behind(Number, '/app/node_modules/deep/index.js'), 'unreadCode'), ['deep'])
  },
)

longTest('under a debugger, the kept clocks are named', async (context) => {
  const { now } = Date
  const read = () => typeof now
  assert.deepEqual(await namesAssumed(read, 'keptSources'), [])
  open(0, '127.0.0.1')
  context.after(close)
  assert.deepEqual(await namesAssumed(read, 'keptSources'), ['Date.now'])
})

test('a test for the browser is named if the program that declares the protocol leads to it', async (context) => {
  const folder = mkdtempSync(join(tmpdir(), 'browser-'))
  context.after(() => rmSync(folder, { recursive: true }))
  // Spelt apart, because this file is searched, too.
  const [one, other, root] = ['win' + 'dow', 'docu' + 'ment', 'global' + 'This']
  const cases: [names: string[], imported: string, files: Record<string, string>][] = [
    [[], './plain.mjs', { 'plain.mjs': `export const limits = { ${one}: 3 }, size = limits.${one}` }],
    [[one], './env.mjs', { 'env.mjs': `export const isBrowser = typeof ${one} !== 'undefined'` }],
    [[one], './sum.mjs', { 'sum.mjs': `export const page = ${root}['win' + 'dow']` }],
    [[other], './list.mjs', { 'list.mjs': `export const has = ['${other}'].some((key) => key in ${root})` }],
    [[other], './get.mjs', { 'get.mjs': `export const page = Reflect.get(${root}, '${other}')` }],
    [[], './own.mjs', { 'own.mjs': `const key = Symbol()\nexport const own = ${root}[key] ?? ${root}['own']` }],
    [
      [other],
      './page.mjs',
      {
        'page.mjs': `import { root } from './root.mjs'\nexport const hasPage = Boolean(root.${other})`,
        'root.mjs': `export const root = ${root}`,
      },
    ],
    [
      [one],
      'outer',
      {
        'node_modules/outer/index.js': "module.exports = require('inner')",
        'node_modules/inner/index.js': `exports.isServer = typeof ${one} > 'u'`,
      },
    ],
  ]
  const nodes = { p: { machine: createMachine({}) } }
  for (const [index, [names, imported, files]] of cases.entries()) {
    const main = `import '${imported}'\nexport const declare = (protocol, options) => protocol(options)`
    for (const [name, text] of Object.entries({ ...files, [`main${index}.mjs`]: main })) {
      mkdirSync(dirname(join(folder, name)), { recursive: true })
      writeFileSync(join(folder, name), text)
    }
    const { declare } = await import(pathToFileURL(join(folder, `main${index}.mjs`)).href)
    const { assumed } = await check(declare(protocol, { name: 'Idle', nodes }) as Protocol)
    assert.deepEqual(
      assumed!.flatMap((each) => (each.kind === 'noBrowser' ? each.names : [])),
      names,
      imported,
    )
  }
})
