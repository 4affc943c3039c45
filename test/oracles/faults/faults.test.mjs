/** The planted faults still fit the sources. `npm run test:faults` shows that they are caught. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import path from 'node:path'
import { test } from 'node:test'
import { repository } from '../../../scripts/locations.mjs'
import { faults } from './faults.mjs'

const read = (file) => fs.readFileSync(path.join(repository, file), 'utf8')

test('each planted fault has one place in its source, and names a test of npm test', () => {
  for (const [name, { file, replace, trap, test: title }] of Object.entries(faults)) {
    assert.equal(read(file).split(replace).length, 2, `${name}: its text has to occur once in ${file}.`)
    assert.ok(title && read(trap) && !trap.includes('.long.'), `${name}: name the test that catches it.`)
  }
})
