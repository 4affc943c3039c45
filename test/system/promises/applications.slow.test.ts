/** Ordinary code that release 0.3.0 could check keeps its verdicts. */
import assert from 'node:assert/strict'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import * as xstate from 'xstate'
import * as kit from '../../../server/api.js'
import { longTest, test } from '../../effort.js'

const fixture = path.resolve(import.meta.dirname, '../../../../test/system/promises/fixtures/applications.mjs')
const { applications } = await import(pathToFileURL(fixture).href)
const programs: Record<string, (isWrong: boolean) => kit.Protocol> = applications(kit, xstate)

const verdictOf = async (protocol: kit.Protocol) => (await kit.check(protocol)).properties.once.verdict

/** One twin for each way in which a check goes on where it has a doubt. */
const quickTwins = [
  'a logger that is named in `ignore`',
  'a test for a method',
  'destructured parts of such an object',
  'a number as text',
  'a test for a table',
  'an acknowledgement as a callback',
  'a predicate with a destructured `util`',
  'a monitor of passed-on events',
  'a counter beside a setting that a property reads',
  'a role that is always turned away',
]

const testTwin = (declare: typeof test, name: string): void =>
  declare(`${name}: its twin is violated`, async () => assert.equal(await verdictOf(programs[name](true)), 'violated'))

for (const [name, program] of Object.entries(programs)) {
  test(`${name} holds`, async () => assert.equal(await verdictOf(program(false)), 'holds'))
  if (!quickTwins.includes(name)) testTwin(longTest, name)
}
for (const name of quickTwins) testTwin(test, name)
