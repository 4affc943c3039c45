/** XState's traps. Real actors show that each flagged machine misbehaves, and that its fix and the unflagged ones do not. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createActor, createMachine, enqueueActions, fromCallback, raise, SimulatedClock, setup } from 'xstate'
import { broadcast, send } from '../../../../../protocols/model/index.js'
import { problemsIn } from '../../../../../server/runtime/language/lint/lint.js'
import { indexMachines } from '../../../../../server/runtime/language/machines/machineIndex.js'

const programOf = (state: string) => `
const say = (text) => send('peer1', { type: 'text', text })
const again = { target: 'a', reenter: true }
const behind = ({ context }) => context.n < 3
const batchOf = ({ list }) => ({ type: 'text', text: list })
function drain(items) { items.length = 0 }
const machine = setup({
  delays: { fast: 10, slow: 5 * 5, computed: () => 25 },
  guards: { behind },
  actions: {
    ping: say('p'),
    apply: enqueueActions(({ context, enqueue }) => { enqueue(say(context.n++)) }),
    flush: send('peer1', ({ context }) => ({ type: 'text', text: context.list })),
    clear: enqueueActions(({ context }) => context.list.splice(0)),
  },
}).createMachine({
  context: () => ({ n: 0, list: [1, 2], byKey: new Map([['k', [1, 2]]]) }),
  initial: 'off',
  states: { off: { on: { start: 'a' } }, a: { ${state} }, b: { id: 'b', entry: say('b') }, cleared: { entry: 'clear' } },
})`

/** The texts that the machine sends in 30 ms. It gets `go` after 5 ms. */
function sentBy(program: string): string {
  const names = { assign, broadcast, enqueueActions, fromCallback, raise, send, setup }
  const machine = new Function(...Object.keys(names), `${program}\nreturn machine`)(...Object.values(names))
  const texts: string[] = []
  const peer = fromCallback<{ type: string; text: unknown }>(({ receive }) =>
    receive(({ text }) => texts.push(String(text))),
  )
  const clock = new SimulatedClock()
  const invoke = [
    { src: peer, systemId: 'peer1' },
    { src: machine, systemId: 'node1' },
  ]
  const root = createActor(createMachine({ invoke }), { clock }).start()
  root.system.get('node1').send({ type: 'start' })
  for (let ms = 0; ms < 30; ms++) {
    if (ms === 5) root.system.get('node1').send({ type: 'go' })
    clock.increment(1)
  }
  root.stop()
  return texts.join(' ')
}

const warningsOf = (text: string) =>
  problemsIn(indexMachines([{ id: '1', text }])).filter(
    ({ rule, severity }) => /^PN14[2-5]$/.test(rule.code) && severity === 'warning',
  )

const doing = (code: string) => `enqueueActions(({ context, enqueue }) => { ${code} })`
const onGo = (code: string) => `on: { go: { actions: ${doing(code)} } }`
const sending = (value: string) => `enqueue(send('peer1', { type: 'text', text: ${value} }))`
const sendList = sending('context.list')
const every = (delay: string, text: string, state: string) =>
  `${delay}: { actions: say('${text}'), target: '${state}', reenter: true }`
const regions = (x: string, y: string) => `type: 'parallel', states: { x: { ${x} }, y: { ${y} } }`

const wrong: Record<string, readonly (readonly [state: string, sent: string, afterFixes?: string])[]> = {
  PN142: [
    ["entry: 'ping', after: { 10: 'a' }", 'p', 'p p p p'],
    ["id: 'me', entry: 'ping', after: { fast: [{ guard: 'behind', target: '#me' }, { target: 'b' }] }", 'p', 'p p p p'],
    ["after: { 10: { actions: 'ping', target: 'a' } }", 'p', 'p p p'],
    ["after: { 10: { actions: 'ping', reenter: true } }", 'p', 'p p p'],
    [`initial: 'x', states: { x: { entry: ${doing("enqueue('ping')")}, after: { 10: 'x' } } }`, 'p', 'p p p p'],
    ["entry: 'ping', after: { 10: 'a' }, initial: 'x', states: { x: {} }", 'p', 'p p p p'],
    ["after: { 28: 'b' }, on: { go: 'a' }", 'b', ''],
    ["entry: 'flush', on: { go: { actions: assign({ list: [3] }), target: 'a' } }", '1,2', '1,2 3'],
    [
      "entry: ['ping', raise({ type: 'late' }, { delay: 20 })], on: { late: { actions: 'clear', target: 'a' } }",
      'p',
      'p p',
    ],
    [
      "entry: 'apply', invoke: { src: fromCallback(() => { throw 1 }), onError: [{ guard: 'behind', target: 'a' }, {}] }",
      '0',
      '0 1 2',
    ],
  ],
  PN143: [
    [regions(`after: { ${every('fast', 'f', 'x')} }`, `after: { ${every('slow', 's', 'y')} }`), 'f f f', 'f f s f'],
    [regions("on: { go: { target: 'x', reenter: true } }", "after: { 28: '#b' }"), '', 'b'],
    [regions("id: 'x', initial: 'z', states: { z: { after: { 10: '#x' } } }", "after: { 28: '#b' }"), ''],
    [`after: { ${every('10', 'f', 'a')}, ${every('25', 's', 'a')} }`, 'f f f', 'f f s f'],
    [`after: { ${every('fast', 'f', 'a')}, ${every('computed', 's', 'a')} }`, 'f f f', 'f f s f'],
    ["entry: 'ping', after: { fast: again, slow: 'b' }", 'p p p p'],
    [`after: { 10: again }, initial: 'x', states: { x: { after: { ${every('25', 's', 'x')} } } }`, ''],
  ],
  PN144: [
    [
      `after: { 1: { actions: 'ping' } }, always: [{ guard: behind, actions: ${doing('context.n = 3')} }, { guard: ({ context }) => context.n === 3, target: 'b' }]`,
      'p b',
    ],
    ["always: { guard: 'behind', actions: 'apply' }", '0 1', '0 1 2'],
    ["always: [{ guard: behind, actions: 'apply', ...again }]", '0 1', '0 1 2'],
    ["always: { guard: behind, actions: ['ping', enqueueActions(({ context }) => (context.n += 1))] }", 'p p', 'p p p'],
    ["always: { guard: behind, actions: ['ping', enqueueActions((args) => args.context.n++)] }", 'p p', 'p p p'],
    ["always: { guard: behind, actions: ['ping', ({ context }) => { context.n = context.n + 1 }] }", 'p p'],
    [
      `entry: assign({ list: () => [1, 2, 3] }), always: { guard: ({ context }) => context.list.length > 0, actions: ${doing(sending('context.list.shift()'))} }`,
      '1 2',
      '1 2 3',
    ],
    [
      `entry: assign({ list: () => [2, 1, 0] }), always: { guard: ({ context }) => context.list.some((n) => context.n === n), actions: 'apply' }`,
      '0 1',
      '0 1 2',
    ],
  ],
  PN145: [
    [onGo(`const rows = [[1, 2]]; ${sending('[...rows]')}; rows[0].pop()`), '1', '1,2'],
    [onGo(`${sendList}; context.list.length = 0`), '', '1,2'],
    [onGo(`if (context.n === 0) { ${sendList} } drain(context.list)`), '', '1,2'],
    [onGo(`for (const _ of [1]) { ${sendList}; break } enqueue('clear')`), '', '1,2'],
    [
      onGo("const { list: text } = context; enqueue(broadcast({ type: 'text', text }, { to: 'peer' })); text.pop()"),
      '1',
      '1,2',
    ],
    [onGo("enqueue(send('peer1', batchOf(context))); context.list[0] = 9"), '9,2', '1,2'],
    [onGo('enqueue(say(context.list)); context.list.pop()'), '1', '1,2'],
    [onGo(`${sending("[context.byKey.get('k')]")}; context.byKey.get('k').pop()`), '1', '1,2'],
    [onGo(`for (const n of [3, 4]) { context.list.push(n); ${sendList} }`), '1,2,3,4 1,2,3,4', '1,2,3 1,2,3,4'],
    [onGo("enqueue('flush'); context.list = []"), ''],
    ["on: { go: { actions: ['flush', 'clear'] } }", '', '1,2'],
    ["exit: 'flush', after: { 10: 'cleared' }", '', '1,2'],
    ["entry: 'flush', always: 'cleared'", '', '1,2'],
  ],
}

const right: readonly (readonly [state: string, sent: string])[] = [
  ["entry: 'ping', after: { 10: { ...again } }", 'p p p p'],
  ["entry: 'ping', after: { 10: { target: 'a', reenter: 1 < 2 } }", 'p p p p'],
  ["after: { 10: { actions: 'ping', target: 'a', reenter: false }, 20: { actions: 'ping' } }", 'p p'],
  ["entry: 'ping', on: { go: { actions: assign({ n: 1 }), target: 'a' } }", 'p'],
  ["entry: 'ping', on: { go: 'a', '*': 'b' }", 'p'],
  ["after: { 10: { actions: 'ping' }, 15: again }", 'p p'],
  ["entry: 'apply', after: { 2: { guard: 'behind', ...again }, 20: 'b' }", '0 1 2 b'],
  [`after: { 25: 'b' }, initial: 'x', states: { x: { after: { ${every('10', 'f', 'x')} } } }`, 'f f b'],
  ["always: { guard: behind, actions: ['ping', assign({ n: ({ context }) => context.n + 1 })] }", 'p p p'],
  [`always: { guard: behind, actions: ${doing('while (context.n < 3) enqueue(say(context.n++))')} }`, '0 1 2'],
  [`always: { guard: behind, actions: ['ping', ${doing('context.n = 3')}] }`, 'p'],
  ["always: { guard: ({ context }) => context.n === 0, actions: 'apply' }", '0'],
  [
    `${onGo('context.list.push(3)')}, always: { guard: ({ context }) => context.list.length > 2, actions: ${doing(sending('context.list.shift()'))} }`,
    '1',
  ],
  [onGo(`${sending('[...context.list]')}; context.list.pop()`), '1,2'],
  [onGo(`context.list.pop(); ${sendList}`), '1'],
  [onGo(`${sendList}; context.list = []; context.list.push(3)`), '1,2'],
  [onGo(`const old = context.list; context.list = []; ${sending('old')}; context.list.push(3)`), '1,2'],
  [onGo(`${sending('[context.n, context.list[0], context.list.length]')}; context.n++; drain(context.list)`), '0,1,2'],
  [onGo(`if (context.n === 0) ${sendList}; else context.list.pop()`), '1,2'],
  [onGo(`if (context.n === 0) return ${sendList}; context.list.pop()`), '1,2'],
  [onGo(`switch (context.n) { case 0: ${sendList}; break; default: context.list.pop() }`), '1,2'],
  [onGo(`for (const n of [3, 4]) { const own = []; own.push(n); ${sending('own')} }`), '3 4'],
  [onGo("enqueue('flush'); enqueue.assign({ list: [] })"), '1,2'],
  [onGo(`${sending("context.byKey.get('k')")}; context.byKey.clear()`), '1,2'],
  [onGo("const all = { text: [1] }; enqueue(send('peer1', { type: 'text', ...all, text: 2 })); all.text.pop()"), '2'],
  [`always: [{ guard: behind, actions: ${doing('context.n = 3')} }, { guard: 'behind', target: 'b' }]`, ''],
  ["exit: 'clear', on: { go: { actions: 'flush' } }", '1,2'],
]

for (const [code, rows] of Object.entries(wrong)) {
  for (const [state, sent, afterFixes] of rows) {
    test(`${code} warns of ${state}`, () => {
      let program = programOf(state)
      assert.equal(sentBy(program), sent)
      const warnings = warningsOf(program)
      assert.deepEqual([...new Set(warnings.map(({ rule }) => rule.code))], [code])
      assert.equal(warnings[0].fix !== undefined, afterFixes !== undefined)
      if (afterFixes === undefined) return
      for (const _ of warnings) {
        const edits = warningsOf(program)[0]?.fix?.edits.toSorted((a, b) => b.start - a.start) ?? []
        for (const { start, end, text } of edits) program = program.slice(0, start) + text + program.slice(end)
      }
      assert.equal(sentBy(program), afterFixes)
      assert.equal(warningsOf(program).length, 0)
    })
  }
}

for (const [state, sent] of right) {
  test(`no warning on ${state}`, () => {
    assert.equal(sentBy(programOf(state)), sent)
    assert.deepEqual(
      warningsOf(programOf(state)).map(({ message }) => message),
      [],
    )
  })
}
