/** Ordinary code holds and its wrong twin is violated, unless the verdict would rest on something that the model lacks. */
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

/** By the reason. A check cannot tell these programs from ones whose real client, table or action does more. */
const undecided: Record<string, string[]> = {
  missingGlobals: [
    'an optional method',
    'an optional part',
    'a test for a method',
    'a method behind a condition',
    'a default for a setting',
    'a destructured client',
    'a client that lodash inspects',
    'a client in a repository',
    'a path of lodash',
    'an optional method of a store',
    'a test for a table',
    'a test for a transaction',
    'an optional field of a message',
    'a test for a command',
    'a method with an optional hook',
    'a message with a field that its method does not need',
  ],
  unknownColumn: [
    'a filter with a date as text',
    'a slug or an id',
    'columns that differ in an underscore',
    'an optional column',
    'settings with the key `push`',
    'a column `data`',
    'a column with a dollar sign',
  ],
  skippedChanges: ['a counter beside a setting that a property reads'],
}

const replacesSender = 'a monitor of passed-on events'

const testTwin = (declare: typeof test, name: string): void =>
  declare(`${name}: its twin is violated`, async () => assert.equal(await verdictOf(programs[name](true)), 'violated'))

for (const [name, program] of Object.entries(programs)) {
  const doubt = Object.keys(undecided).find((kind) => undecided[kind].includes(name))
  if (name === replacesSender)
    test(`${name} is refused`, () => assert.rejects(kit.check(program(false)), /replaces the field `from`/))
  else if (doubt)
    test(`${name} is unknown`, async () => {
      const { verdict, untested } = (await kit.check(program(false))).properties.once
      assert.deepEqual([verdict, untested?.some(({ kind }) => kind === doubt)], ['unknown', true])
    })
  else test(`${name} holds`, async () => assert.equal(await verdictOf(program(false)), 'holds'))
  if (!quickTwins.includes(name)) testTwin(longTest, name)
}
for (const name of quickTwins) testTwin(test, name)
