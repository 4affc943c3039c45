/** What a person may type to a cluster. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseShellCommand } from '../../../../server/features/programs/nodes/networkShell.js'

const parse = (line: string) => parseShellCommand(line, ['server1', 'client1'])

test('events have fields with values, or are JSON', () => {
  const bodies = [
    'server1 write key=a value=1',
    'server1 write text="two words" list=[1, 2] object={"a": [1]} empty=',
    ' server1  {"type": "write", "key": null} ',
  ].map((line) => {
    const command = parse(line)
    return command?.type === 'send' ? command.body : command
  })
  assert.deepEqual(bodies, [
    { type: 'write', key: 'a', value: 1 },
    { type: 'write', text: 'two words', list: [1, 2], object: { a: [1] }, empty: '' },
    { type: 'write', key: null },
  ])
})

test('a mistake gets advice', () => {
  assert.equal(parse('  '), undefined)
  for (const [line, advice] of [
    ['server1', /Name an event for server1, as in: server1 write key=a value=1/],
    ['server1 write a', /"a" is not a field/],
    ['server1 {"key": 1}', /This is not an event/],
    ['serve1 write', /no command and no node "serve1"\. Did you mean server1\?/],
    ['kill', /kill needs the name of a node/],
    ['start server7', /There is no node "server7"\. There are server1 and client1/],
    ['wait long', /wait takes a number of seconds, not "long"/],
  ] as const) {
    assert.throws(() => parse(line), advice)
  }
})
