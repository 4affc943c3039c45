/** What the program offers is written down. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import { test } from 'node:test'
import { offers, writtenOffer } from './offered.js'

for (const [file, textOf] of Object.entries(offers)) {
  test(`${file} says what there is`, () => {
    assert.equal(
      textOf(),
      fs.readFileSync(writtenOffer(file), 'utf8'),
      'If the change is wanted, write it down with "npm run offer".',
    )
  })
}
