import assert from 'node:assert/strict'
import { test } from 'node:test'
import { reportsByTest } from '../../../extension/testing/reportsByTest.js'
import { checkTableOf } from '../../../server/common/report/checkTable.js'
import type { CheckReport } from '../../../server/common/report/report.js'

const reportOf = (protocol: string) => ({ type: 'check', protocol }) as CheckReport
const rowOf = (protocol: string) => ({ protocol, properties: [], report: reportOf(protocol) })
const table = checkTableOf([rowOf('A'), rowOf('B'), rowOf('C')])

function taken(shown: Parameters<typeof reportsByTest>[0], ...tests: { protocol?: string; row?: number }[]): string[] {
  const reportsOf = reportsByTest(shown)
  return tests.map((each) => reportsOf(each).reduce((names, { protocol }) => names + protocol, ''))
}

test('a row is found by its name or its position, and only once', () => {
  const tests = [{ protocol: 'C', row: 2 }, { row: 1 }, { protocol: 'C', row: 2 }, {}]
  assert.deepEqual(taken([reportOf('X'), table], ...tests), ['C', 'B', '', 'X'])
})

test('a computed list stands for all rows, and has no verdict if one of them has thrown', () => {
  assert.deepEqual(taken([table, reportOf('X')], {}, {}), ['ABC', 'X'])
  assert.deepEqual(taken([checkTableOf([rowOf('A'), { protocol: 'B', properties: [], error: 'no' }])], {}), [''])
})
