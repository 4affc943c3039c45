/** A checkpoint of version 6 with several chunks of states, whose predecessors and free blocks have the old form. */

import assert from 'node:assert/strict'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { after, test } from 'node:test'
import { gunzipSync } from 'node:zlib'
import * as xstate from 'xstate'
import * as kit from '../../../../../protocols/model/index.js'
import { now, pure } from '../../../../../server/engine/confinement/index.js'
import type { CoreSearch } from '../../../../../server/engine/search/assemble.js'
import { coreSearch } from '../../../../../server/engine/search/assemble.js'
import { Checkpoint } from '../../../../../server/engine/search/checkpoint/checkpoint.js'
import { Model } from '../../../../../server/engine/semantics/index.js'
import { described } from '../../checker/described.js'

const repository = path.resolve(import.meta.dirname, '../../../../../..')
const { courier } = await import(path.join(repository, 'test/system/promises/fixtures/courier.mjs'))
const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'protocol-notebook-migration-'))
after(() => fs.rmSync(folder, { recursive: true, force: true }))

function newSearch(): CoreSearch {
  const model = new Model(courier(kit, xstate))
  return pure(() => coreSearch(model, {}))
}

/** Runs a search to its end. @returns each state with its predecessor */
function statesOf(search: CoreSearch): string[] {
  pure(() => search.run(now, Number.POSITIVE_INFINITY))
  const { states } = search
  return Array.from({ length: states.size }, (_, state) => `${states.predecessor(state)} ${described(search, state)}`)
}

test('a search goes on from version 6 with the states and predecessors of a new search', async () => {
  const checkpoint = path.join(folder, 'search')
  const packed = fs.readFileSync(path.join(repository, 'test/server/engine/search/checkpoint/version6.gz'), 'utf8')
  fs.writeFileSync(checkpoint, gunzipSync(Buffer.from(packed, 'base64')))
  const continued = newSearch()
  await new Checkpoint(continued, { checkpoint }).load()
  assert.ok(continued.states.size > 2048)
  assert.deepEqual(statesOf(continued), statesOf(newSearch()))
})
