import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { readmeFile, readmeText } from './readme.js'

test("the gallery's index is current", async () => {
  const advice = 'Run `npm run update -- index`.'
  assert.equal(readFileSync(readmeFile, 'utf8'), await readmeText(), advice)
})
