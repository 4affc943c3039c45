/** Doubting the gallery and the library's parts finds exactly what `accepted/NAME.txt` lists. `test/update.ts` writes it. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { subject } from '../notebooks.js'
import { acceptedFile, findingsOf } from './findings.js'
import { subjects } from './subjects.js'

for (const name of subject ? [subject] : Object.keys(subjects)) {
  test(`${name} has only the accepted findings`, async (context) => {
    const findings = await findingsOf(context, name)
    assert.deepEqual(findings.split('\n'), readFileSync(acceptedFile(name), 'utf8').split(/\r?\n/))
  })
}
