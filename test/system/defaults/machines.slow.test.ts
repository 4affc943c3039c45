/** Values that a check fixes, and code that it skips, give no check mark to a verdict that depends on them. */
import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { testCases } from './cases.js'

const inspect = ({ folder }: { folder: string }) => assert.ok(!existsSync(join(folder, 'sent.out')))

testCases({
  'effect-through-queue': {
    code: 0,
    output: /✓ “few” holds/,
    inspect,
    variants: {
      'a promise for which a loop waits is refused': {
        edits: [['import { track }', 'import { notify as track }']],
        code: 2,
        output: /"wake", which can settle a promise/,
        inspect,
      },
    },
  },
  'random-int': {
    code: 3,
    output: /“randomInt\(\)” is fixed/,
    twin: [
      ['context.mine >= event.number', 'context.mine > event.number'],
      ['count: 2', 'count: 2, random: [0, 0.99]'],
    ],
  },
  'uuid-order': {
    code: 3,
    output: /“randomUUID\(\)” is fixed/,
    twin: [['id > context.id', 'id === context.id']],
  },
  'drawn-at-load': {
    code: 3,
    output: /“Math.random\(\)” is fixed/,
    twin: [['Math.random() < 1e-12 ? 18 : 50', '21\nconsole.log(Math.random())']],
  },
  'module-variable': {
    code: 3,
    output: /all runs share one “highest”/,
    twin: [
      ['highest = Math.max(highest, event.n)', 'const highest = Math.max(context.value, event.n)'],
      ['store[0].context.value !== 1', '!store[0].context.wentBack'],
    ],
  },
  'counter-survives-crash': {
    code: 1,
    output: /is violated/,
    twin: [['id: nextId()', 'id: crypto.randomUUID()']],
  },
  'silent-callback': {
    code: 3,
    output: /“socket” never sends anything/,
    twin: [
      ['{ machine: job }', "{ machine: job, actors: { socket: { sends: [{ type: 'closed' }] } } }"],
      ['context.user.name', "context.user?.name ?? 'nobody'"],
    ],
  },
  'made-up-error': {
    code: 3,
    output: /“save” has only a made-up error/,
    twin: [
      ['{ machine: job }', '{ machine: job, actors: { save: { rejects: [{ status: 409 }, { status: 500 }] } } }'],
      ["target: 'end', actions: assign({ lost: true })", "target: 'end', actions: assign({ lost: false })"],
    ],
  },
  'error-after-effect': {
    code: 1,
    output: /Cannot read properties of null \(reading 'email'\)/,
    twin: [['track(context.user!.email)', 'if (context.user) track(context.user.email)']],
    variants: {
      'in a branch that cannot be followed, the verdict is unknown': {
        edits: [['track(context.user!.email)', 'if (process.env.MAIL) track(context.user!.email)']],
        code: 3,
        output: /an error of “on.pay” is ignored/,
      },
    },
  },
  'browser-branch': {
    code: 3,
    output: /“window” is fixed/,
    twin: [
      ['const app =', 'Object.assign(globalThis, { window: globalThis })\nconst app ='],
      ['context.user!.name', "context.user?.name ?? 'Welcome'"],
    ],
    variants: {
      'top-level code makes the test': {
        edits: [
          ["if (typeof window === 'undefined')", 'if (isServer)'],
          ['const app =', "const isServer = typeof window === 'undefined'\nconst app ="],
        ],
        code: 3,
        output: /“window” is fixed/,
      },
    },
  },
  'undeclared-delay': {
    code: 2,
    output: /the delay "lease" of client has no value/,
    twin: [["name: 'Delay',", "name: 'Delay', delays: { lease: 50 },"]],
  },
  'fixed-getter': {
    code: 3,
    output: /the getter “isFull” keeps its first value/,
    twin: [
      ['    get isFull() {\n      return this.items.length >= 2\n    },\n', ''],
      ['context.isFull', 'context.items.length >= 2'],
      ['!box[0].context.closed', '!box[0].context.closed || box[0].context.items.length === 2'],
    ],
  },
  'skipped-change': {
    code: 3,
    output: /changes of “store” are skipped/,
    twin: [
      ['import { createMachine }', 'import { assign, createMachine }'],
      ['  context: {\n', '  context: {\n    items: [] as string[],\n'],
      ["({ context }) => context.store.add('x')", "assign({ items: ['x'] })"],
      ['context.store.size', 'context.items.length'],
    ],
  },
  'skipped-error': {
    code: 3,
    output: /an error of “on.end” is ignored/,
    twin: [["spans.get('a')!.name", "spans.get('a')?.name ?? 'unnamed'"]],
  },
})
