import assert from 'node:assert/strict'
import { test } from 'node:test'
import { originals } from '../notebooks.js'
import { subjects, withoutSubject } from './subjects.js'

test('every notebook has a protocol to doubt, or is listed as an exception', () => {
  assert.deepEqual(originals.filter((name) => !(name in subjects)).sort(), withoutSubject)
})
