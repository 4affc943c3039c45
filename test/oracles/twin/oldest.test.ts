import { test } from 'node:test'
import { assertPassesWithOldest } from './withOldest.js'

test('a sample of compiled machines does here what it does in the oldest XState', () =>
  assertPassesWithOldest(new URL('./compiled.test.js', import.meta.url)))
