import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  bytes,
  clockTime,
  duration,
  fixed,
  inSeconds,
  listed,
  moment,
  number,
  outOf,
  percent,
  plural,
  rounded,
  shortened,
  timeSpan,
  withArticle,
  withError,
} from '../../../../server/common/util/amounts.js'
import { countOfRole, unitOfOne } from '../../../../server/common/wording/names.js'

test('numbers have commas, four digits or so, and no remainders of rounding', () => {
  const cases: [number, string][] = [
    [0, '0'],
    [999, '999'],
    [1234567, '1,234,567'],
    [1234.5678, '1,235'],
    [0.48751, '0.4875'],
    [0.1 + 0.2 - 0.3, '0'],
    [-0, '0'],
    [-20480, '-20,480'],
    [Number.POSITIVE_INFINITY, 'Infinity'],
    [5.551115123125783e-15, '0'],
    [5e-13, '5e-13'],
    [1.23456e18, '1.235e+18'],
  ]
  for (const [value, text] of cases) assert.equal(number(value), text)
})

test('a number of significant digits can be asked for', () => {
  assert.deepEqual(
    [rounded(1234567, 2), rounded(1234.5678, 6), rounded(0.1 + 0.2, 6)],
    ['1,200,000', '1,234.57', '0.3'],
  )
})

test('a number beside others keeps its decimal places', () => {
  assert.deepEqual([fixed(7.1, 2), fixed(12_345.6, 1), fixed(-0.001, 2)], ['7.10', '12,345.6', '0.00'])
  assert.deepEqual([clockTime(7.1), clockTime(1500)], ['7.10 ms', '1.50000 s'])
})

test('a mean is as exact as its error', () => {
  assert.deepEqual(
    [withError(6.9812, 0.1312), withError(7, 0.013), withError(12_345.6, 234)],
    ['6.98 ± 0.13', '7.000 ± 0.013', '12,346 ± 234'],
  )
})

test('a probability that is nearly 0 is not 0', () => {
  assert.deepEqual([rounded(5 * 2 ** -64, 2), rounded(0, 2)], ['2.7e-19', '0'])
})

test('shares are percentages', () => {
  assert.deepEqual(
    [percent(0.45), percent(1), percent(0.00125), percent(0.123456, 6)],
    ['45%', '100%', '0.125%', '12.3456%'],
  )
})

test('sizes have the units of the option for memory', () => {
  assert.deepEqual([0, 33.26, 1023, 1024, 512 * 2 ** 20, 2.5 * 2 ** 30].map(bytes), [
    ...['0 B', '33.3 B', '1,020 B', '1 KB', '512 MB', '2.5 GB'],
  ])
})

test('durations never have 60 seconds beside their minutes, nor 1,000 ms', () => {
  assert.deepEqual([0.0001, 0.25, 0.9998, 1.834, 119.8, 725, 779.7].map(duration), [
    ...['under 1 ms', '250 ms', '1 s', '1.83 s', '2 min 0 s', '12 min 5 s', '13 min 0 s'],
  ])
})

test('moments of virtual time are as exact as wanted', () => {
  assert.deepEqual([moment(0.4), moment(12.34), moment(12_003.412)], ['0.4 ms', '12.34 ms', '12.003 s'])
  assert.deepEqual([moment(999.999, 6), moment(1234.567, 6)], ['999.999 ms', '1.234567 s'])
  assert.deepEqual([inSeconds(60_000), inSeconds(3210, 1)], ['60', '3.2'])
  assert.deepEqual([90_000, 600_000, 610_000, 7_200_000].map(timeSpan), ['90 s', '10 min', '610 s', '2 h'])
  assert.deepEqual(
    [24, 365 * 24].map((hours) => timeSpan(hours * 3_600_000)),
    ['24 h', '365 days'],
  )
})

test('one thing has its unit in the singular', () => {
  assert.deepEqual(['messages', 'queries', 'ms', 's', 'messages/s', ''].map(unitOfOne), [
    ...['message', 'query', 'ms', 's', 'messages/s', ''],
  ])
})

test('nouns of authors have the plural that they have in English', () => {
  const cases: [string, string][] = [
    ['process', '2 processes'],
    ['proxy', '2 proxies'],
    ['relay', '2 relays'],
    ['berkeley', '2 berkeleys'],
    ['box', '2 boxes'],
    ['person', '2 people'],
    ['lockService', '2 lockServices'],
    ['DB', '2 DBs'],
    ['서버', '2 서버'],
  ]
  for (const [one, two] of cases) {
    assert.equal(countOfRole(2, one), two)
    assert.equal(countOfRole(1, one), `1 ${one}`)
  }
})

test('our own nouns are regular', () => {
  const twos = ['step', 'crash', 'loss', 'entry', 'key'].map((noun) => plural(2, noun))
  assert.deepEqual(twos, ['2 steps', '2 crashes', '2 losses', '2 entries', '2 keys'])
  assert.equal(plural(1200, 'state was', 'states were'), '1,200 states were')
})

test('nouns have the article that they are spoken with', () => {
  const cases = [
    'a server',
    'an instance',
    'a user',
    'an upstream',
    'an honest node',
    'a one-way link',
    'an RPC',
    'a DB',
  ]
  for (const text of cases) assert.equal(withArticle(text.replace(/^an? /, '')), text)
})

test('names are listed', () => {
  assert.equal(listed([]), '')
  assert.equal(listed(['a']), 'a')
  assert.equal(listed(['a', 'b', 'c'], 'or'), 'a, b or c')
})

test('parts of a number of things are written like the number', () => {
  assert.deepEqual([outOf(3, 5000, 'run'), outOf(0, 1, 'run')], ['3 of 5,000 runs', '0 of 1 run'])
})

test('a shortened text has no space at its end', () => {
  assert.deepEqual(
    [11, 8, 7, 6].map((most) => shortened('a long name', most)),
    ['a long name', 'a long…', 'a long…', 'a lon…'],
  )
})
