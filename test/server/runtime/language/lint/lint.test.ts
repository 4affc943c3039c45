import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { lintCells } from '../../../../../server/frontends/terminal/lintCells.js'
import { parseCell } from '../../../../../server/runtime/language/cells.js'
import { inEditor, isIgnored, type Problem, problemsIn } from '../../../../../server/runtime/language/lint/lint.js'
import { rules } from '../../../../../server/runtime/language/lint/rules.js'
import { indexMachines } from '../../../../../server/runtime/language/machines/machineIndex.js'
import { longTest, test } from '../../../../effort.js'
import { render, textOf } from '../carets.js'
import { cellsIn, cellsOf, findParts, gallery } from '../machines/gallery.js'

const folder = resolve(import.meta.dirname, '../../../../../../extension/rules')

/** Documentation of a rule, with its examples. */
function page(code: string) {
  const text = readFileSync(join(folder, `${code}.md`), 'utf8')
  const [wrong, right] = [...text.matchAll(/```ts\n([\s\S]*?)\n```/g)].map(([, example]) => example)
  return { text, wrong, right }
}

const problemsOf = (...cells: string[]): Problem[] =>
  problemsIn(indexMachines(cells.map((text, index) => ({ id: String(index + 1), text }))))

test('every rule has a page, and every page a rule', () => {
  assert.deepEqual(readdirSync(folder).sort(), rules.map(({ code }) => `${code}.md`).sort())
  assert.equal(new Set(rules.map(({ name }) => name)).size, rules.length)
})

for (const { code, name, severity } of rules) {
  test(`${code} ${name}: finds what its page says is wrong, where it says so`, () => {
    const { text, wrong } = page(code)
    assert.ok(text.startsWith(`# ${code}: ${name}\n`))
    assert.ok(text.includes(`Severity: ${severity}.`))
    const found = problemsOf(textOf(wrong)).filter(({ rule }) => rule.code === code)
    assert.ok(found.length > 0)
    assert.equal(render(wrong, found), wrong)
  })

  const wrong = textOf(page(code).wrong)
  const isOwn = ({ rule }: Problem) => rule.code === code
  if (page(code).text.includes('quick fix')) {
    test(`${code} ${name}: each quick fix removes a finding, and the text still parses`, () => {
      const found = problemsOf(wrong).filter(isOwn)
      assert.ok(found.some(({ fix }) => fix))
      for (const { edits } of found.flatMap(({ fix }) => fix ?? [])) {
        const sorted = edits.toSorted((a, b) => a.start - b.start)
        const text = sorted.reduceRight(
          (all, each) => all.slice(0, each.start) + each.text + all.slice(each.end),
          wrong,
        )
        assert.deepEqual(parseCell({ id: '1', text }).syntax, [])
        assert.ok(problemsOf(text).filter(isOwn).length < found.length, text)
      }
    })
  }

  test(`${code} ${name}: is quiet on what its page says is right`, () => {
    const { right } = page(code)
    const found = problemsOf(right).filter(({ rule }) => rule.code === code)
    assert.deepEqual(
      found.map(({ message }) => message),
      [],
    )
  })
}

test('PN108 accepts a new request that is sent with `reply`', () => {
  const text = page('PN108')
    .right.replace(', id: 1 })', ' })')
    .replace('value: {}', "value: { actions: reply({ type: 'read' }) }")
  assert.deepEqual(
    problemsOf(text).filter(({ rule }) => rule.code === 'PN108'),
    [],
  )
})

test('the guide to modelling has no warning', () => {
  const cells = cellsIn(readFileSync(resolve(folder, '../../docs/modelling.md'), 'utf8'))
  const warnings = problemsIn(indexMachines(cells)).filter(({ severity }) => severity !== 'hint')
  assert.deepEqual(
    warnings.map(({ message }) => message),
    [],
  )
})

test('PN114 counts the vote that a node gives itself', () => {
  const { wrong } = page('PN114')
  const warnings = (condition: string) =>
    problemsOf(textOf(wrong).replace('context.votes.length * 2 >= context.peers.length', condition))
      .filter(({ rule }) => rule.code === 'PN114')
      .map(({ message }) => message.split(' here')[0])
  assert.deepEqual(warnings('context.votes.length + 1 > (context.peers.length + 1) / 2'), [])
  assert.deepEqual(warnings('(context.votes.length + 1) * 2 > context.peers.length + 1'), [])
  assert.deepEqual(warnings('context.votes.length + 1 > context.peers.length / 2'), ['With 4 nodes, 2 are enough'])
  assert.deepEqual(warnings('context.votes.length * 2 + 1 > context.peers.length + 1'), ['With 4 nodes, 2 are enough'])
})

longTest('in the gallery, only the intended mistakes have warnings', () => {
  const found = gallery.flatMap((notebook) => {
    const cells = cellsOf(notebook)
    // A notebook need not use all of a file that it shares with another one.
    const isShown = (problem: Problem) =>
      !problem.source.endsWith('.ts') && !isIgnored(cells.find(({ id }) => id === problem.source)?.text ?? '', problem)
    return problemsIn(indexMachines(cells, findParts))
      .filter(isShown)
      .map(({ rule, message }) => `${notebook} ${rule.code} ${message.split(' is ')[0]}`)
  })
  assert.deepEqual(found, [
    'checkout PN101 The state "unsent"',
    'grading-service PN112 instance: "queue"',
    'two-balancers PN112 reducer: "squares"',
  ])
})

test('the templates of new notebooks: nothing', () => {
  const templates = resolve(folder, '../templates')
  for (const file of readdirSync(templates)) {
    const found = problemsIn(indexMachines(cellsIn(readFileSync(join(templates, file), 'utf8'))))
    assert.deepEqual(
      found.map(({ rule, message }) => `${file} ${rule.code} ${message}`),
      [],
    )
  }
})

test('PN112 accepts a role that lists its durable keys', () => {
  const { wrong } = page('PN112')
  for (const keys of ['[]', "['term']"]) {
    const decided = textOf(wrong).replace('count: 3', `count: 3, durable: ${keys}`)
    assert.ok(!problemsOf(decided).some(({ rule }) => rule.code === 'PN112'))
  }
})

test('PN112 marks the crash if only a variant adds crashes', () => {
  const { right } = page('PN112')
  const text = `${right.replace(", durable: ['votedFor']", '').replace('faults: { crash: { max: 1 } }', '')}
const fragile = p.with({ faults: { crash: { max: 1 } } })`
  const [found, ...others] = problemsOf(text).filter(({ rule }) => rule.code === 'PN112')
  assert.deepEqual(others, [])
  assert.equal(text.slice(found.start, text.indexOf(':', found.start)), 'crash')
  assert.equal(found.start, text.lastIndexOf('crash'))
})

test('a fix of PN112 makes all reported keys durable', () => {
  const text = textOf(page('PN112').wrong)
    .replace('assign({ votedFor:', 'assign({ term: 1, votedFor:')
    .replace('for: context.votedFor', 'for: context.votedFor, term: context.term')
  const [{ fix }] = problemsOf(text).filter(({ rule }) => rule.code === 'PN112')
  assert.equal(fix?.title, 'Make "term" and "votedFor" durable')
  const [{ start, end, text: inserted }] = fix!.edits
  assert.match(text.slice(0, start) + inserted + text.slice(end), /server: { durable: \['term', 'votedFor'\], machine/)
})

test('PN112 finds crashes in protocols, variants and experiments', () => {
  const { right } = page('PN112')
  const [machine, declared] = right.replace(", durable: ['votedFor']", '').split('const p =')
  const among = (faults: string, more = '') =>
    problemsOf(machine, `const p =${declared.replace('{ crash: { max: 1 } }', faults)}`, more).filter(
      ({ rule }) => rule.code === 'PN112',
    ).length
  const never = '{ partition: { max: 1 } }'
  const forGood = '{ crash: { max: 1, restart: false } }'
  for (const [faults, more, count] of [
    [never, '', 0],
    [forGood, '', 0],
    ['crashes', '', 0],
    ['{ ...{ crash: { max: 1 } } }', '', 1],
    ["{ crash: { max: 1, nodes: ['server2'] } }", '', 1],
    ["{ crash: { max: 1, nodes: ['client'] } }", '', 1],
    // parts that `with` does not mention stay as they were
    [never, 'const q = p.with({ faults: { crash: { max: 1 } } })', 1],
    [forGood, 'const q = p.with({ faults: { crash: { max: 2 } } })', 0],
    [forGood, 'const q = p.with({ faults: { crash: { restart: true } } })', 1],
    [never, 'const q = p.with({ faults: { crash: { max: 0 } } })', 0],
    ['{ crash: { max: 1 } }', 'const q = p.with({ faults: { crash: undefined } })', 1],
    // experiments crash nodes even if the protocol does not
    [never, 'frontier(p, { upTo: { loss: 1 } })', 0],
    [never, 'frontier(p, { upTo: { crash: 2 } })', 1],
    [forGood, 'frontier(p, { upTo: { crash: 2 } })', 0],
    [never, "simulate(p, { timeline: ({ at }) => [at(5).crash('server1')] })", 0],
    [never, "simulate(p, { timeline: ({ at }) => [at(5).crash('server1').for(10)] })", 1],
    [never, "simulate(p, { timeline: ({ at }) => [at(5).crash('leader'), at(9).restart()] })", 1],
    [never, 'simulate(p, { chaos: { crash: { every: 10 } } })', 0],
    [never, 'sweep(p, { chaos: { crash: { every: 10, down: 5 } } })', 1],
  ] as const)
    assert.equal(among(faults, more), count, `${faults}; ${more}`)
})

test('settings change a severity, or turn a rule off', () => {
  const index = indexMachines([{ id: '1', text: textOf(page('PN101').wrong) }])
  const severities = (set: Parameters<typeof problemsIn>[1]) => problemsIn(index, set).map(({ severity }) => severity)
  assert.deepEqual(severities({}), ['warning'])
  assert.deepEqual(severities({ PN101: 'error' }), ['error'])
  assert.deepEqual(severities({ PN101: 'off' }), [])
})

test('the editor shows an evident typo as an error, on the side that has it', () => {
  const shown = (sent: string[], handled: string, severities = {}) => {
    const text = `import { createMachine } from 'xstate'
import { protocol, send } from 'protocol-notebook'
const machine = createMachine({ entry: [${sent.map((type) => `send('a1', { type: '${type}' })`)}], on: { ${handled}: {} } })
protocol({ name: 'P', nodes: { a: { machine } } })`
    const [problem, ...others] = problemsOf(text)
    assert.deepEqual([problem.severity, others], ['warning', []])
    const { start, end } = problem.cause ?? problem
    return `${inEditor(problem, severities).severity} ${text.slice(start, end)}`
  }
  assert.equal(shown(['raed'], 'read'), 'error raed')
  assert.equal(shown(['read'], 'raed'), 'error raed')
  assert.equal(shown(['raed'], 'read', { PN104: 'warning' }), 'warning raed')
  assert.equal(shown(['ack', 'nack'], 'ack'), 'warning nack')
})

test('a comment ignores findings on its line and on the next one', () => {
  const { wrong } = page('PN101')
  const at = (comment: string, where: 'before' | 'behind' | 'elsewhere') => {
    const text = textOf(wrong)
      .split('\n')
      .flatMap((line) => {
        if (where === 'elsewhere' && line.includes('idle:')) return [comment, line]
        if (!line.includes('broken:')) return [line]
        return where === 'before' ? [`    ${comment}`, line] : where === 'behind' ? [`${line} ${comment}`] : [line]
      })
      .join('\n')
    const [problem] = problemsOf(text)
    return isIgnored(text, problem)
  }
  assert.equal(at('// protocol-ignore PN101', 'before'), true)
  assert.equal(at('// protocol-ignore: PN101 it comes later', 'behind'), true)
  assert.equal(at('// protocol-ignore unreachable-state', 'before'), true)
  assert.equal(at('// protocol-ignore', 'before'), true)
  assert.equal(at('// protocol-ignore PN102', 'before'), false)
  assert.equal(at('// protocol-ignore PN101', 'elsewhere'), false)
})

/** Names of the values that grow, as PN116 reports them for a protocol with this machine. */
function growing(machine: string, more = '', rest = 'await check(p)') {
  const text = `import { assign, setup } from 'xstate'
import { check, type Message, protocol, reply, send, simulate } from 'protocol-notebook'
const more = assign({ count: ({ context }) => context.count + 1 })
const server = setup({
  types: { context: {} as { count: number }, events: {} as Message<{ type: 'ask' } | { type: 'answer' }> },
  guards: { isTired: ({ context }) => context.count >= 3 },
}).createMachine({ context: { count: 0, log: [] }, ${machine} })
${more}
const p = protocol({ name: 'P', nodes: { server: { machine: server }${more && ', client: { machine: client }'} }, properties: () => ({}) })
${rest}`
  return problemsOf(text).flatMap(({ rule, message }) => (rule.code === 'PN116' ? [/"(\w+)"/.exec(message)?.[1]] : []))
}

test('PN116 finds growth in loops of timers, across several states, and in entry actions', () => {
  const again = "{ target: 'on', reenter: true, actions: more }"
  for (const machine of [
    `initial: 'on', states: { on: { after: { 5: ${again} } } }`,
    "initial: 'on', states: { on: { entry: more, after: { 5: { target: 'on', reenter: true } } } }",
    "initial: 'on', states: { on: { after: { 5: { target: 'off', actions: more } } }, off: { after: { 5: 'on' } } }",
    "initial: 'on', states: { on: { after: { 5: 'off' } }, off: { always: { target: 'on', actions: more } } }",
    "initial: 'on', states: { on: { initial: 'a', states: { a: { entry: more } }, after: { 5: { target: 'on', reenter: true } } } }",
    `initial: 'on', states: { on: { on: { answer: { guard: 'isTired', target: 'off' } }, after: { 5: ${again} } }, off: {} }`,
  ])
    assert.deepEqual(growing(machine), ['count'], machine)
})

test('PN116 is quiet where a guard counts, where the count starts anew, and where the loop has an end', () => {
  const again = "{ target: 'on', reenter: true, actions: more }"
  const reset = 'assign({ count: 0 })'
  for (const machine of [
    `initial: 'on', states: { on: { always: { guard: 'isTired', target: 'off' }, after: { 5: ${again} } }, off: {} }`,
    `initial: 'on', states: { on: { after: { 5: [{ guard: 'isTired', target: 'off' }, ${again}] } }, off: {} }`,
    `initial: 'on', always: { guard: 'isTired', target: '.off' }, states: { on: { after: { 5: ${again} } }, off: {} }`,
    `initial: 'on', states: { on: { after: { 5: 'off' } }, off: { always: [{ guard: 'isTired', target: 'end' }, { target: 'on', actions: more }] }, end: {} }`,
    `initial: 'on', states: { on: { after: { 5: { target: 'off', actions: more } } }, off: { after: { 5: { target: 'on', actions: ${reset} } } } }`,
    "initial: 'on', states: { on: { after: { 5: { target: 'off', actions: more } } }, off: {} }",
    // the timer is not set again
    "initial: 'on', states: { on: { after: { 5: { target: 'on', actions: more } } } }",
    "initial: 'on', states: { on: { after: { 5: { target: 'on', reenter: true, actions: assign({ count: ({ context }) => context.count < 3 ? context.count + 1 : context.count }) } } } }",
  ])
    assert.deepEqual(growing(machine), [], machine)
})

test('PN116 follows messages that are sent again and again, and none that stop', () => {
  const client = (states: string) =>
    `const client = setup({ types: { events: {} as Message<{ type: 'answer' }> } }).createMachine({ initial: 'asking', states: { ${states} } })`
  const served = 'on: { ask: { actions: [more, reply({ type: "answer" })] } }'
  const ask = "entry: send('server1', { type: 'ask' })"
  const impatient = client(`asking: { ${ask}, after: { 5: { target: 'asking', reenter: true } } }`)
  const tireless = client(`asking: { ${ask}, on: { answer: 'resting' } }, resting: { after: { 5: 'asking' } }`)
  assert.deepEqual(growing(served, impatient), ['count'])
  assert.deepEqual(growing(served, tireless), ['count'])
  assert.deepEqual(growing(served, client(`asking: { ${ask}, on: { answer: 'served' } }, served: {}`)), [])
  // a simulation has an end
  assert.deepEqual(growing(served, impatient, 'await simulate(p, { duration: 5 })'), [])
})

test('a state that a route leads to counts as entered, and the actions of the route count', () => {
  const machine = (help: string) => `import { createMachine } from 'xstate'
const m = createMachine({ initial: 'home', states: { home: {}, help: { ${help} }, about: { id: 'about', route: {} } } })`
  const codes = (help: string) => problemsOf(machine(help)).map(({ rule }) => rule.code)
  assert.deepEqual(codes("id: 'help', route: { guard: () => true }"), [])
  // XState makes a route only for a state with an id
  assert.deepEqual(codes('route: {}'), ['PN101'])
})

test('PN106 is quiet about events that a workload gives', () => {
  const text = `import { setup } from 'xstate'
import { type Message, protocol, simulate, workload } from 'protocol-notebook'
const server = setup({ types: { events: {} as Message<{ type: 'get' } | { type: 'put' }> } }).createMachine({ on: { get: {}, put: {} } })
const p = protocol({ name: 'P', nodes: { server: { machine: server } } })
const load = workload.closed({ to: 'server', event: { type: 'get' } })
await simulate(p, { workload: load })`
  assert.deepEqual(
    problemsOf(text).map(({ rule, message }) => [rule.code, /"(\w+)"/.exec(message)?.[1]]),
    [['PN106', 'put']],
  )
})

test('the rules about nodes, roles and mutations are quiet on similar code that works', () => {
  for (const [code, from, to] of [
    ['PN135', 'entry:', "invoke: { id: 'server1', src: setup({}).createMachine({}) }, entry:"],
    ['PN136', 'server[1].up', 'server[1]?.up ?? true'],
    ['PN136', 'server[1].up', '!server[1] || server[1].up'],
    ['PN136', 'server[1].up', 'server.length < 2 || server[1].up'],
    ['PN136', 'machine: server', 'machine: server, ...size'],
    ['PN136', /$/, '\np.with({ nodes: { server: { count: 2 } } })'],
    ['PN137', "'servers'", "['server', 'server2']"],
    ['PN137', /entry:.*/, 'context: ({ input }) => ({ peers: input.nodes.backup ?? [] }),'],
    ['PN137', /$/, "\nprotocol({ name: 'Q', nodes: { servers: { machine: server } } })"],
    ['PN138', 'assign({ items: []', 'assign({ items: () => []'],
    ['PN139', 'context.count++', '++context.count'],
    ['PN139', 'assign({ count', 'assign({ previous'],
    ['PN138', 'context.items.push', '[...context.items].push'],
    ['PN140', 'onError', 'onDone'],
    ['PN140', 'event.output', '(event.output ?? event.error)'],
  ] as const) {
    const found = problemsOf(textOf(page(code).wrong).replace(from, to))
    assert.equal(found.find(({ rule }) => rule.code === code)?.message, undefined, to)
  }
})

test('for the lint command, ignored keys and results are notes unless they are surely mistakes', () => {
  for (const [entry, severity] of [
    ['predictableActionArguments: true', 'note'],
    ["label: 'Cart'", 'note'],
    ['on: { go: { internal: true } }', 'note'],
    ["invoke: { src: 'load', autoForward: false }", 'note'],
    ["invoke: { src: 'load', onError: { guard: ({ event: { output } }) => output } }", 'note'],
    ["invoke: { src: 'load', onError: { guard: ({ event }) => (event as any).output.code } }", 'note'],
    ['entry: () => ({ logged: true })', 'note'],
    ['on: { go: { cond: () => true } }', 'error'],
    ['enrty: []', 'error'],
  ]) {
    const text = `import { createMachine } from 'xstate'\nconst cart = createMachine({ ${entry} })`
    const found = lintCells('cart.protocol.md', [{ id: '1', text, line: 1 }], folder, {})
    assert.deepEqual(
      found.map((each) => each.severity),
      [severity],
      entry,
    )
  }
})

test('the lint command does not fail for a wrong action that may never run', () => {
  for (const code of ['PN135', 'PN138', 'PN139'] as const) {
    const found = lintCells('a.protocol.md', [{ id: '1', text: textOf(page(code).wrong), line: 1 }], folder, {})
    assert.deepEqual(
      found.map(({ severity }) => severity),
      ['note'],
      code,
    )
  }
})

test('misspelt names in inputs and workloads are found, but states, tags and places are not taken for them', () => {
  const text = `import { setup } from 'xstate'
import { poisson, protocol, simulate, workload } from 'protocol-notebook'
const server = setup({}).createMachine({ initial: 'idle', states: { idle: { tags: 'ready', on: { read: {} } } } })
const p = protocol({ name: 'P', nodes: { server: { machine: server } }, inputs: { server: [{ event: { type: 'read' }, max: 1 }] } })
await simulate(p, { workload: workload.open({ event: { type: 'read' }, arrivals: poisson(1), to: 'server' }) })`
  for (const [from, to, ...fixes] of [
    ["'read' }, max", "'raed' }, max", 'Change to "read"'],
    ["'read' }, arrivals", "'raed' }, arrivals", 'Change to "read"'],
    ["'server'", "'servers'", 'Change to "server"'],
    ["'server'", "'idle'"],
    ["'server'", "'ready'"],
    ["'server'", "'n1'"],
    ["'server' })", "'east' }), places"],
  ])
    assert.deepEqual(
      problemsOf(text.replace(from, to)).map(({ fix }) => fix?.title),
      fixes,
      to,
    )
})

test('a fix of PN107 adds the number of a node, or corrects its role', () => {
  const fixOf = (node: string) =>
    problemsOf(textOf(page('PN107').wrong).replace('server3', node)).find(({ rule }) => rule.code === 'PN107')!.fix
  assert.equal(fixOf('server')?.title, 'Change to "server1"')
  assert.deepEqual(
    fixOf('sever2')?.edits.map(({ text }) => text),
    ['server2'],
  )
  assert.equal(fixOf('server3'), undefined)
})

test('PN116 does not claim what only a check can know', () => {
  const [{ message }] = problemsOf(textOf(page('PN116').wrong)).filter(({ rule }) => rule.code === 'PN116')
  assert.match(message, /there may be infinitely many states/)
})

test('PN110 allows random numbers in a machine that is only simulated', () => {
  const countWith = (call: string) =>
    problemsOf(`import { ${call}, protocol } from 'protocol-notebook'
import { createMachine } from 'xstate'
const machine = createMachine({ on: { roll: { guard: () => Math.random() < 0.5 } } })
await ${call}(protocol({ name: 'Dice', nodes: { die: { machine } } }))`).filter(({ rule }) => rule.code === 'PN110')
      .length
  assert.deepEqual([countWith('simulate'), countWith('check')], [0, 1])
})

test('PN110 advises `randomDelay` in a delay, and only there', () => {
  const found = problemsOf(`import { raise, setup } from 'xstate'
const jitter = () => 150 * Math.random()
const machine = setup({ delays: { timeout: () => 150 + jitter() } }).createMachine({
  entry: raise({ type: 'wake' }, { delay: () => 100 * Math.random() }),
  on: { wake: { guard: () => Math.random() < 0.5 } },
  after: { timeout: {} },
})`).filter(({ rule }) => rule.code === 'PN110')
  assert.deepEqual(
    found.toSorted((a, b) => a.start - b.start).map(({ message }) => /randomDelay|choose/.exec(message)?.[0]),
    ['randomDelay', 'randomDelay', 'choose'],
  )
})

test('what the editor cannot analyse in a function is unknown in each machine that it makes', () => {
  const text = `const source = setup({}).createMachine({ entry: send('api1', { type: 'marked' }) })
const api = (isFixed) => setup({}).createMachine({ on: { marked: isFixed ? {} : { actions: [] } } })
const design = (isFixed) => protocol({ name: 'x', nodes: { source: { machine: source }, api: { machine: api(isFixed) } } })
const wrong = design(Math.random() < 2)`
  const codesIn = (text: string) => problemsOf(text).map(({ rule }) => rule.code)
  assert.deepEqual(codesIn(text), ['PN130'])
  assert.ok(codesIn(text.replace('marked: isFixed ? {} : { actions: [] }', '')).includes('PN104'))
})
