/** `protocol-notebook init` writes a notebook that has correct types and gives a verdict. */
import assert from 'node:assert/strict'
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { blocksOf, root } from '../../../docs/pages.js'
import { run } from './program.js'

const folder = mkdtempSync(join(tmpdir(), 'init-'))
cpSync(join(root, 'test/server/features/init/fixtures'), folder, { recursive: true })
after(() => rmSync(folder, { recursive: true }))

const at = (name: string) => join(folder, name)
const read = (name: string) => readFileSync(at(name), 'utf8')

async function notebookOf(file: string, ...options: string[]): Promise<string> {
  const { code, out, errors } = await run('init', at(file), ...options)
  assert.equal(code, 0, errors)
  return readFileSync(/^Wrote (.*?\.protocol\.md)\./.exec(out)?.[1] ?? assert.fail(out), 'utf8')
}

function assertHas(text: string, ...parts: string[]): void {
  for (const part of parts) assert.ok(text.includes(part), `${part} is missing in:\n${text}`)
}

test('the types of a machine give its input, its inputs and the outcomes of its actors', async () => {
  const text = await notebookOf('shop.ts')
  assertHas(
    text,
    'input: () => ({ api: {} as never, log: () => {} })',
    "connection: { sends: [{ type: 'offline', retry: true }, { type: 'offline', retry: false }] }",
    'price: { resolves: [100, 101] }',
    "'packer.weigh': { resolves: [{ heavy: true }, null, { heavy: false }] }",
    "{ type: 'order', by: Delivery.Pickup }",
    "{ type: 'coupon', code: 'FREE' }",
    'context.items.length <= 3',
  )
  assert.doesNotMatch(text, /event: \{ type: '(ignored|review|packed|offline)'|parent:/)
  const { code, out, errors } = await run('run', '--types', 'fail', at('shop.protocol.md'))
  assert.equal(code, 0, out + errors)
})

test('without types, the code of a machine gives them', async () => {
  assertHas(
    await notebookOf('login.js'),
    "input: () => ({ realm: 'realm' })",
    "parent: 'outside'",
    'maySignOut: () => choose(true, false)',
    'resolves: [{ user: { age: 17 } }, { user: { age: 18 } }]',
    "Object.assign(new Error('failed'), { status: 401 })",
    "password: 'x'.repeat(10)",
  )
  const { code, out } = await run('run', '--types', 'fail', at('login.protocol.md'))
  assert.equal(code, 1, out)
  // The printed line accepts the dead end, and the verdict still names it.
  const [, line] = /`except` of “no dead end”:\n +(.*)/.exec(out) ?? assert.fail(out)
  writeFileSync(at('login.protocol.md'), read('login.protocol.md').replace('noDeadEnd({ except: [', `$&${line}`))
  const accepted = await run('run', '--types', 'ignore', at('login.protocol.md'))
  assert.equal(accepted.code, 0, accepted.out)
  assert.match(accepted.out, /may stay forever in “broken”/)
})

test('--no-trial writes the proposal as it is', async () => {
  cpSync(at('repairs.ts'), at('untried.ts'))
  assert.doesNotMatch(await notebookOf('untried.ts', '--machine', 'greeter', '--no-trial'), /'welcome'/)
})

test('the manual shows what init writes', async () => {
  cpSync(join(root, 'docs/examples/order.ts'), at('order.ts'))
  const [cell] = blocksOf('docs/your-machines.md').filter(({ info }) => info === 'ts protocol')
  assertHas(await notebookOf('order.ts'), cell.text.replace('./examples/', './'))
})

test('it takes the machine that uses the others, has no side effect, and overwrites nothing', async () => {
  const source = `import { writeFileSync } from 'node:fs'
import { createMachine } from 'xstate'
writeFileSync(${JSON.stringify(at('ran'))}, '')
export const bell = createMachine({ on: { ring: {} } })
const door = createMachine({ invoke: { src: bell }, on: { knock: {} } })`
  writeFileSync(at('door.ts'), source)
  assertHas(await notebookOf('door.ts'), "import { door } from './door.ts'")
  assertHas(await notebookOf('door.ts', '--machine', 'bell'), "type: 'ring'")
  assert.ok(existsSync(at('door.bell.protocol.md')))
  writeFileSync(at('door.protocol.md'), 'mine')
  const again = await run('init', at('door.ts'))
  assert.deepEqual([again.code, read('door.protocol.md'), read('door.ts')], [2, 'mine', source])
  assert.match(again.errors, /door\.protocol\.md already exists/)
  assert.equal(existsSync(at('ran')), false)
})

test('it says why it cannot write a notebook', async () => {
  const refusal = async (text: string, ...options: string[]) => {
    writeFileSync(at('other.ts'), text)
    const { code, errors } = await run('init', at('other.ts'), ...options)
    assert.equal(code, 2)
    return errors
  }
  const two = 'export const a = createMachine({}), b = createMachine({})'
  assert.match(await refusal(two), /several machines: a and b\. Choose one, as in --machine a/)
  assert.match(await refusal(two, '--machine', 'c'), /has no machine "c"; it has a and b/)
  assert.match(await refusal('export const one = 1'), /has no XState machine/)
  assert.match(await refusal('export function use() { start(createMachine({})) }'), /created inside other code/)
  assert.match(await refusal("import a from 'a'\nconst b = a.provide({ guards: {} })"), /b in .* is not exported/)
  assert.match((await run('init', at('none.ts'))).errors, /There is no file/)
  assert.equal(existsSync(at('other.protocol.md')), false)
})

test('the notebook refuses the effects of a factory and of a constructor', async () => {
  const source = `import { writeFileSync } from 'node:fs'
import { createMachine } from 'xstate'
const lock = () => writeFileSync(${JSON.stringify(at('job.lock'))}, '')
export function createJob() { lock(); return createMachine({}) }
export class Jobs { constructor() { lock() } make() { return createMachine({}) } }`
  for (const [file, machine] of Object.entries({ factory: 'createJob', instance: 'Jobs.make' })) {
    writeFileSync(at(`${file}.ts`), source)
    writeFileSync(at('job.protocol.md'), await notebookOf(`${file}.ts`, '--machine', machine))
    const { out, errors } = await run('run', '--types', 'ignore', at('job.protocol.md'))
    assert.match(out + errors, /Writing a file is not allowed while a machine is created/)
    assert.equal(existsSync(at('job.lock')), false)
  }
})
