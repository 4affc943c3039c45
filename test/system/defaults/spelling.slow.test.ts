/** Verdicts that rest on the order of ids, or on texts that have lost their content. */
import { testCases } from './cases.js'

const withEquality = ["from 'xstate'", "from 'xstate'\nimport { isDeepStrictEqual } from 'node:util'"] as const

testCases({
  'uuid-named-maker': {
    code: 3,
    output: /“randomUUID\(\)” is fixed/,
    twin: [['context.mine < event.id', 'context.mine === event.id']],
    variants: {
      'a comparison that is passed as a parameter': {
        edits: [
          ['const node =', 'const by = (test, a, b) => test(a, b)\nconst node ='],
          ['context.mine < event.id', 'by((a, b) => a < b, context.mine, event.id)'],
        ],
        code: 3,
        output: /“randomUUID\(\)” is fixed/,
      },
    },
  },
  'uuid-table-keys': {
    code: 3,
    output: /“randomUUID\(\)” is fixed/,
    twin: [['sort(([a], [b]) => b.localeCompare(a))', 'sort(([, a], [, b]) => a.localeCompare(b))']],
  },
  'json-of-set': {
    code: 2,
    output: /"agree" compares values as text, but `JSON.stringify` gives "\{\}" for every Set and Map/,
    twin: [
      ['import { check,', 'import { broadcast, check,'],
      [
        'on: { add: { actions: assign({ items: ({ context, event }) => new Set([...context.items, event.item]) }) } },',
        "on: { add: { actions: [add, broadcast(({ event }) => ({ type: 'copy', item: event.item }))] }, copy: { actions: add } },",
      ],
      [
        'const replica =',
        'const add = assign({ items: ({ context, event }) => new Set([...context.items, event.item]) })\nconst replica =',
      ],
      [
        'JSON.stringify(a.context.items) === JSON.stringify(b.context.items)',
        'JSON.stringify([...a.context.items]) === JSON.stringify([...b.context.items])',
      ],
    ],
    variants: {
      'the comparison that the error suggests shows the bug': {
        edits: [
          withEquality,
          [
            'JSON.stringify(a.context.items) === JSON.stringify(b.context.items)',
            'isDeepStrictEqual(a.context.items, b.context.items)',
          ],
        ],
        code: 1,
        output: /“agree” is violated/,
      },
    },
  },
  'objects-as-text': {
    code: 2,
    output: /"rests" compares values as text, but every object becomes a text such as "\[object Object\]"/,
    twin: [
      withEquality,
      [
        'String(a.context.counts) === String(b.context.counts)',
        'isDeepStrictEqual(a.context.counts, b.context.counts)',
      ],
      ['[id, n]))', '[id, Math.max(n, context.counts[id] ?? 0)]))'],
    ],
  },
})
