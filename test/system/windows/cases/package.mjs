/** Uses the installed package wherever it meets the system: paths, line ends, files, threads and processes. */
import './awkwardFolder.mjs'
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { test } from 'node:test'
import { cli, file, project } from '../../package/project.mjs'
import { digitsCell, notebookOf, shopCell, shopFiles, withCrlf, writeFiles } from './shop.mjs'

const write = (files) => writeFiles(project, files)
const read = (name) => fs.readFileSync(file(name), 'utf8')

/** Runs Node.js in the project, and asserts its exit code. */
function node(code, args, options = {}) {
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: project, encoding: 'utf8', ...options })
  assert.equal(status, code, stdout + stderr)
  return { out: stdout, all: stdout + stderr }
}
const command = (code, ...args) => node(code, [cli, ...args])
const quickly = ['run', '--no-cache', '--types', 'ignore']

function runCell(code, cell, ...args) {
  write({ 'cell.protocol.md': notebookOf(cell) })
  return command(code, ...quickly, ...args, 'cell.protocol.md')
}
const firstCheck = ({ out }) => JSON.parse(out).notebooks[0].checks[0]

const shop = '명세\\shop.protocol.md'
write({ ...shopFiles, [shop]: notebookOf(shopCell, 'await check(shop, { threads: 1 })') })
for (const name of ['store.ts', 'key-value.mjs', 'request.ts', 'wrong.jsonl', 'history.edn'])
  write({ [`examples/${name}`]: read(`node_modules/protocol-notebook/docs/examples/${name}`) })

test('the project is on Windows, in a path with spaces and Korean letters', () => {
  assert.match(project, /^[A-Z]:\\.*내 프로젝트 \(new\)/)
})

// Wine's cmd.exe cannot run the batch files that npm writes.
test('npm links the command, which checks types and runs a notebook with the paths of tsconfig.json', () => {
  assert.match(read('node_modules/.bin/protocol-notebook.cmd'), /protocol-notebook\\dist\\cli\.js/)
  assert.match(command(1, 'run', '--no-cache', '--types', 'fail', shop).out, /“at most two” is violated/)
})

test('reports name files with slashes, also if the drive letter is in the other case', () => {
  const lowered = (name) => name[0].toLowerCase() + name.slice(1)
  const reporters = ['json', 'junit', 'sarif', 'html', 'markdown', 'github']
  const flags = reporters.flatMap((name) => ['--reporter', `${name}=보고서\\${name}`])
  node(1, [lowered(cli), ...quickly, ...flags, file(shop)], { cwd: lowered(project) })
  assert.equal(firstCheck({ out: read('보고서/json') }).properties['at most two'].verdict, 'violated')
  assert.match(read('보고서/github'), /file=명세\/shop\.protocol\.md,line=9\b/)
  assert.match(read('보고서/github'), /file=src\/cart\.ts/)
  assert.match(read('보고서/sarif'), /"uri": ?"src\/cart\.ts"/)
  for (const name of reporters) assert.match(read(`보고서/${name}`), /at most two/)
})

test('a notebook imports another one, and its traces are written as pictures', () => {
  const cell = `import { check } from 'protocol-notebook'
    import { shop } from './명세/shop.protocol.md'
    await check(shop)`
  runCell(1, cell, '--traces', '자취', '--format', 'html,svg')
  const endings = fs.readdirSync(file('자취'), { recursive: true }).map((name) => path.extname(name))
  assert.deepEqual(endings.filter((ending) => /html|svg/.test(ending)).sort(), ['.html', '.svg'])
})

test('the cache answers, and notices an edit of an imported file', (context) => {
  const cached = (code) => command(code, 'run', '--types', 'ignore', shop).out
  assert.doesNotMatch(cached(1), /from the cache/)
  assert.match(cached(1), /from the cache/)
  context.after(() => write(shopFiles))
  write({ 'src/한도.ts': 'export const most = 1\n' })
  cached(0)
})

test('folders and patterns with backslashes find their notebooks', () => {
  const names = ['folder', 'relative', 'absolute']
  for (const name of names) write({ [`목록/${name}/${name}.protocol.md`]: notebookOf('1') })
  const paths = ['목록\\folder', '목록\\relative\\*.md', file('목록\\abs*\\*.md')]
  assert.equal(JSON.parse(command(0, ...quickly, '--json', ...paths).out).notebooks.length, names.length)
})

test('an error names its file and line', () => {
  write({ 'src/fails.ts': "export function fails() {\n  throw new Error('no')\n}\n" })
  assert.match(runCell(2, "import { fails } from './src/fails.ts'\nfails()").all, /src[\\/]fails\.ts:2/)
})

test('init writes a notebook that runs, and lint accepts it', () => {
  command(0, 'init', 'src\\cart.ts')
  assert.match(read('src/cart.protocol.md'), /from '\.\/cart\.ts'/)
  command(0, ...quickly, 'src\\cart.protocol.md')
  command(0, 'lint', 'src')
})

test('--update keeps CRLF', () => {
  runCell(0, `${shopCell}\nawait check(shop)`, '--update')
  const updated = read('cell.protocol.md')
  assert.match(updated, /expect/)
  assert.equal(updated, withCrlf(updated))
})

test('a check runs on two threads', () => {
  assert.equal(firstCheck(runCell(0, digitsCell(5, { threads: 2, seconds: 600 }), '--json')).statistics.distinct, 1e5)
})

test('a search moves states to disk', () => {
  const cell = digitsCell(6, { storage: 'fingerprints', seconds: 600 })
  const { distinct, storage } = firstCheck(runCell(3, cell, '--json')).statistics
  assert.equal(distinct, 1e6)
  assert.ok(storage.diskBytes > 0)
})

test('a checkpoint is written, resumed and replaced', () => {
  const cell = digitsCell(8, { seconds: 0.3, checkpoint: '저장.bin' })
  const [first, second] = [1, 2].map(() => {
    const { statistics } = firstCheck(runCell(3, cell, '--json'))
    return { seconds: statistics.seconds, stored: fs.readFileSync(file('저장.bin')) }
  })
  assert.ok(second.seconds > first.seconds)
  assert.ok(!second.stored.equals(first.stored))
})

test('doubt plants mistakes in an imported file', () => {
  write({ 'doubt.protocol.md': notebookOf(shopCell.replace('<= 2', '<= 3')) })
  assert.match(command(0, 'doubt', 'doubt.protocol.md', '--threads', '1').out, /cart\.ts:\d+/)
})

const storeCell = (code) => `import { drive, seconds, simulate } from 'protocol-notebook'
import { store } from './examples/store.js'
${code}`

test('a simulation runs on two threads', () => {
  const cell =
    storeCell(`const { count, statistics } = await simulate(store, { duration: seconds(5), runs: 200, threads: 2 })
    console.log(count, 'runs on', statistics.threads)`)
  assert.match(runCell(0, cell).out, /200 runs on 2/)
})

test('a log and a history are judged', () => {
  const cell = "import { request } from './examples/request.js'\nconst model = request.with({ name: 'Model' })"
  write({ 'request.protocol.md': notebookOf(cell) })
  const validated = command(1, 'validate', 'request.protocol.md', 'examples\\wrong.jsonl', '--protocol', 'model')
  assert.match(validated.out, /Line 3/)
  assert.match(command(1, 'history', 'examples\\history.edn', '--model', 'rw-register').out, /violated/)
})

test('drive kills a program at a crash, and starts it again', () => {
  const cell = storeCell(`await drive(store, {
    program: { server: ['node', 'examples/key-value.mjs'] },
    duration: seconds(60),
    timeline: ({ when }) => [when(({ client }) => client[0].matches('written')).crash('server1').for(10)],
  })`)
  assert.match(runCell(1, cell).out, /violated +like one map.*server1 starts again/s)
})

test('drive starts a batch file', () => {
  write({ 'serve.cmd': `@"${process.execPath}" examples\\key-value.mjs\n` })
  const cell = storeCell("await drive(store, { program: { server: ['./serve'] }, duration: seconds(60) })")
  assert.match(runCell(0, cell).out, /like one map/)
})

test('a machine answers on stdin as a program', () => {
  const bodies = [
    { type: 'init', node_id: 'server1', node_ids: ['server1'], msg_id: 1 },
    { type: 'write', key: 'a', value: 1, msg_id: 2 },
  ]
  const input = bodies.map((body) => `${JSON.stringify({ src: 'client1', dest: 'server1', body })}\r\n`).join('')
  assert.match(
    node(0, [cli, 'node', 'examples\\store.ts', '--role', 'server', '--data', '자료'], { input }).out,
    /write_ok/,
  )
})

test('--timeout ends an endless loop', () => {
  assert.match(runCell(3, 'for (;;) {}', '--timeout', '3').all, /--timeout|time limit/)
})

test('a kernel that runs out of memory says so', () => {
  const cell = 'const all: number[][] = []\nfor (;;) all.push(new Array(100_000).fill(0.5))'
  assert.match(runCell(2, cell, '--memory', '256MB').all, /needed more than/)
})

const race = `import { check, fromAsync, protocol, service } from 'protocol-notebook'
import { createMachine } from 'xstate'
import { buy, save } from './src/buy.mjs'
const db = service({ left: 1 }, { left: (state) => state.left, take: (state) => void state.left-- })
const race = protocol({
  name: 'Race',
  nodes: {
    db: { machine: db },
    api: { machine: fromAsync({ db }, ({ db }) => buy(db), { atStart: true }), count: 2 },
    saver: { machine: createMachine({ entry: save }) },
  },
  properties: ({ always }) => ({ 'not oversold': always(({ db }) => db[0].context.left >= 0) }),
})`

test('a cell and the library both skip an effect, and name the line of an await', () => {
  write({
    'src/buy.mjs': `import { writeFileSync } from 'node:fs'
      export async function buy(db) {
        if ((await db.left()) > 0)
          await db.take()
      }
      export const save = () => writeFileSync('effect.txt', 'it ran')`,
    'library.mjs': `${race}\nconsole.log(String(await check(race)))`,
  })
  for (const { out } of [runCell(1, `${race}\nawait check(race)`), node(0, ['library.mjs'])])
    assert.match(out, /violated.*buy\.mjs:4/s)
  assert.ok(!fs.existsSync(file('effect.txt')))
})
