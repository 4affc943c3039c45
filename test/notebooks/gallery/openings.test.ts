import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { mainLessons } from './notebooks.js'
import { openingFile, runOpening } from './openings.js'

/** Without the time and the memory of a check, which end its text, too. */
const unmeasured = (json: string): unknown =>
  JSON.parse(json, (key, value) => {
    if (key === 'seconds' || key === 'memoryBytes') return undefined
    return key === 'text' ? value.replace(/[\d.]+ m?s, [\d.]+ [KM]B/, '') : value
  })

for (const name of mainLessons)
  test(`the results that come with ${name} are those of a fresh run`, async () => {
    const fresh = JSON.stringify(await runOpening(name))
    assert.match(fresh, /"verdict":"violated"/)
    assert.deepEqual(
      unmeasured(readFileSync(openingFile(name), 'utf8')),
      unmeasured(fresh),
      'npm run update -- openings',
    )
  })
