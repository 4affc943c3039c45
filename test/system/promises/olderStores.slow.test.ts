/** Checkpoints that release 0.4.0 wrote at the end of its searches, when `rowStore` had fewer runs. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { after, test } from 'node:test'
import { gunzipSync } from 'node:zlib'
import * as library from '../../../server/api.js'
import { feed } from './feed.js'
import { recordedJson } from './releases.js'

const folder = fs.mkdtempSync(path.join(tmpdir(), 'protocol-notebook-stores-'))
after(() => fs.rmSync(folder, { recursive: true }))

for (const order of ['breadth-first', 'depth-first'] as const)
  test(`a ${order} search with a row store of 0.4.0 begins again, and finds what that release missed`, async () => {
    const checkpoint = path.join(folder, order)
    fs.writeFileSync(checkpoint, gunzipSync(Buffer.from(recordedJson('0.4.0-a9834776', 'feed.json')[order], 'base64')))
    const { verdict, warnings } = await library.check(feed(library), { order, checkpoint })
    assert.equal(verdict, 'violated')
    assert.match(String(warnings), /modelled its stores differently.* The search began again/)
  })
