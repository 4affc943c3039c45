/** Checkpoints that release 0.6.0 wrote in the middle of its searches, when states had no record of their aliases. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { after, test } from 'node:test'
import { gunzipSync } from 'node:zlib'
import * as library from '../../../server/api.js'
import { pendingEntries, searches } from './pendingEntries.js'
import { recordedJson } from './releases.js'

const folder = fs.mkdtempSync(path.join(tmpdir(), 'protocol-notebook-aliases-'))
after(() => fs.rmSync(folder, { recursive: true }))

async function resumed(name: keyof typeof searches) {
  const { file, distinct } = recordedJson('0.6.0-4dabf930', 'pendingEntries.json')[name]
  const checkpoint = path.join(folder, name)
  fs.writeFileSync(checkpoint, gunzipSync(Buffer.from(file, 'base64')))
  const report = await library.check(pendingEntries(library, name === 'resets'), { ...searches[name], checkpoint })
  assert.equal(report.verdict, 'holds')
  return { report, distinct }
}

for (const name of ['plain', 'depth-first', 'symmetry'] as const)
  test(`a ${name} search of 0.6.0 with aliases resumes, and has as many states as then`, async () => {
    const { report, distinct } = await resumed(name)
    assert.deepEqual([report.statistics.distinct, report.warnings], [distinct, undefined])
  })

test('a search of 0.6.0 begins again if it has merged states whose aliases differ', async () => {
  const { report } = await resumed('resets')
  assert.match(String(report.warnings), /kept no aliases or holes.* The search began again/)
})
