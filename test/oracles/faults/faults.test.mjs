/** The planted faults still fit the sources. `npm run test:faults` shows that they are caught. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import path from 'node:path'
import { test } from 'node:test'
import { repository } from '../../../scripts/locations.mjs'
import { faults } from './faults.mjs'
import { faultyCode } from './faultyCode.mjs'

const read = (file) => fs.readFileSync(path.join(repository, file), 'utf8')

test('each planted fault has one place in its source, which still parses with it', () => {
  for (const [name, fault] of Object.entries(faults)) assert.doesNotThrow(() => faultyCode(fault), name)
})

test('each planted fault names a test of npm test', () => {
  for (const [name, { trap, test: title }] of Object.entries(faults))
    assert.ok(title && read(trap) && !trap.includes('.long.'), `${name}: name the test that catches it.`)
})
