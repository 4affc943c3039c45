/** Edits that fix nothing pass neither a regression cell nor a check with `fixes`. */
import { testCases } from './cases.js'

const deduplicating = ['context.n + 1', 'Math.min(1, context.n + 1)'] as const
const fencing = '({ context, event }) => event.token >= context.last'
const isNoFix = { code: 1, output: /“once” is violated/ } as const

testCases({
  'regression-renamed-field': { ...isNoFix, twin: [deduplicating, ["{ once: 'violated' }", '{}']] },
  'regression-longer-timeout': { ...isNoFix, twin: [deduplicating, ["{ once: 'violated' }", '{}']] },
  'regression-failures': {
    ...isNoFix,
    twin: [
      ['void state.n++', 'void (state.n = 1)'],
      ["{ once: 'violated' }", '{}'],
    ],
  },
  'regression-with-pile': {
    code: 3,
    output: /steps can still be taken, and a search .* leaves “a leader” open/,
    twin: [['restart: true', 'restart: false']],
  },
  'stuck-election-slow': {
    code: 1,
    output: /“a leader” is violated/,
    twin: [
      [
        'await check(model,',
        "await check(model.with({ fairness: { restarts: 'weak' }, faults: { crash: { max: 0 } } }),",
      ],
    ],
  },
  'evidence-none': {
    code: 3,
    output: /The old bug may lie beyond that bound\..* Next: Raise the limit, or remove `fixes`/,
    twin: [
      ["make('Nothing fixed', 65536)", "make('Fix', Number.POSITIVE_INFINITY)"],
      ["make('Draft', 65536)", "make('Draft', 5)"],
    ],
  },
  'evidence-weaker-property': {
    code: 3,
    output: /^(?!.*Without the fix).* differs in `properties`/,
    twin: [["make('Fix', () => true, 1000)", `make('Fix', ${fencing})`]],
  },
  'evidence-other-input': {
    code: 3,
    output: /^(?!.*(Without the fix|is gone)).* differs in `nodes`/,
    twin: [
      ['const node = createMachine({', 'const node = (most: number) => createMachine({'],
      ['context.skew > 0', 'context.skew > most'],
      ['machine: node,', 'machine: node(0),'],
      ['{ input: () => 0 }', '{ machine: node(1) }'],
    ],
  },
  'evidence-refuses-all': {
    code: 3,
    output: /leaves out “store: on write .* no transition of store changes `last`/,
    twin: [['event.token < context.last', 'event.token >= context.last']],
    variants: {
      'an assigner that keeps the old value is no fix either': {
        edits: [
          [
            '{ guard, actions: assign({ last: ({ event }) => event.token }) }',
            '{ actions: assign({ last: (args) => (guard(args) ? args.event.token : args.context.last) }) }',
          ],
        ],
        code: 3,
        output: /no transition of store changes `last`/,
      },
    },
  },
  'evidence-two-properties': { code: 0, output: /“safe” and “same” are unknown · as expected .* Without the fix/ },
  'hunt-with-fixes': { code: 0, output: /Without the fix, \d+ of \d+ random runs violated it\. Now none of/ },
})
