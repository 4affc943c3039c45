import { testCases } from './cases.js'

/** Only the first server may stand for election. */
const oneCandidate = [
  'nodes: { server: { machine: server, count: 2 } },',
  'nodes: { server: { machine: server, count: 2, input: (id) => ({ id }) } },',
] as const
const onlyFirst = [
  ["initial: 'waiting',", "context: ({ input }: any) => ({ id: input.id }),\n  initial: 'waiting',"],
  ["{ 100: 'leading' }", "{ 100: { guard: ({ context }) => context.id === 'server1', target: 'leading' } }"],
  oneCandidate,
] as const
const fewer = ['max: 3', 'max: 1'] as const
const expecting = (name: string, outcome: string) =>
  ['  }),\n)', `  }),\n  { expect: { '${name}': '${outcome}' } },\n)`] as const

testCases({
  'unknown-state': {
    code: 2,
    output: /protocol.md:20:7: ProtocolError: The property "one leader" asks for the state "leader"/,
    twin: [["matches('leader')", "matches('leading')"], ...onlyFirst],
    variants: {
      'an expected `unknown` does not hide it': {
        edits: [['  }),\n)', "  }),\n  { order: 'hunt', states: 50, expect: { 'one leader': 'unknown' } },\n)"]],
        code: 2,
        output: /asks for the state "leader"/,
      },
    },
  },
  'unknown-tag': {
    code: 2,
    output: /asks for the tag "leader"/,
    twin: [['leading: {', "leading: { tags: 'leader',"], ...onlyFirst],
  },
  'unknown-key': {
    code: 3,
    output: /“one leader” is vacuous .* no context has “isLeader”/,
    twin: [['n.context.isLeader', "n.matches('leading')"], ...onlyFirst],
    variants: {
      '`vacuous` accepts it': {
        edits: [expecting('one leader', 'vacuous')],
        code: 0,
        output: /is vacuous · as expected/,
      },
      '`holds` does not': {
        edits: [expecting('one leader', 'holds')],
        code: 3,
        output: /is vacuous · expected: holds/,
      },
      '`vacuous` does not accept a tested property': {
        edits: [['n.context.isLeader', "n.matches('leading')"], ...onlyFirst, expecting('one leader', 'vacuous')],
        code: 1,
        output: /holds, which was not expected/,
      },
    },
  },
  'unknown-field': {
    code: 2,
    output: /reads the field "state", which does not exist/,
    twin: [['n.state', 'n.value'], ...onlyFirst],
  },
  'unknown-value': {
    code: 3,
    output: /is vacuous .* nothing has the value “leader”/,
    twin: [["=== 'leader'", "=== 'leading'"], ...onlyFirst],
  },
  'type-error': {
    code: 2,
    output: /protocol.md:16:84: ProtocolError: The property "low" has a type error/,
    twin: [['trem', 'term'], fewer],
  },
  'no-return': {
    code: 2,
    output: /gives `filter` a callback that returns nothing/,
    twin: [["n.matches('leading')", "return n.matches('leading')"], ...onlyFirst],
  },
  'for-each': {
    code: 3,
    output: /is vacuous .* the callback of “forEach” has no effect/,
    twin: [
      ['server.forEach', 'return server.every'],
      ['return false\n        })\n        return true', 'return false\n          return true\n        })'],
      ...onlyFirst,
    ],
  },
  'monitor-without-tag': {
    code: 2,
    output: /no state of its monitor has the tag `violation`/,
    twin: [['violation: {}', "violation: { tags: 'violation' }"], ...onlyFirst],
  },
  'property-remembers': {
    code: 2,
    output: /changes `first`, which all runs share/,
    twin: [['if (l) first ??= l.id', ''], [' && n.id === first', ''], ...onlyFirst],
  },
  'misspelt-input': {
    code: 3,
    output: /is vacuous .* the input “vot” never happens/,
    twin: [["'vot'", "'vote'"], fewer],
  },
  'misspelt-message': {
    code: 3,
    output: /is unknown .* “cancell” is never handled, and “cancel” is never sent/,
    twin: [
      ["'cancell'", "'cancel'"],
      ['cancel: { actions', 'cancel: { guard: ({ context }) => context.stock < 1, actions'],
    ],
  },
  'timer-name': {
    code: 2,
    output: /asks for the timer "timeout", but the timers are "10"/,
    twin: [
      ["'timeout'", "'20'"],
      ['y: {}', "y: {}, z: { after: { 20: 'y' } }"],
    ],
    variants: {
      'nor is the name of a state that of a timer': { edits: [["'timeout'", "'y'"]], code: 2, output: /the timer "y"/ },
      'an action that does not exist': {
        edits: [["action.type === 'timer' && action.timer === 'timeout'", "action.type === 'y'"]],
        code: 2,
        output: /asks for the action "y"/,
      },
    },
  },
  'list-as-input': {
    code: 2,
    output: /`oneOf` has got one list/,
    twin: [["oneOf(['yes', 'no'])", "oneOf('yes', 'maybe')"]],
  },
  'never-quiescent': {
    code: 3,
    output: /is vacuous .* no state is quiescent/,
    twin: [
      ["{ target: 'up', reenter: true }", "{ actions: assign({ value: 'same' }) }"],
      ['{ createMachine }', '{ assign, createMachine }'],
    ],
  },
  'time-stops': {
    code: 3,
    output: /is vacuous .* time stops in some runs/,
    twin: [
      ["{ 0: 'x' }", "{ 10: 'x' }"],
      ["{ 100: 'bad' }", "{ 100: 'free' }"],
      ['bad: {}', 'free: {}, bad: {}'],
    ],
  },
  'ordered-starts': {
    code: 3,
    output: /is unknown .* the nodes start at once, in one order/,
    twin: [
      ['api: { machine: node }', 'api: { machine: createMachine({ after: { 0: { actions: node.config.entry } } }) }'],
    ],
    variants: {
      'an order that the monitor cannot tell does not matter': {
        edits: [["event.from === 'db1'", "event.from !== 'cache1'"]],
        code: 0,
        output: /✓ “db first” holds/,
      },
    },
  },
  'replaced-sender': {
    code: 2,
    output: /replaces the field `from` of "paid"/,
    twin: [
      ["from: 'frozen' }) } } })", "account: 'open' }) } } })"],
      ["event.from === 'frozen'", "event.account === 'frozen'"],
    ],
  },
  'error-after-goal': {
    code: 1,
    output: /“no unhandled error” is violated/,
    twin: [['context.payment!.id', "context.payment?.id ?? ''"]],
  },
  'unused-input-voids-holds': { code: 0, output: /✓ “at most two” holds · Without reset/ },
  'violated-beyond-bound': {
    code: 1,
    output: /“small” is violated .* first state beyond the bound/,
    twin: [['on: { add: { actions', 'on: { add: { guard: ({ context }) => context.n < 3, actions']],
  },
})
