/** Checkpoints that release 0.8.0 wrote in the middle of its searches, when no crash came between two syncs. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { after, test } from 'node:test'
import { gunzipSync } from 'node:zlib'
import * as library from '../../../server/api.js'
import { recordedJson } from './releases.js'
import { savedCounters } from './savedCounters.js'

const folder = fs.mkdtempSync(path.join(tmpdir(), 'protocol-notebook-syncs-'))
after(() => fs.rmSync(folder, { recursive: true }))

function resumed(syncs: 'once' | 'twice', order: 'breadth-first' | 'depth-first') {
  const name = `${syncs} ${order}`
  const checkpoint = path.join(folder, name)
  const file: string = recordedJson('0.8.0-bfa8920d', 'savedCounters.json')[name]
  fs.writeFileSync(checkpoint, gunzipSync(Buffer.from(file, 'base64')))
  return library.check(savedCounters(library, syncs === 'twice'), { order, checkpoint })
}

for (const order of ['breadth-first', 'depth-first'] as const) {
  test(`a ${order} search of 0.8.0 resumes if no step is split`, async () => {
    const { verdict, warnings } = await resumed('once', order)
    assert.deepEqual([verdict, warnings], ['holds', undefined])
  })

  test(`a ${order} search of 0.8.0 begins again if it has taken a step with two syncs as a whole`, async () => {
    const { verdict, warnings } = await resumed('twice', order)
    assert.equal(verdict, 'violated')
    assert.match(String(warnings), /let no crash come between two syncs.* The search began again/)
  })
}
