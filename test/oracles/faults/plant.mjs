/**
 * `node test/oracles/faults/plant.mjs AREA/NAME` plants a fault in a copy of `out`, which `npm run compile` has written. It
 * passes if the fault's test passes before, and fails after.
 */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import path from 'node:path'
import { run } from 'node:test'
import { transformSync } from 'esbuild'
import { repository, scratchFolder } from '../../../scripts/locations.mjs'
import { compiledFile } from '../../support/run/batches.mjs'
import { faults } from './faults.mjs'

const timeoutMs = 10 * 60_000

const name = process.argv[2]
const fault = faults[name]
assert.ok(fault, `There is no fault "${name}". The faults are:\n${Object.keys(faults).join('\n')}`)

const copy = copyOfBuild()
const inCopy = (source) => path.join(copy, path.relative(repository, compiledFile(source)))

const before = await runTrap()
assert.ok(before.passed > 0, `No test of ${fault.trap} has "${fault.test}" in its title.`)
assert.deepEqual(before.failures, [], 'The test fails without the fault.')
plant()
const { failures } = await runTrap()
assert.ok(failures.length > 0, `The fault has survived "${fault.test}" of ${fault.trap}.`)
console.log(`Caught by ${failures[0].split('\n').slice(0, 8).join('\n')}`)

/** Tests find files by their paths from `out`, so the rest of the repository is linked beside it. */
function copyOfBuild() {
  const folder = fs.realpathSync(scratchFolder('protocol-notebook-fault'))
  process.once('exit', () => fs.rmSync(folder, { recursive: true, force: true }))
  for (const entry of fs.readdirSync(repository).filter((each) => each !== 'out'))
    fs.symlinkSync(path.join(repository, entry), path.join(folder, entry))
  const isCode = (file) => !/\.(map|ts|tsbuildinfo)$/.test(file)
  fs.cpSync(path.join(repository, 'out'), path.join(folder, 'out'), { recursive: true, filter: isCode })
  return folder
}

function plant() {
  const pieces = fs.readFileSync(path.join(repository, fault.file), 'utf8').split(fault.replace)
  assert.equal(pieces.length, 2, `The text to replace has to occur once in ${fault.file}.`)
  const { code } = transformSync(pieces.join(fault.by), { loader: 'ts', target: 'es2022' })
  fs.writeFileSync(inCopy(fault.file), code)
}

/** A file that cannot load, crashes or runs out of time has not caught the fault. */
async function runTrap() {
  const file = inCopy(fault.trap)
  const title = new RegExp(fault.test.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&'))
  const result = { passed: 0, failures: [] }
  for await (const { type, data } of run({ files: [file], testNamePatterns: [title], timeout: timeoutMs })) {
    if (type === 'test:stderr') process.stderr.write(data.message)
    if (!['test:pass', 'test:fail'].includes(type) || data.skip || data.details.type === 'suite') continue
    if (data.name === file) assert.notEqual(type, 'test:fail', `${fault.trap} has ended early: ${data.details.error}`)
    else if (type === 'test:pass') result.passed++
    else result.failures.push(`"${data.name}": ${data.details.error.message}`)
  }
  return result
}
