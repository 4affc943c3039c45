import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { canonicalText, readEdn } from '../../../../../server/features/logs/formats/edn.js'
import { JepsenEntries } from '../../../../../server/features/logs/formats/jepsenEntries.js'
import { effort, scaledTest, test } from '../../../../effort.js'

/** Each row has spellings of one value, which differs from that of every other row. */
const spellings = [
  ...'nil :nil null :null true :true a :a "a" ":a" :n/a "1" :1 1/2 ##NaN ##Inf ##-Inf #"a" #"\\"\\d" #\'a'
    .split(' ')
    .map((text) => [text]),
  ...'\\" \\; \\} \\\\ \\, :__proto__ :constructor {:$edn,":a"} {} #{} a#_b'.split(' ').map((text) => [text]),
  ['0', '-0', '0N'],
  ['1', '+1', '1N', '0x1'],
  ['1.0', '1e0', '10E-1'],
  ['1M', '1.00M', '0.1e1M'],
  ['0.1M'],
  ['#<Socket a@1>'],
  ['0.1000000000000000001M'],
  ['9007199254740992'],
  ['9007199254740993', '9007199254740993N'],
  ['\\a', '\\u0061'],
  ['\\space', '\\u0020'],
  ['"\n\n;}"', '"\\n\\u000a;}"'],
  ['[]', '()', '[#_#_1 2]'],
  ['#{1 [2]}', '#{(2) 1}'],
  ['{:n/a 1 :b 2}', '{:b 2, :n/a 1}', '#:n{:a 1 :_/b 2}'],
  ['#uuid "ab"', '#uuid"AB"'],
  ['#inst "2020-01-01T01:00:00+01:00"', '#inst "2020-01-01T00:00:00.000000Z"'],
  ['#inst "2020-01-01T00:00:00.000001Z"'],
  ['#n/a 1', '#n/a #_2 1'],
]

test('values, elements and keys are equal exactly if they are in Clojure', () => {
  for (const form of ['X', '#{X}', '{X 1}']) {
    const rows = spellings.map((row) => row.map((text) => readEdn(form.replace('X', () => text))))
    for (const [at, row] of rows.entries()) {
      for (const value of row) assert.deepEqual(value, row[0])
      for (const [other] of rows.slice(0, at)) assert.notDeepEqual(other, row[0])
    }
    assert.equal(new Set(rows.flat().map(canonicalText)).size, rows.length)
  }
})

test('malformed EDN is refused', () => {
  const texts = '{:a} {:a,1,:a,2} #{1,1N} [1) [1 ] "a "\\q" "\\u12" \\ab \\ 01 1x : ::a ##a # [#_] [#a] #:a,1'
  for (const text of texts.split(' ')) assert.throws(() => readEdn(text), SyntaxError, text)
  for (const level of ['[', '#_', '#a ', '#:a{'])
    assert.throws(() => readEdn(level.repeat(20_000)), /nested more than 500 levels/)
})

type Written = readonly [text: string, value: unknown]
const gap = fc.constantFrom(' ', ',', '\n', '\r\n\n', ';"{\n', ' #_ a ', ' #_#_{:a "}"} [\\]\n{}]', ' #_#a "\n"')
const name = fc.stringMatching(/^k[a-z*+!?<>=#'-]{0,3}$/)
const { written } = fc.letrec<{ written: Written }>((tie) => ({
  written: fc.oneof(
    { maxDepth: 4 },
    fc.maxSafeInteger().map((value): Written => [`${value}`, value]),
    fc.bigInt({ min: 2n ** 53n }).map((value): Written => [`${value}`, value]),
    fc.double({ noInteger: true, noNaN: true, min: -1e9, max: 1e9 }).map((value): Written => [`${value}`, value]),
    fc.string({ unit: 'binary' }).map((value): Written => [JSON.stringify(value), value]),
    fc
      .string({ unit: fc.constantFrom(...'\n"\\;{}#_ ') })
      .map((value): Written => [`"${value.replace(/["\\]/g, '\\$&')}"`, value]),
    name.map((text): Written => [`:${text}`, { $edn: `:${text}` }]),
    tie('written').map(([text, value]): Written => [`#my/tag #{${text}}`, { '#my/tag': new Set([value]) }]),
    fc
      .tuple(fc.array(tie('written')), gap)
      .map(([items, gap]): Written => [`(${items.map(([text]) => text).join(gap)})`, items.map(([, value]) => value)]),
    fc
      .tuple(fc.dictionary(name, tie('written')).map(Object.entries), gap)
      .map(
        ([entries, gap]): Written => [
          `{${entries.flatMap(([key, [text]]) => [`:${key}`, text]).join(gap)}}`,
          Object.fromEntries(entries.map(([key, [, value]]) => [key, value])),
        ],
      ),
  ),
}))

function valuesIn(text: string): unknown[] {
  const entries = new JepsenEntries('h.edn')
  const all = text.split('\n').flatMap((line, at) => entries.of(line, at + 1))
  entries.end()
  return all.map(({ fields }) => fields.value)
}

scaledTest('generated values are read back from a history, which is refused if it is cut', async () => {
  const property = fc.property(written, gap, fc.nat(), ([text, value], gap, cut) => {
    const history = `[${`{:value${gap}${text}}${gap}`.repeat(2)}]`
    assert.deepEqual(valuesIn(history), [value, value])
    assert.throws(() => valuesIn(history.slice(0, 1 + (cut % (history.length - 1)))), { name: 'LogError' })
  })
  await fc.assert(property, { numRuns: effort(200, 20_000), seed: 1 })
})

scaledTest('a wide map and a long string are read', () => {
  const keys = Array.from({ length: effort(4000, 400_000) }, (_, at) => `"k${at}" ${at}`)
  const long = 'a'.repeat(effort(1e5, 12e6))
  const [map, string] = valuesIn(`{:value {${keys.join('\n')}}} {:value "${long}"}`)
  assert.equal(Object.keys(map as object).length, keys.length)
  assert.equal(string, long)
})
