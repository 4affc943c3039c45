/** A large file that starts from compiled code does what the file says now, whatever the folder for caches holds. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after } from 'node:test'
import { longTest, scaledTest } from '../effort.js'

const quickStart = new URL('../../server/quickStart.js', import.meta.url).href
const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-start-'))
const caches = join(folder, 'caches')
const compiled = join(caches, 'protocol-notebook/code')
after(() => rmSync(folder, { recursive: true, force: true }))

mkdirSync(join(folder, 'code'))
const stub = join(folder, 'program.cjs')
writeFileSync(stub, `import(${JSON.stringify(quickStart)}).then((start) => start.quickStart(module))`)

function run(statements: string): string {
  writeFileSync(join(folder, 'code/program.cjs'), statements)
  const env = { ...process.env, XDG_CACHE_HOME: caches }
  const { stdout, stderr } = spawnSync(process.execPath, [stub, 'word'], { env, encoding: 'utf8' })
  return stdout + stderr
}
const timesOfFiles = () => readdirSync(compiled).map((name) => [name, statSync(join(compiled, name)).mtimeMs])

// Also in the long tests, where the next test damages the files that this one stores.
scaledTest('code is stored once, and only for the file that it was made from', () => {
  const program = (word: string) => `console.log('${word}', process.argv[2], require('node:path').basename(__filename))`
  assert.equal(run(program('first')), 'first word program.cjs\n')
  const stored = timesOfFiles()
  assert.equal(stored.length, 1)
  assert.equal(run(program('first')), 'first word program.cjs\n')
  assert.deepEqual(timesOfFiles(), stored)
  assert.equal(run(program('other')), 'other word program.cjs\n')
  assert.equal(timesOfFiles().length, 2)
})

scaledTest('a second installation uses the same code, and nothing in it names the first', () => {
  run("console.log(__dirname, 'é', new Error().stack)")
  const stored = timesOfFiles()
  const other = join(folder, 'other')
  for (const name of ['code', 'program.cjs']) cpSync(join(folder, name), join(other, name), { recursive: true })
  const env = { ...process.env, XDG_CACHE_HOME: caches }
  const { stdout } = spawnSync(process.execPath, [join(other, 'program.cjs')], { env, encoding: 'utf8' })
  assert.match(stdout, /other é Error\n.*\(protocol-notebook.dist.code.program\.cjs:1:/)
  assert.deepEqual(timesOfFiles(), stored)
})

scaledTest('a file with a sound header and damaged contents is not run', () => {
  assert.equal(run("console.log('intact')"), 'intact\n')
  for (const file of readdirSync(compiled).map((name) => join(compiled, name)))
    writeFileSync(file, readFileSync(file, 'latin1').replaceAll('intact', 'broken'), 'latin1')
  assert.equal(run("console.log('intact')"), 'intact\n')
})

longTest('a damaged file is replaced, and one that is a month old removed', () => {
  assert.equal(run('console.log(1)'), '1\n')
  for (const name of readdirSync(compiled)) writeFileSync(join(compiled, name), 'damaged')
  const [old] = readdirSync(compiled).map((name) => join(compiled, name))
  const longAgo = new Date(Date.now() - 31 * 86_400_000)
  utimesSync(old ?? '', longAgo, longAgo)
  assert.equal(run('console.log(2)'), '2\n')
  assert.equal(run('console.log(1)'), '1\n')
  assert.ok(!readdirSync(compiled).some((name) => join(compiled, name) === old && statSync(old).size === 7))
})

longTest('without a folder to write in, the program runs, and an import in it finds packages', () => {
  rmSync(caches, { recursive: true })
  writeFileSync(caches, '')
  assert.equal(run("import('node:os').then((os) => console.log(typeof os.cpus))"), 'function\n')
})
