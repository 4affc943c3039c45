/** Each workload catches nodes with one planted mistake, and passes the same nodes without it. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { maelstrom } from '../../../protocols/library/index.js'
import type { Protocol } from '../../../protocols/model/index.js'
import { drive } from '../../../server/driver/index.js'
import { effort, longTest } from '../../effort.js'
import { nodeFor, type Workload } from './plantedMistakes.js'

const ofSets = {
  forgets: /does not have the value/,
  invents: /nobody has sent/,
  'works alone': /does not have/,
  'keeps what it refuses': /has refused/,
  'drops what it has shown': /had shown it/,
}
const ofCounters = {
  'adds what it refuses': /The sum is/,
  'adds twice': /The sum is/,
  'reads fractions': /without an integer/,
  'works alone': /The sum is/,
}
const ofTransactions = {
  'stores nothing': /./,
  'writes first': /./,
  'keeps what it aborts': /./,
  'omits an operation': /^n\d answers \[\[/,
}

/** By workload: the mistakes that violate its own property. `npm test` tries the first. */
const mistakes: Record<Workload, Record<string, RegExp>> = {
  echo: { 'refuses everything': /errors only/, shouts: /PLEASE ECHO/ },
  uniqueIds: { 'reorders keys': /gave c\d before/, 'wraps around': /gave c\d before/, 'works alone': /before/ },
  broadcast: ofSets,
  gSet: { repeats: /twice/, ...ofSets },
  counter: ofCounters,
  pnCounter: { 'drops the sign': /The sum is/, ...ofCounters },
  log: {
    'keeps 2 entries': /does not show control1 offset 2 /,
    skips: /does not show \w+ offset 1 /,
    reverses: /out of order/,
    invents: /nobody has sent it/,
    'appends twice': /and also at offset/,
    'fills gaps late': /had already read on/,
    'invents a commit': /Nobody has committed it/,
    'lists no offsets': /without an object/,
    'counts from -1': /-1 in "offset"/,
    'keeps what it refuses': /has refused it/,
    'polls numbers': /without lists/,
    'works alone': /was before/,
  },
  transactions: ofTransactions,
  listAppend: { 'reads an old snapshot': /./, 'works alone': /./, ...ofTransactions },
  linKv: { 'reads an old snapshot': /./, 'does not compare': /./, 'writes what it refuses': /./, 'works alone': /./ },
}

/** The long tests use the default sizes and times. */
const nodes = effort<Record<string, { count: number }>>({ n: { count: 2 }, c: { count: 4 } }, {})
const delays = effort<object>({ work: 200, settling: 1, pause: 10 }, {})

/** `stop` and `shrink` save time after a violation. They do not help to find one. */
const driven = (workload: Workload, mistake: string, options: object = {}) =>
  drive((maelstrom[workload] as unknown as Protocol).with({ nodes }), {
    program: { n: nodeFor(workload, mistake) },
    ...{ delays, stop: true, shrink: 0, ...options },
  } as never)

async function passes(workload: Workload, options: object): Promise<void> {
  const { properties } = await driven(workload, '', options)
  for (const { judgement, text } of Object.values(properties)) assert.equal(judgement, 'not violated', text)
}

for (const [workload, planted] of Object.entries(mistakes) as [Workload, Record<string, RegExp>][]) {
  const [promise] = Object.keys(maelstrom[workload].properties)

  test(`${workload}: a right node passes`, () => passes(workload, { runs: effort(1, 5) }))

  longTest(`${workload}: a right node passes on 100 seeds`, () =>
    passes(workload, { runs: 100, delays: { work: 500, pause: 10 } }),
  )

  for (const [index, [mistake, fault]] of Object.entries(planted).entries()) {
    const declare = index === 0 ? test : longTest
    declare(`${workload}: a node that ${mistake} is caught`, async () => {
      const { judgement, text } = (await driven(workload, mistake)).properties[promise]
      assert.equal(judgement, 'violated')
      assert.match(text, fault)
    })
  }
}

test('a node that does not confirm the topology is named', async () => {
  const { text } = (await driven('broadcast', 'refuses the topology')).properties['every request is answered']
  assert.match(text, /^n1 does not answer control1 with "topology_ok"/)
})

test('malformed answers, and errors only, violate the property of a workload with a consistency model', async () => {
  for (const [mistake, fault] of [
    ['omits an operation', /^n\d answers \[\[/],
    ['refuses everything', /errors only/],
  ] as const) {
    const { asExpected, properties } = await drive(maelstrom.transactions, {
      program: { n: nodeFor('transactions', mistake) },
      ...{ delays: { work: 50 }, shrink: 3 },
      expect: { 'transactions read only what is committed': 'violated' },
    })
    assert.ok(asExpected, JSON.stringify(properties))
    assert.match(properties['transactions read only what is committed'].text, fault)
  }
})
