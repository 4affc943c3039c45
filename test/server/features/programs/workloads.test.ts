/** Each workload catches nodes with one planted mistake. */
import assert from 'node:assert/strict'
import { maelstrom } from '../../../../protocols/library/index.js'
import { drive } from '../../../../server/features/programs/drive.js'
import { longTest, scaledTest } from '../../../effort.js'
import { driven } from './drivenWorkload.js'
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

/** By workload: the mistakes that violate its own property. */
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

for (const [workload, planted] of Object.entries(mistakes) as [Workload, Record<string, RegExp>][]) {
  const [promise] = Object.keys(maelstrom[workload].properties)

  for (const [index, [mistake, fault]] of Object.entries(planted).entries()) {
    const declare = index === 0 && workload === 'linKv' ? scaledTest : longTest
    declare(`${workload}: a node that ${mistake} is caught`, async () => {
      const { judgement, text } = (await driven(workload, mistake)).properties[promise]
      assert.equal(judgement, 'violated')
      assert.match(text, fault)
    })
  }
}

longTest('a node that does not confirm the topology is named', async () => {
  const { text } = (await driven('broadcast', 'refuses the topology')).properties['every request is answered']
  assert.match(text, /^n1 does not answer control1 with "topology_ok"/)
})

longTest(
  'malformed answers, and errors only, violate the property of a workload with a consistency model',
  async () => {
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
  },
)
