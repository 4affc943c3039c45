/**
 * Records the checkpoints that one build of a release writes for a notebook, and the results of the whole searches:
 * `node test/system/promises/recordCheckpoints.mjs CLI FOLDER [SEARCH...]`. FOLDER is `fixtures/RELEASE/checkpoints/BUILD`.
 */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { gzipSync } from 'node:zlib'
import { scratchFolder } from '../../../scripts/locations.mjs'
import { resultOf, runParcels, searches } from './fixtures/parcels.mjs'

const [cli, folder, ...chosen] = process.argv.slice(2)
const scratch = scratchFolder('protocol-notebook-record')
const leastStates = 100
// The first release does not check types.
const flags = String(execFileSync(process.execPath, [cli, 'run', '--help'])).includes('--types') ? undefined : []

function check(name, options) {
  const { checks, errors } = runParcels(path.resolve(cli), scratch, name, { options, flags })
  assert.deepEqual(errors, [])
  return resultOf(checks[0])
}

fs.mkdirSync(folder, { recursive: true })
const results = {}
for (const name of chosen.length > 0 ? chosen : Object.keys(searches)) {
  results[name] = check(name)
  assert.ok(results[name].distinct > leastStates, `The ${name} search is too small to be interrupted.`)
  let seconds = 0.001
  while (check(name, { seconds }).distinct < leastStates) seconds *= 3
  const packed = gzipSync(fs.readFileSync(path.join(scratch, name)), { level: 9 })
  fs.writeFileSync(path.join(folder, `${name}.gz`), packed.toString('base64'))
}
fs.writeFileSync(path.join(folder, 'results.json'), `${JSON.stringify(results, undefined, 1)}\n`)
fs.rmSync(scratch, { recursive: true })
