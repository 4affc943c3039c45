import { effort, scaledTest } from '../../effort.js'
import { assertPassesWithOldest } from './withOldest.js'

scaledTest(`${effort('some', 'thousands of')} compiled machines do here what they do in the oldest XState`, () =>
  assertPassesWithOldest(new URL('./compiled.slow.test.js', import.meta.url)),
)
