import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Protocol } from '../../../../protocols/model/index.js'
import { assertExpected, check } from '../../../../server/api.js'
import type { CheckTable } from '../../../../server/common/report/checkTable.js'
import { plain, textOfReport } from '../../../../server/common/text/index.js'
import { checkRows, checkTableOfResult, rowsOf } from '../../../../server/engine/checker/index.js'
import { risingEpochs } from '../../../models/risingEpochs.js'

const stopsAt = (name: string, last: number) => risingEpochs(1, last).with({ name })
const [one, two] = [stopsAt('One', 1), stopsAt('Two', 2)]
const endless = risingEpochs(3).with({ name: 'Endless' })
const only = ['natural', 'low']

const textOf = (reports: object, width = 110) =>
  textOfReport('checkTable', checkTableOfResult(reports)!, { style: plain, width, verbose: false })

test('a table returns the report of each row by its name, and takes `expect` by row', async () => {
  const reports = await check([one, two], { only, expect: { Two: { low: 'violated' } } })
  assert.deepEqual(Object.keys(reports), ['One', 'Two'])
  assert.deepEqual([reports.One.verdict, reports.Two.verdict], ['holds', 'violated'])
  assertExpected(reports)
  assert.equal(
    textOf(reports),
    [
      '2 designs, as expected',
      '        natural   low',
      '  One   ✓ holds   ✓ holds',
      '  Two   ✓ holds   ✗ violated',
    ].join('\n'),
  )
})

test('the text marks what is unexpected, and has only those reports', async () => {
  const reports = await check([one, two, stopsAt('Three', 3)], { only, expect: { Three: { low: 'violated' } } })
  const text = textOf(reports)
  assert.match(text, /^✗ 1 of 3 designs not as expected\n/)
  assert.match(text, /Two +✓ holds +✗ violated ← expected: holds\n/)
  assert.deepEqual(text.match(/is violated · \w+/g), ['is violated · Two'])
  assert.throws(() => assertExpected(reports), /1 of 3 designs not as expected/)
})

test('rows may have different properties, and a caveat gets a footnote', async () => {
  const bounded = risingEpochs(1).with({ name: 'Bounded', within: ({ node }) => node[0].context.epoch < 1 })
  const vacuous = one.with({
    name: 'Vacuous',
    properties: ({ always }) => ({
      late: always(
        ({ node }) => node[0].context.epoch > 5,
        ({ node }) => node[0].context.epoch > 6,
      ),
    }),
  })
  const reports = await check([bounded, vacuous], { only: ['low', 'late'] })
  const text = textOf(reports)
  assert.match(
    text,
    /Bounded.* +✓ holds within bounds \[\d\] +–\n +Vacuous.* +– +\? vacuous \[\d\] ← expected: holds\n/,
  )
  assert.match(text, /\[\d\] only for epoch < 1/)
  assert.doesNotMatch(text, /^✓/)
  assert.equal(textOf(reports, 30).match(/^ {2}Bounded/gm)?.length, 2, 'columns that do not fit continue below')
})

test('neither an endless row nor one that throws holds up the others, and stopping keeps their reports', async () => {
  const broken = one.with({
    name: 'Broken',
    properties: ({ always }) => ({ natural: always(() => assert.fail('no')) }),
  })
  const stop = new AbortController()
  let last: CheckTable | undefined
  const checking = checkRows(
    rowsOf([endless, broken, two], { only: ['natural'], threads: 1, signal: stop.signal }),
    ({ protocol, options }) => check(protocol, options),
    (table) => {
      last = table
      if (table.rows[2].report && !table.rows[0].report) stop.abort()
    },
  )
  await assert.rejects(checking, /The property "natural" failed/)
  const [first, second, third] = last!.rows
  assert.deepEqual(
    first.report?.limits.map(({ limit }) => limit),
    ['cancelled'],
  )
  assert.match(second.error!, /The property "natural" failed/)
  assert.equal(third.report?.verdict, 'holds')
})

test('bad input gets one message, before any row begins', async () => {
  const other = one.with({ name: 'Other', properties: ({ always }) => ({ fine: always(() => true) }) })
  const cases: [unknown[], unknown, RegExp][] = [
    [[], {}, /an empty list/],
    [[one, undefined], {}, /item 2 of the list is not a protocol/],
    [[one, one], {}, /two are named "One"/],
    [[one, two], null, /options must be one object/],
    [[one, two], { expect: { Twoo: {} } }, /Twoo.* is not the name of a protocol in the list; did you mean Two/],
    [[one, two], { expect: { Two: { lov: 'violated' } } }, /The check of "Two".*lov.* is not a property/],
    [[one, two], { expect: { Two: 'violated' } }, /The check of "Two": expect is/],
    [[one, two], { expect: { low: 'violated' } }, /names the protocol first, as in \{ 'Two': \{ 'low'/],
    [[one, two], { only: ['lov'] }, /is not a property of any of them/],
    [[one, other], { only: ['low'] }, /"Other" has none of the properties in `only`/],
    [[one, two], { checkpoint: 'file' }, /`checkpoint` serves a single search/],
    [[one, two], { cluster: true }, /`cluster` serves a single search/],
    [[one, two], { secnds: 1 }, /secnds is unknown/],
  ]
  for (const [list, options, message] of cases)
    await assert.rejects(check(list as Protocol[], options as object), { name: 'ProtocolError', message })
})
