import assert from 'node:assert/strict'
import type { TestContext } from 'node:test'
import { pathToFileURL } from 'node:url'
import type { CellError } from '../../../../server/common/report/output.js'
import { longTest, test } from '../../../effort.js'
import { pingPong } from './protocols.js'
import { Recording } from './recording.js'
import { slips, trip, withSlip } from './trip.js'

const places = ({ frames }: CellError) =>
  frames.map(({ name, position }) => `${name}@${position?.uri}:${position?.line}:${position?.column}`)

async function errorOf(context: TestContext, ...cells: string[]) {
  const notebook = new Recording(context)
  notebook.edit(cells)
  await notebook.run()
  const [error] = notebook.errors
  assert.ok(error, `no error, but ${notebook.texts.join()}`)
  return error
}

test('stacks lead into cells, also on the line where names of other cells come in', async (context) => {
  const error = await errorOf(
    context,
    `const limit = 2

function check(value: number): void {
  if (value > limit) throw new RangeError('too much')
}`,
    `const call: (x: number) => void = (x) => check(x); call(limit + 1)`,
  )
  assert.equal(error.name, 'RangeError')
  assert.equal(error.message, 'too much')
  assert.deepEqual(places(error), ['check@test:a:3:27', 'call@test:b:0:46', '@test:b:0:51'])
})

longTest('positions survive types, top-level await and many lines', async (context) => {
  const error = await errorOf(
    context,
    `interface Wide { readonly a: string; readonly b?: number }
type Other = Wide & { c: 1 }
await Promise.resolve()
for await (const x of [1]) {
  const y = x as unknown as Other
  ;(y as any).missing.property
}`,
  )
  assert.equal(error.name, 'TypeError')
  assert.equal(error.frames[0]?.position?.line, 5)
})

test('syntax errors are at their place, and nothing of the cell runs', async (context) => {
  const error = await errorOf(context, 'console.log("ran")\nconst x = ;')
  assert.equal(error.name, 'SyntaxError')
  assert.deepEqual(places(error), ['@test:a:1:10'])
})

longTest('errors that only the engine finds are reported in the same way', async (context) => {
  const error = await errorOf(context, 'const twice = 1\nconst once = 2\nconst twice = 3')
  assert.equal(error.name, 'SyntaxError')
  assert.deepEqual(places(error), ['@test:a:2:6'])
})

longTest('stacks lead into files beside the notebook', async (context) => {
  const notebook = new Recording(context)
  const file = notebook.write(
    'thrower.ts',
    'export type T = 1\n\nexport const fail = (): never => {\n  throw new Error("in a file")\n}',
  )
  notebook.edit([`import { fail } from './thrower.js'\nfail()`])
  await notebook.run()
  const [error] = notebook.errors
  assert.deepEqual(error && places(error), [`fail@${pathToFileURL(file).href}:3:8`, '@test:a:1:4'])
})

test('an exception of a machine during a check is reported in the cell of the machine', async (context) => {
  const error = await errorOf(
    context,
    pingPong,
    `const broken = pingPong.with({ nodes: { pinger: { machine: pinger.provide({}) } }, properties: ({ always }) => ({
  wrong: always(({ pinger }) => {
    throw new Error('broken property')
  }),
}) })
await check(broken)`,
  )
  assert.match(error.message, /broken property/)
  assert.equal(error.frames[0]?.position?.uri, 'test:b')
  assert.equal(error.frames[0]?.position?.line, 2)
})

longTest('printed errors name the cell, and no frame of ours', async (context) => {
  const notebook = new Recording(context)
  notebook.edit(['0', 'function f() {\n  console.log(new Error("seen").stack)\n}\nf()'])
  await notebook.run()
  assert.equal(notebook.printed, 'Error: seen\n    at f (test.protocol.md:102:15)\n    at test.protocol.md:104:1\n')
})

longTest('anything can be thrown', async (context) => {
  const notebook = new Recording(context)
  notebook.edit(['throw { code: 7 }', 'throw null', 'throw new Error("outer", { cause: new TypeError("inner") })'])
  await notebook.run()
  assert.deepEqual(
    notebook.errors.map(({ message }) => message),
    ['A cell threw { code: 7 }', 'A cell threw null', 'outer (TypeError: inner)'],
  )
})

const lamp = `import { setup } from 'xstate'
import { protocol, simulate, sweep } from 'protocol-notebook'
const lamp = setup({}).createMachine({ initial: 'off', states: { off: {} } })
const lamps = protocol({ name: 'Lamps', nodes: { lamp: { machine: lamp } } })`

for (const [what, told] of [
  ['an unknown option', '{ duratoin: 30 }'],
  ['a node that only a script knows', '{ duration: 30, timeline: ({ at }) => [at(5).crash("lamp7")] }'],
] as const) {
  longTest(`${what} is a fault of the call of simulate, and not of the protocol`, async (context) => {
    const simulated = await errorOf(context, lamp, `const seed = 2\nawait simulate(lamps, ${told} as object)`)
    assert.equal(simulated.name, 'ProtocolError')
    assert.deepEqual(places(simulated), ['@test:b:1:14'])
  })
}

longTest('a slip fails at its line, which is quoted, and the cells below lead there', async (context) => {
  const notebook = new Recording(context)
  for (const slip of slips) {
    const { cells, cell, line } = withSlip(slip)
    notebook.edit(cells)
    await notebook.run()
    const [{ message, frames, excerpt = [] }, ...later] = notebook.errors
    const uri = `test:${'abc'[cell]}`
    assert.match(message, slip[2])
    assert.deepEqual([frames[0].position?.uri, frames[0].position?.line], [uri, line], message)
    assert.ok(excerpt[0].includes(slip[1]), excerpt[0])
    for (const each of later) {
      assert.equal(each.failedCell, uri)
      assert.ok(each.message.includes(` test.protocol.md:${100 * cell + line + 1} `), each.message)
    }
  }
})

longTest(
  'a mutant has its line in the file, also if its machine has no function, and its cell has moved',
  async (context) => {
    const notebook = new Recording(context)
    const cells = {
      a: trip[0],
      b: trip[1],
      c: "import { doubt } from 'protocol-notebook'\nawait doubt(saga, { threads: 1 })",
    }
    for (const [above, line] of [
      [{}, 10],
      [{ z: '' }, 110],
    ] as const) {
      notebook.edit({ ...above, ...cells })
      await notebook.run('c')
      const mutants = notebook.outputs.flatMap(([, each]) => (each.type === 'doubt' ? each.report.mutants : []))
      assert.equal(mutants.find(({ name }) => name.endsWith('without send reserve'))?.place, `test.protocol.md:${line}`)
    }
  },
)

longTest('a choice that would be drawn once, while a machine is declared, is refused at its place', async (context) => {
  const error = await errorOf(
    context,
    `import { assign } from 'xstate'
import { choose } from 'protocol-notebook'
const toss = () => true
const seed = choose(1, 2)
const right = assign({ vote: () => choose(1, 2), own: toss(), seed })`,
    'const wrong = assign({ vote: choose(1, 2) })',
  )
  assert.match(error.message, /choose\(\.\.\.\) is called once.* Write `\(\) => choose/)
  assert.equal(error.frames[0].position?.column, 29)
})
