/** Plain values that JSON, our tags in it, or source text could confuse with others. */
import * as fc from 'fast-check'

export const oddValues: readonly unknown[] = [
  ...[0, -0, 1e21, Number.NaN, Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY, 'NaN', '-Infinity', '0'],
  ...[undefined, null, false, 0n, -(10n ** 30n), '', "it's", '\\', '\n```\n', '\u2028', '\0', '\ud800', '😀', '*/'],
  ...[[], {}, [undefined], new Array(1), new Array(2).fill(1, 1), new Array(2).fill(1, 0, 1), { a: undefined }],
  ...[new Set(), new Map(), new Set([1]), new Set([Number.NaN, 'NaN']), new Set([{}, []]), new Map([[1, 2]])],
  new Map<unknown, unknown>([
    [1, 'a'],
    ['b', [2]],
  ]),
  ...[{ $set: [1] }, { $set: [1], b: 2 }, { $map: [[1, 2]] }, { $map: [1] }, { $undefined: true }, { $bigint: '0' }],
  ...[{ $bigint: 'x' }, { $class: 'Error', message: 'a' }, { $opaque: 'function f' }, { random: 0.5 }],
  ...[JSON.parse('{ "__proto__": { "a": 1 } }'), { constructor: 1 }, { toString: 1 }, { '': 1, 'a-b': 2, '01': 3 }],
]

const key = fc.oneof(
  fc.constantFrom('a', '__proto__', '$set', '$map', '$undefined'),
  fc.string({ unit: 'binary', maxLength: 2 }),
)

/** Odd values, also inside one another. */
export const oddValue: fc.Arbitrary<unknown> = fc.letrec((tie) => {
  const few = <T>(item: fc.Arbitrary<T>) => fc.array(item, { minLength: 1, maxLength: 2 })
  return {
    value: fc.oneof(
      { maxDepth: 2 },
      { arbitrary: fc.constantFrom(...oddValues), weight: 5 },
      { arbitrary: few(tie('value')), weight: 1 },
      { arbitrary: few(tie('value')).map((items) => new Set(items)), weight: 1 },
      { arbitrary: few(fc.tuple(tie('value'), tie('value'))).map((entries) => new Map(entries)), weight: 1 },
      { arbitrary: few(fc.tuple(key, tie('value'))).map((entries) => Object.fromEntries(entries)), weight: 1 },
    ),
  }
}).value
