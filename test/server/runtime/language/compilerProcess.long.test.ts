/** The process of TypeScript 7 is replaced if it dies, does not grow, and ends with its owner. */
import assert from 'node:assert/strict'
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, type TestContext, test } from 'node:test'
import { setTimeout } from 'node:timers/promises'
import { TypeService } from '../../../../server/runtime/language/types/typeServiceThread.js'
import { cli, typeService } from '../../../bundles.js'

const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
after(() => rmSync(folder, { recursive: true }))
const path = join(folder, 'test.protocol.md')
const wrong = 'const wrong: string = 1'

/** Takes long to check. */
const endless = `type D = 0 | 1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9
type Many = \`\${D}\${D}\${D}\${D}\`
function slow(x: Many) {\n${Array.from({ length: 1500 }, (_, n) => `if (x === '${1000 + n}') return\n`).join('')}}`

const compilers = () =>
  execFileSync('ps', ['-Awwo', 'pid,ppid,rss,time,args'], { encoding: 'utf8' })
    .split('\n')
    .filter((line) => line.includes('tsc --api'))
    .map((line) => line.trim().split(/\s+/))
    .map(([pid, parent, rss, time]) => ({
      pid: +pid,
      parent: +parent,
      kilobytes: +rss,
      isBusy: !/:0[01](\.\d+)?$/.test(time),
    }))

const compilerOf = (owner = process.pid) => compilers().find(({ parent }) => parent === owner)

async function until(condition: () => unknown): Promise<void> {
  const signal = AbortSignal.timeout(600_000)
  while (!condition()) await setTimeout(200, undefined, { signal })
}

async function busyCompilerOf(owner?: number): Promise<number> {
  await until(() => compilerOf(owner)?.isBusy)
  return compilerOf(owner)!.pid
}

const endOf = (pid: number) => until(() => !compilers().some((each) => each.pid === pid))

function start(context: TestContext, options = {}) {
  const failures: string[] = []
  const types = new TypeService({ ...typeService, ...options, failed: (message) => failures.push(message) })
  context.after(() => types.dispose())
  const errorsIn = async (text: string) => {
    types.update({ uri: path, path, cells: [{ id: 'cell', text }] })
    return (await types.diagnostics(path, 'cell'))?.filter(({ severity }) => severity === 'error').length
  }
  return { types, failures, errorsIn }
}

test('a process that dies, idle or busy, is replaced with one message', async (context) => {
  const { failures, errorsIn } = start(context)
  assert.equal(await errorsIn(wrong), 1)
  process.kill(compilerOf()!.pid, 'SIGKILL')
  await until(() => failures.length === 1)
  const lost = errorsIn(endless)
  process.kill(await busyCompilerOf(), 'SIGKILL')
  assert.equal(await lost, undefined)
  assert.equal(await errorsIn(wrong), 1)
  assert.deepEqual(
    failures,
    Array(2).fill('TypeScript ended unexpectedly (its process has ended) and was started again.'),
  )
})

test('an idle process ends without a message or a zombie, however often, and the texts stay', async (context) => {
  const { types, failures, errorsIn } = start(context, { keepAliveMs: 1 })
  const children = () =>
    execFileSync('ps', ['-Ao', 'ppid'], { encoding: 'utf8' })
      .split('\n')
      .filter((parent) => +parent === process.pid).length
  const before = children()
  assert.equal(await errorsIn(wrong), 1)
  for (let round = 0; round < 4; round++) {
    await until(() => children() <= before)
    assert.equal((await types.diagnostics(path, 'cell'))?.[0].code, 2322)
  }
  assert.deepEqual(failures, [])
})

test('a busy process ends with its service', async (context) => {
  const { types, failures, errorsIn } = start(context)
  const lost = errorsIn(endless)
  const pid = await busyCompilerOf()
  await types.dispose()
  await endOf(pid)
  assert.deepEqual([await lost, failures], [undefined, []])
})

for (const signal of ['SIGINT', 'SIGKILL'] as const)
  test(`a busy process ends silently with a command that gets ${signal}`, async () => {
    writeFileSync(path, `\`\`\`ts protocol\n${endless}\n\`\`\`\n`)
    const command = spawn(process.execPath, [cli, 'types', path], { detached: true })
    const [said, exit] = [command.stderr.toArray(), once(command, 'exit')]
    const pid = await busyCompilerOf(command.pid)
    // A terminal sends Ctrl+C to the whole group.
    process.kill(signal === 'SIGINT' ? -command.pid! : command.pid!, signal)
    await Promise.all([exit, endOf(pid)])
    assert.doesNotMatch((await said).join(''), /TypeScript|context|goroutine/)
  })

test('hundreds of edits do not fill the memory', async (context) => {
  const { types, errorsIn } = start(context)
  const sizes: number[] = []
  for (let edit = 1; edit <= 300; edit++) {
    if (edit % 25 === 0) types.close(path)
    assert.equal(await errorsIn(`${edit % 20 === 0 ? "import 'xstate'\n" : ''}${wrong}${edit}`), 1)
    if (edit % 100 === 0) sizes.push(compilerOf()!.kilobytes)
  }
  context.diagnostic(`kilobytes: ${sizes}`)
  assert.ok(sizes[2] < 1.5 * sizes[0])
})
