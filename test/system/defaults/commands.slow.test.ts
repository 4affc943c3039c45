import assert from 'node:assert/strict'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import type { RunDocument } from '../../../server/frontends/terminal/result.js'
import { runWith } from '../../server/frontends/terminal/program.js'
import { editedCopy, testCases } from './cases.js'

const raising = (type: string) =>
  [
    ["raise({ type: 'xstate.stop' })", `raise({ type: '${type}' })`],
    ["'xstate.stop': {", `'${type}': {`],
  ] as const

const withOptions = (options: string) => [['  }),\n)\n', `  }),\n  ${options},\n)\n`]] as const

testCases({
  'raised-reserved-event': {
    code: 1,
    output: /“never stopped” is violated/,
    twin: [["raise({ type: 'xstate.stop' })", "raise({ type: 'pause' })"]],
    variants: { 'the event of the start': { edits: raising('xstate.init'), code: 1, output: /is violated/ } },
  },
  'only-nothing': {
    code: 2,
    output: /only is empty/,
    twin: [['{ only: [] }', "{ only: ['small'], expect: { Bad: { small: 'violated' } } }"]],
    variants: {
      'a single check': { edits: [['[good, bad], {', 'bad, {']], code: 2, output: /only is empty/ },
      'a simulation': {
        edits: [
          ['{ check,', '{ simulate,'],
          ['check([good, bad], {', 'simulate(bad, { duration: 100,'],
        ],
        code: 2,
        output: /only is empty/,
      },
    },
  },
  'service-with-runs': {
    code: 0,
    output: /✓ “once” holds/,
    variants: { 'a trace is told': { edits: [['runs <= 1', 'runs < 1']], code: 1, output: /“once” is violated/ } },
  },
  'constant-map': {
    code: 0,
    output: /✓ “twice” holds/,
    variants: {
      'an object with a type': {
        edits: [
          ["new Map([['book', 5]])", "{ type: 'list', all: new Map([['book', 5]]) }"],
          ["prices.get('book')", "prices.all.get('book')"],
        ],
        code: 0,
        output: /✓ “twice” holds/,
      },
      'a change of the constant is refused': {
        edits: [["event.prices.get('book')", "event.prices.set('book', 6).size"]],
        code: 2,
        output: /ProtocolError/,
      },
      'options above their maximum are named': {
        edits: withOptions('{ threads: 33, memory: 2 ** 33 }'),
        code: 0,
        output: /`threads` is 33, but a search uses at most 32\..*`memory` is more than 4 GiB/,
      },
    },
  },
})

const cli = (context: TestContext, name: string, ...args: string[]) =>
  runWith({}, ...args, join(editedCopy(context, name), `${name}.protocol.md`))

async function documentOf(context: TestContext, name: string, ...args: string[]) {
  const { out } = await cli(context, name, 'run', '--types=ignore', '--json', ...args)
  const { notebooks, exitCode } = JSON.parse(out) as RunDocument
  return { ...notebooks[0], exitCode, verdicts: notebooks[0].checks.map((each) => `${each.protocol} ${each.verdict}`) }
}

test('--grep skips the check of a service that changes its own state', async (context) => {
  const { exitCode, verdicts } = await documentOf(context, 'grep-runs-handler', '--grep', 'Lamp')
  assert.deepEqual([exitCode, verdicts], [0, ['Lamp holds']])
})

test('lint accepts an index that a role with durable keys keeps in memory', async (context) => {
  assert.match((await cli(context, 'next-index', 'lint')).out, /^No problems/)
})

test('what a counterexample does is not listed as never exercised', async (context) => {
  const { checks, verdicts } = await documentOf(context, 'never-exercised')
  const [{ vacuity, exercised = [] }] = checks
  const untaken = exercised.flatMap(({ transitions }) => transitions.filter(({ steps }) => steps === 0))
  assert.deepEqual([verdicts, vacuity.states, vacuity.transitions, untaken], [['Deep violated'], [], [], []])
})

test('the finished rows of a table outlive the kernel', async (context) => {
  const { exitCode, verdicts, errors } = await documentOf(context, 'table-kernel-dies')
  assert.deepEqual([exitCode, verdicts, errors[0].name], [2, ['Bad violated', 'Good holds'], 'KernelEnded'])
})
