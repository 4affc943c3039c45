/**
 * `node test/oracles/faults/plant.mjs AREA/NAME` plants a fault in a copy of `out`, which `npm run compile` has written. It
 * passes if the fault's test passes before, and fails after.
 */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import path from 'node:path'
import { run } from 'node:test'
import { repository, scratchFolder } from '../../../scripts/locations.mjs'
import { compiledFile } from '../../support/run/batches.mjs'
import { faults } from './faults.mjs'
import { faultyCode } from './faultyCode.mjs'

const timeoutMs = 10 * 60_000

const name = process.argv[2]
const fault = faults[name]
assert.ok(fault, `There is no fault "${name}". The faults are:\n${Object.keys(faults).join('\n')}`)

const copy = copyOfBuild()
const inCopy = (source) => path.join(copy, path.relative(repository, compiledFile(source)))

assert.equal(await firstFailure(), undefined, 'The test fails without the fault.')
plant()
const failure = await firstFailure()
assert.ok(failure, `The fault has survived "${fault.test}" of ${fault.trap}.`)
console.log(`Caught by ${failure.split('\n').slice(0, 8).join('\n')}`)

/** Tests find files by their paths from `out`, so the rest of the repository is linked beside it. */
function copyOfBuild() {
  const folder = fs.realpathSync(scratchFolder('protocol-notebook-fault'))
  process.once('exit', () => fs.rmSync(folder, { recursive: true, force: true }))
  for (const entry of fs.readdirSync(repository).filter((each) => each !== 'out'))
    fs.symlinkSync(path.join(repository, entry), path.join(folder, entry))
  linkCode(path.join(repository, 'out'), path.join(folder, 'out'))
  return folder
}

/** Makes hard links, because Node.js would follow a symbolic one back to the modules without the fault. */
function linkCode(source, target) {
  fs.mkdirSync(target)
  for (const entry of fs.readdirSync(source, { withFileTypes: true })) {
    if (/\.(map|ts|tsbuildinfo)$/.test(entry.name)) continue
    const link = entry.isDirectory() ? linkCode : linkOrCopy
    link(path.join(source, entry.name), path.join(target, entry.name))
  }
}

/** A hard link cannot lead to another file system. */
function linkOrCopy(source, target) {
  try {
    fs.linkSync(source, target)
  } catch {
    fs.copyFileSync(source, target)
  }
}

function plant() {
  // Writing through the link would change the real build.
  fs.rmSync(inCopy(fault.file))
  fs.writeFileSync(inCopy(fault.file), faultyCode(fault))
  process.env.PROTOCOL_NOTEBOOK_PLANTED = name
}

/** A file that cannot load, crashes or runs out of time has not caught the fault. */
async function firstFailure() {
  const file = inCopy(fault.trap)
  const title = new RegExp(fault.test.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&'))
  const rest = new AbortController()
  const events = run({ files: [file], testNamePatterns: [title], timeout: timeoutMs, signal: rest.signal })
  let hasRun = false
  for await (const { type, data } of events) {
    if (type === 'test:stderr') process.stderr.write(data.message)
    if (!['test:pass', 'test:fail'].includes(type) || data.skip || data.details.type === 'suite') continue
    if (data.name === file) assert.notEqual(type, 'test:fail', `${fault.trap} has ended early: ${data.details.error}`)
    else if (type === 'test:pass') hasRun = true
    else {
      rest.abort()
      return `"${data.name}": ${data.details.error.message}`
    }
  }
  assert.ok(hasRun, `No test of ${fault.trap} has "${fault.test}" in its title.`)
  return undefined
}
