import assert from 'node:assert/strict'
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { after, before } from 'node:test'
import { fileAddress } from '../../../../server/common/editor/fileAddress.js'
import type { CellProblem } from '../../../../server/runtime/language/questions.js'
import { TypeService } from '../../../../server/runtime/language/types/typeServiceThread.js'
import { typeService } from '../../../bundles.js'
import { longTest, scaledTest, test } from '../../../effort.js'
import { render, textOf } from './carets.js'
import { tryMutatedGallery } from './slips/mutatedGallery.js'
import { fixtures, raft, server } from './typeErrors.js'

const checkout = resolve(import.meta.dirname, '../../../../..')

let folder: string
let types: TypeService
const failures: string[] = []
before(async () => {
  folder = await mkdtemp(join(tmpdir(), 'protocol-notebook-'))
  types = new TypeService({ ...typeService, failed: (message) => failures.push(message) })
})
after(async () => {
  await types.dispose()
  await rm(folder, { recursive: true })
  assert.deepEqual(failures, [])
})

let count = 0

/** A notebook in the type service, in a folder of its own. */
class Notebook {
  readonly path = join(folder, `${++count}`, 'test.protocol.md')
  #cells: { id: string; text: string }[] = []

  /** Replaces the cells. An id stays with its cell. */
  set(cells: readonly (readonly [id: string, text: string])[]): void {
    this.#cells = cells.map(([id, text]) => ({ id, text }))
    types.update({ uri: this.path, path: this.path, cells: this.#cells })
  }

  async problems(id: string): Promise<readonly CellProblem[]> {
    const problems = await types.diagnostics(this.path, id)
    assert.ok(problems, 'nothing has overtaken the question')
    return problems
  }

  async messages(id: string): Promise<string[]> {
    return (await this.problems(id)).map(({ message }) => message)
  }

  place(id: string, after: string) {
    const text = this.#cells.find((cell) => cell.id === id)?.text ?? ''
    return [{ notebook: this.path, cell: id }, { offset: text.indexOf(after) + after.length }] as const
  }
}

async function writeBeside(notebook: Notebook, files: { readonly [name: string]: string }): Promise<void> {
  for (const [name, text] of Object.entries(files)) {
    const path = join(dirname(notebook.path), name)
    await mkdir(dirname(path), { recursive: true })
    await writeFile(path, text)
  }
}

for (const [what, fixture] of fixtures) {
  const declare = what === 'types of earlier cells' || what.startsWith('a protocol knows') ? test : longTest
  declare(what, async () => {
    const notebook = new Notebook()
    const cells = fixture.split('\n---\n')
    notebook.set(cells.map((cell, index) => [`c${index}`, textOf(cell)]))
    const actual = await Promise.all(
      cells.map(async (cell, index) => render(cell, await notebook.problems(`c${index}`))),
    )
    assert.equal(actual.join('\n---\n'), fixture)
  })
}

longTest('moved cells are checked in their new places', async () => {
  const notebook = new Notebook()
  notebook.set([
    ['use', 'const m = n'],
    ['declare', 'const n = 1'],
  ])
  assert.match((await notebook.messages('use'))[0] ?? '', /declared in a later cell/)
  notebook.set([
    ['declare', 'const n = 1'],
    ['use', 'const m = n'],
  ])
  assert.deepEqual(await notebook.messages('use'), [])
})

longTest('split and joined cells keep their meaning', async () => {
  const notebook = new Notebook()
  notebook.set([['a', 'const n = 1\nconst s: string = n']])
  const whole = await notebook.messages('a')
  notebook.set([
    ['a', 'const n = 1'],
    ['b', 'const s: string = n'],
  ])
  assert.deepEqual(await notebook.messages('a'), [])
  assert.deepEqual(await notebook.messages('b'), whole)
  notebook.set([['a', 'const n = 1\nconst s: string = n']])
  assert.deepEqual(await notebook.messages('a'), whole)
})

longTest('cells see the current types of earlier cells', async () => {
  const notebook = new Notebook()
  const rest = [
    ['b', 'const m = n'],
    ['c', 'const s: string = m'],
  ] as const
  notebook.set([['a', "const n = 'one'"], ...rest])
  assert.deepEqual(await notebook.messages('c'), [])
  notebook.set([['a', 'const n = 1'], ...rest])
  assert.deepEqual(await notebook.messages('c'), ["Type 'number' is not assignable to type 'string'."])
  notebook.set([...rest])
  assert.deepEqual(await notebook.messages('b'), ["Cannot find name 'n'."])
})

longTest('a hundred cells in a chain', async () => {
  const notebook = new Notebook()
  const chain = (first: string) =>
    Array.from(
      { length: 100 },
      (_, i) => [`c${i}`, i === 0 ? `const n0 = ${first}` : `const n${i} = n${i - 1}`] as const,
    )
  notebook.set([...chain('1'), ['end', 'const s: string = n99']])
  assert.equal((await notebook.messages('end')).length, 1)
  notebook.set([...chain("'one'"), ['end', 'const s: string = n99']])
  assert.deepEqual(await notebook.messages('end'), [])
})

longTest('a large notebook completes all earlier names, in one cell after the other', async () => {
  const notebook = new Notebook()
  const constants = Array.from({ length: 200 }, (_, n) => [`c${n}`, `const value${n} = ${n}`] as const)
  notebook.set([...constants, ['one', 'const wrong: string = value7; val'], ['other', 'val']])
  for (const cell of ['one', 'other']) {
    const [place, asked] = notebook.place(cell, cell === 'one' ? '; val' : 'val')
    const answer = JSON.stringify(await types.ask('completion', place, asked))
    for (const name of ['"value0"', '"value199"']) assert.ok(answer.includes(name), `${name} in ${cell}`)
  }
  assert.match((await notebook.messages('one'))[0] ?? '', /'number' is not assignable to type 'string'/)
})

longTest('completes names of earlier cells only, before they are written in full', async () => {
  const notebook = new Notebook()
  notebook.set([
    ['a', 'const before = 1; interface Before {}'],
    ['b', 'be'],
    ['c', 'const beyond = 2'],
  ])
  const names = (await types.ask('completion', ...notebook.place('b', 'be')))?.items.map(({ data }) => data?.name) ?? []
  assert.ok(names.includes('before'))
  assert.ok(!names.includes('beyond'))
})

longTest('completes names that the types of XState and of the kit allow', async () => {
  const notebook = new Notebook()
  const texts = [
    ['guards', server.replace("guard: 'majority'", "guard: ''"), "guard: '", 'majority'],
    ['delays', server.replace("electionTimeout: 'candidate'", ''), 'after: { ', 'electionTimeout'],
    ['states in properties', raft.replace("'leader'", "''"), "matches('", 'candidate'],
    ['contexts in properties', raft.replace("matches('leader')", 'context.'), 'context.', 'term'],
    ['durable keys', raft.replace("['term']", "['']"), "['", 'votes'],
  ] as const
  for (const [what, text, after, expected] of texts) {
    notebook.set(
      text.includes('createMachine')
        ? [['x', text]]
        : [
            ['server', server],
            ['x', text],
          ],
    )
    const names =
      (await types.ask('completion', ...notebook.place('x', after)))?.items.map(({ data }) => data?.name) ?? []
    assert.ok(names.includes(expected), `${what}: ${names.slice(0, 20).join(', ')}`)
  }
})

longTest('explains completions and hovered names with their documentation', async () => {
  const notebook = new Notebook()
  const double =
    '/**\n * Doubles, see {@link half}.\n * @param n what is doubled\n * @example double(1)\n */\nfunction double(n: number) { return n * 2 }'
  notebook.set([
    ['a', double],
    ['b', 'double(1)'],
    ['c', "import { setup } from 'xstate'"],
  ])
  const expected = {
    signature: 'function double(n: number): number',
    summary: '',
    documentation: 'Doubles, see `half`.\n\n*@param* `n` — what is doubled\n\n*@example*\n\n```ts\ndouble(1)\n```',
  }
  const [cell, at] = notebook.place('b', 'dou')
  const item = (await types.ask('completion', cell, at))?.items.find(({ label }) => label === 'double')
  assert.ok(item)
  assert.deepEqual(await types.ask('completionDetails', cell, { item }), {
    ...item,
    detail: expected.signature,
    documentation: { kind: 'markdown', value: expected.documentation },
  })
  const range = { start: { line: 0, character: 0 }, end: { line: 0, character: 6 } }
  assert.deepEqual(await types.ask('hover', cell, at), { ...expected, range })
  assert.equal(await types.ask('hover', ...notebook.place('b', 'double(1)')), null)
  const imported = await types.ask('hover', ...notebook.place('c', 'import { se'))
  assert.match(imported?.signature ?? '', /^function setup\(/)
})

longTest('a notebook has the types of the notebooks that it imports, also after a change', async () => {
  const notebook = new Notebook()
  const other = join(dirname(notebook.path), 'lamp.protocol.md')
  const code =
    "const watts = 40\n/** How bright it is. */\ntype Light = 'on' | 'off'\nexport const lamp = { watts, light: 'on' as Light }"
  const write = (text: string) => writeFile(other, `# 램프\n\nA lamp:\n\n\`\`\`ts protocol\n${text}\n\`\`\`\n`)
  await mkdir(dirname(other), { recursive: true })
  await write(code)
  notebook.set([
    ['a', "import { lamp, type Light } from './lamp.protocol.md'\nimport { lump } from './lamp.protocol.md'"],
    ['b', 'const light: Light = lamp.light\nconst wrong: string = lamp.watts'],
  ])
  assert.match((await notebook.messages('a')).join(), /no exported member .*lump/)
  assert.deepEqual(await notebook.messages('b'), ["Type 'number' is not assignable to type 'string'."])
  const definition = await types.ask('definition', ...notebook.place('b', 'const light: Li'))
  const [target] = definition ?? []
  assert.deepEqual(
    [target?.targetUri, target?.targetSelectionRange.start],
    [fileAddress(other), { line: 7, character: 5 }],
  )
  await write(code.replace('watts,', 'watts: String(watts),'))
  types.filesChanged()
  assert.deepEqual(await notebook.messages('b'), [])
})

longTest('an xstate beside the notebook wins over ours', async () => {
  const notebook = new Notebook()
  const own = join(dirname(notebook.path), 'node_modules/xstate')
  await mkdir(own, { recursive: true })
  await writeFile(join(own, 'package.json'), '{ "name": "xstate", "version": "5.99.9", "types": "./index.d.ts" }')
  await writeFile(join(own, 'index.d.ts'), 'export declare const version: 9')
  notebook.set([['a', "import { version } from 'xstate'\nconst v: 8 = version"]])
  assert.deepEqual(await notebook.messages('a'), ["Type '9' is not assignable to type '8'."])
})

longTest('another version of xstate gets one sentence, but only through a file', async () => {
  const notebook = new Notebook()
  await writeBeside(notebook, {
    'node_modules/xstate/package.json': '{ "version": "4.38.3" }',
    'door.ts': "export { createMachine as door } from 'xstate'",
  })
  notebook.set([
    ['a', "import { setup } from 'xstate'\nconst wrong: string = 1"],
    ['b', "import { door } from './door'"],
  ])
  assert.deepEqual(await notebook.messages('a'), [
    "'setup' is declared but its value is never read.",
    "Type 'number' is not assignable to type 'string'.",
  ])
  assert.match((await notebook.messages('b')).join('\n'), /^.* uses XState 4\.38\.3, but .*$/)
})

longTest('aliases, JSX, assets and hidden machines have types', async () => {
  const notebook = new Notebook()
  await writeBeside(notebook, {
    'tsconfig.json': '{ "compilerOptions": { "paths": { "@/*": ["./src/*"] } } }',
    'src/names.tsx': 'export const size = 1\nexport const View = () => <b />',
    'src/door.ts': `import { createMachine } from 'xstate'
export { size } from '@/names'
const door = createMachine({ id: 'door' })`,
  })
  const uses = "import logo from './logo.svg'\nconst a: string[] = [logo, import.meta.env.MODE]\nconst b: string = size"
  const wrong = "Type 'number' is not assignable to type 'string'."
  notebook.set([['a', `import { size } from '@/door'\n${uses}`]])
  assert.deepEqual(await notebook.messages('a'), [wrong])
  notebook.set([['a', `import { size, door } from '@/door'\n${uses}\nconst c: number = door.id`]])
  assert.deepEqual(await notebook.messages('a'), [wrong, "Type 'string' is not assignable to type 'number'."])
})

longTest("Node's types are used where they are installed", async () => {
  const notebook = new Notebook()
  const own = join(dirname(notebook.path), 'node_modules/@types/node')
  await mkdir(own, { recursive: true })
  await writeFile(join(own, 'package.json'), '{ "name": "@types/node", "version": "20.0.0", "types": "./index.d.ts" }')
  await writeFile(
    join(own, 'index.d.ts'),
    'declare var process: { pid: number }\ndeclare var console: { log(x: any): void }',
  )
  notebook.set([['a', 'const pid: number = process.pid\nconsole.log(pid)']])
  assert.deepEqual(await notebook.messages('a'), [])
})

test('a question about an unknown notebook or cell has an empty answer', async () => {
  assert.equal(await types.diagnostics('no such notebook', 'c'), undefined)
  const notebook = new Notebook()
  notebook.set([['a', 'const n = 1']])
  assert.deepEqual(await types.diagnostics(notebook.path, 'no such cell'), [])
  types.close(notebook.path)
  assert.equal(await types.diagnostics(notebook.path, 'a'), undefined)
})

test('an aborted question is not answered', async () => {
  const notebook = new Notebook()
  notebook.set([['a', 'const n = 1\nn']])
  assert.equal(await types.ask('hover', ...notebook.place('a', '\n'), AbortSignal.abort()), undefined)
})

longTest('a thread that dies is started again, a few times', async () => {
  const reported: string[] = []
  let last: () => void = () => {}
  const givenUp = new Promise<void>((resolve) => {
    last = resolve
  })
  const dying = new TypeService({
    worker: new URL('data:text/javascript,throw new Error("out of order")'),
    typesRoot: checkout,
    failed: (message) => {
      reported.push(message)
      if (message.includes('again (')) last()
    },
  })
  const answer = dying.diagnostics('n', 'c')
  await givenUp
  assert.equal(await answer, undefined)
  assert.equal(await dying.diagnostics('n', 'c'), undefined)
  assert.equal(reported.length, 4)
  assert.match(reported[0] ?? '', /out of order/)
  await dying.dispose()
})

scaledTest('a slip in the gallery gets one error, at its line, with advice', () => tryMutatedGallery(types))
