/** Small uses of every command, and what they give if nothing goes wrong. */

/** Verdicts by the names of the properties. No name is part of another one. */
export type Verdicts = { readonly [property: string]: 'holds' | 'violated' }

export interface Scenario {
  readonly args: readonly string[]
  /** Share of the seeds. Commands that start TypeScript's checker cost several times as much as the others. */
  readonly weight: number
  /** About as many moments as the command has. */
  readonly moments: number
  readonly code: 0 | 1 | 130
  /** Set if the command has reporters. */
  readonly notebooks?: { readonly [file: string]: Verdicts }
  /** Text of a problem that `lint` or `types` finds. */
  readonly finds?: string
  /** What a command without reporters has printed if it succeeds. */
  readonly prints?: RegExp
  /** Files that the command writes, each with the end of its whole text. */
  readonly writes?: { readonly [file: string]: RegExp }
  readonly input?: string
  /** How a user ends a command that would go on, and after which output. */
  readonly endedBy?: { readonly how: 'SIGINT' | 'end of input'; readonly after: RegExp }
}

const notebook = (...cells: string[]) => cells.map((cell) => `\`\`\`ts protocol\n${cell}\n\`\`\`\n`).join('\n')

const machine = `import { assign, setup } from 'xstate'
export const machine = setup({ types: { context: {} as { n: number } } }).createMachine({
  context: { n: 0 },
  on: { more: { actions: assign({ n: ({ context }) => context.n + 1 }) } },
})
`

/** A cell that declares `count`, which makes a counter with the given invariants. */
const counter = `${machine.replace('export ', '')}import { check, protocol, scenario } from 'protocol-notebook'
const count = (max: number, limits: Record<string, number>) => protocol({
  name: 'Counter',
  nodes: { counter: { machine } },
  inputs: { counter: [{ event: { type: 'more' }, max }] },
  properties: ({ always }) =>
    Object.fromEntries(Object.entries(limits).map(([name, limit]) => [name, always(({ counter }) => counter[0].context.n <= limit)])),
})`

const lamp = `import { setup } from 'xstate'
import { protocol, scenario } from 'protocol-notebook'
const machine = setup({}).createMachine({ initial: 'on', states: { on: { after: { 5: 'off' } }, off: { type: 'final' } } })
const lamp = protocol({
  name: 'Lamp',
  nodes: { lamp: { machine } },
  properties: ({ always }) => ({ glows: always(({ lamp }) => lamp[0].value === 'on') }),
})
const brief = scenario(lamp, { name: 'brief', duration: 2 })
const lasting = scenario(lamp, { name: 'lasting', duration: 100 })`

/** The result of one machine of a pipeline, as `merge` needs it. */
const part = (file: string) => {
  const lists = { checks: [], frontiers: [], simulations: [], sweeps: [], errors: [], typeErrors: [] }
  return JSON.stringify({ version: 1, notebooks: [{ file, seconds: 1, ok: true, ...lists }], exitCode: 0 })
}

export const files: { readonly [file: string]: string } = {
  'good.md': notebook(`${counter}\nawait check(count(2, { alpha: 2 }))`, 'await check(count(3, { beta: 3 }))'),
  'fine.md': notebook(`${counter}\nawait check(count(2, { gamma: 2 }))`),
  'bad.md': notebook(`${counter}\nawait check(count(2, { delta: 1 }))`, 'await check(count(2, { epsilon: 2 }))'),
  // The search goes on for a while after it has found the violation.
  'long.md': notebook(
    `${counter}\nawait check(count(3000, { iota: 1, kappa: 3000 }))`,
    'await check(count(1, { lambda: 1 }))',
  ),
  // The kernel does not react for a while, without using a processor.
  'deaf.md': notebook(
    `${counter}\nawait check(count(2, { omikron: 1 }))\nconsole.log('asleep')\nawait new Promise((done) => setTimeout(done, 50))
Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1200)\nawait check(count(2, { sigma: 2 }))`,
  ),
  'lamp.md': notebook(lamp),
  'quiet.md': notebook(lamp.replace(/ {2}properties.*\n/, '')),
  'typo.md': notebook('const text: string = 1'),
  'dead.md': notebook(lamp.replace("off: { type: 'final' }", "off: { type: 'final' }, unused: {}")),
  'machine.ts': machine,
  'run.jsonl': '{"seen":"lamp1"}\n',
  '1.json': part('good.md'),
  '2.json': part('fine.md'),
}

/** What `--update` makes of bad.md. */
export const updated = files['bad.md'].replace('{ delta: 1 })', "{ delta: 1 }), { expect: { delta: 'violated' } }")

const good = { 'good.md': { alpha: 'holds', beta: 'holds' } } as const
const fine = { 'fine.md': { gamma: 'holds' } } as const
const bad = { 'bad.md': { delta: 'violated', epsilon: 'holds' } } as const
const long = { 'long.md': { iota: 'violated', kappa: 'holds', lambda: 'holds' } } as const
const deaf = { 'deaf.md': { omikron: 'violated', sigma: 'holds' } } as const

const run = (notebooks: NonNullable<Scenario['notebooks']>, ...options: string[]) => ({
  // Only a whole report names each property that holds.
  args: [
    'run',
    '--verbose',
    ...Object.keys(notebooks),
    ...(options.includes('--types') ? [] : ['--types', 'ignore']),
    ...options,
  ],
  notebooks,
})

const lines = (...messages: object[]) => messages.map((message) => `${JSON.stringify(message)}\n`).join('')
const greeting = { protocolVersion: '2025-03-26', capabilities: {}, clientInfo: { name: 'test', version: '1' } }
const call = { name: 'check_protocol', arguments: { file: 'bad.protocol.md' } }
const validate = ['validate', 'quiet.md', 'run.jsonl']

export const scenarios: { readonly [name: string]: Scenario } = {
  run: { ...run({ ...good, ...bad }, '--no-cache'), weight: 10, moments: 38, code: 1 },
  'run with a cache': { ...run({ ...good, ...fine }), weight: 8, moments: 35, code: 0 },
  'run in parallel': { ...run({ ...deaf, ...fine }, '--no-cache', '--jobs', '2'), weight: 6, moments: 36, code: 1 },
  'run of a long search': { ...run(long, '--no-cache'), weight: 8, moments: 30, code: 1 },
  'run with types': { ...run(fine, '--no-cache', '--types', 'fail'), weight: 1, moments: 20, code: 0 },
  'run with traces': {
    ...{ ...run(bad, '--no-cache', '--traces', 'traces', '--format', 'text,itf'), weight: 6, moments: 21, code: 1 },
    writes: { 'traces/counter-delta.itf.json': /\}\s*$/ },
  },
  update: { ...run(bad, '--no-cache', '--update'), weight: 6, moments: 20, code: 0 },
  watch: {
    ...{ ...run(bad, '--no-cache', '--watch'), weight: 4, moments: 20, code: 130 },
    endedBy: { how: 'SIGINT', after: /Waiting for changes/ },
  },
  simulate: {
    ...{ args: ['simulate', 'lamp.md', '--threads', '1'], weight: 7, moments: 23, code: 1 },
    notebooks: { 'lamp.md': { glows: 'violated' } },
  },
  validate: { args: validate, weight: 5, moments: 20, code: 0, notebooks: { 'quiet.md': {} } },
  follow: {
    ...{ args: [...validate, '--follow'], weight: 5, moments: 22, code: 0, notebooks: { 'quiet.md': {} } },
    endedBy: { how: 'SIGINT', after: /^progress$/m },
  },
  lint: {
    ...{ args: ['lint', 'lamp.md', 'dead.md', '--max-warnings', '0'], weight: 8, moments: 8, code: 1 },
    ...{ notebooks: { 'lamp.md': {}, 'dead.md': {} }, finds: 'unused' },
  },
  types: {
    ...{ args: ['types', 'typo.md'], weight: 2, moments: 8, code: 1 },
    ...{ notebooks: { 'typo.md': {} }, finds: 'not assignable' },
  },
  merge: {
    ...{ args: ['merge', '1.json', '2.json'], weight: 5, moments: 4, code: 0 },
    notebooks: { 'good.md': {}, 'fine.md': {} },
  },
  tla: {
    ...{ args: ['tla', 'lamp.md', '--folder', 'module'], weight: 4, moments: 4, code: 0, prints: /Lamp\.tla/ },
    writes: { 'module/Lamp.tla': /====\s*$/, 'module/Lamp.cfg': /\n$/ },
  },
  init: {
    ...{ args: ['init', 'machine.ts'], weight: 1, moments: 5, code: 0, prints: /^Wrote/ },
    writes: { 'machine.protocol.md': /\n$/ },
  },
  mcp: {
    ...{ args: ['mcp'], weight: 2, moments: 25, code: 0 },
    input: lines(
      { jsonrpc: '2.0', id: 1, method: 'initialize', params: greeting },
      { jsonrpc: '2.0', method: 'notifications/initialized' },
      { jsonrpc: '2.0', id: 2, method: 'tools/call', params: call },
    ),
    endedBy: { how: 'end of input', after: /"id":2/ },
  },
  node: {
    ...{ args: ['node', 'lamp.md'], weight: 4, moments: 5, code: 0, prints: /init_ok/ },
    input: lines({ src: 'c1', dest: 'lamp1', body: { type: 'init', node_id: 'lamp1', node_ids: ['lamp1'] } }),
  },
  cluster: { args: ['cluster', 'lamp.md'], weight: 3, moments: 20, code: 0, input: 'state\nexit\n' },
  worker: {
    ...{ args: ['worker', '--threads', '1'], weight: 2, moments: 30, code: 0 },
    endedBy: { how: 'SIGINT', after: /^Works with/m },
  },
  help: { args: ['--help'], weight: 1, moments: 2, code: 0, prints: /130, then 2, 1, 3/ },
}
