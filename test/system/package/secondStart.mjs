/**
 * Starts each command of the installed package again over one cache. A second start runs from V8's code cache
 * (server/quickStart.ts), where a plain `import()` does not know its folder.
 */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { transformSync } from 'esbuild'
import { commandNames } from '../../../out/server/frontends/terminal/arguments/table.js'
import { effort, isLong } from '../../../out/test/effort.js'
import { cli, file, project } from './project.mjs'

const env = { ...process.env, PROTOCOL_NOTEBOOK_REDIS: '' }
const options = { cwd: project, env, encoding: 'utf8' }

const notebook = 'lamp.protocol.md'
const cell = `import { setup } from 'xstate'
import { check, protocol, scenario } from 'protocol-notebook'
import { name } from 'names'
const machine = setup({}).createMachine({ initial: 'on', states: { on: { after: { 5: 'off' } }, off: { type: 'final' } } })
const lamp = protocol({ name, nodes: { lamp: { machine } }, properties: ({ always }) => ({ up: always(({ lamp }) => lamp[0].up) }) })
const calm = scenario(lamp, { name: 'calm', duration: 100 })
await check(lamp)`
fs.writeFileSync(file(notebook), `\`\`\`ts protocol\n${cell}\n\`\`\`\n`)
for (const [name, count] of Object.entries({ task: 1, answer: 2 })) {
  const exercise = `const count = ${count} // ←\n;({ right: count === 2 })`
  fs.writeFileSync(file(`${name}.protocol.md`), `**1. Count.** Make it 2.\n\n\`\`\`ts protocol\n${exercise}\n\`\`\`\n`)
}
fs.writeFileSync(file('run.jsonl'), '{"seen":"lamp1"}\n')
fs.writeFileSync(
  file('history.edn'),
  '{:process 0, :type :invoke, :f :read}\n{:process 0, :type :ok, :f :read, :value nil}\n',
)
fs.mkdirSync(file('node_modules/names'), { recursive: true })
fs.writeFileSync(file('node_modules/names/index.js'), "exports.name = 'Lamp'")
fs.writeFileSync(file('node_modules/names/index.d.ts'), 'export const name: string')

const line = (message) => `${JSON.stringify(message)}\n`
const init = { type: 'init', node_id: 'lamp1', node_ids: ['lamp1'] }
const starts = {
  run: {
    args: ['--no-cache', '--types', effort('ignore', 'fail'), '--reporter', 'json=run.json', notebook],
    prints: /Lamp/,
  },
  doubt: { args: ['--threads', '1', notebook], prints: /The check kills/ },
  simulate: { args: ['--runs', '1', notebook], prints: /Lamp/ },
  validate: { args: [notebook, 'run.jsonl'], prints: /holds/ },
  history: { args: ['history.edn', '--model', 'register'], prints: /holds/ },
  lint: { args: [notebook] },
  types: { args: [notebook] },
  merge: { args: ['run.json'], prints: /Lamp/ },
  mcp: { input: line({ jsonrpc: '2.0', id: 1, method: 'ping' }), prints: /"result"/ },
  node: { args: [notebook], input: line({ src: 'c1', dest: 'lamp1', body: init }), prints: /init_ok/ },
  cluster: { args: [notebook], prints: /lamp1/ },
  init: { args: ['none.ts'], code: 2, prints: /There is no file/ },
  tla: { args: [notebook], prints: /Lamp\.tla/ },
  grade: { args: ['task.protocol.md', 'answer.protocol.md'], prints: /answer: 1 of 1/ },
  handout: { args: ['task.protocol.md', 'handout'], prints: /Wrote task/ },
  // installed.slow.test.mjs starts a worker that has a queue.
  worker: { code: 2, prints: /PROTOCOL_NOTEBOOK_REDIS/ },
}

export async function testSecondStarts(context) {
  // `run` has a bundle of its own.
  for (const args of [['--help'], ['run', '--help']]) spawnSync(process.execPath, [cli, ...args], options)
  const stored = fs.readdirSync(file('cache/protocol-notebook/code')).map((name) => name.split('.')[0])
  assert.ok(stored.includes('cli') && stored.includes('run-cli'))
  // `types` takes as long as all other commands together.
  for (const name of commandNames.filter((each) => isLong || each !== 'types')) {
    await context.test(name, () => {
      const { args = [], input = '', code = 0, prints = /^/ } = starts[name]
      // Earlier commands have filled the cache, so even one start is a second start.
      for (const start of effort(['second'], ['second', 'third'])) {
        // `handout` overwrites nothing.
        fs.rmSync(file('handout'), { recursive: true, force: true })
        const { status, stdout, stderr } = spawnSync(process.execPath, [cli, name, ...args], { ...options, input })
        assert.equal(status, code, `${start} start: ${stdout}${stderr}`)
        assert.match(stdout + stderr, prints)
      }
    })
  }

  await context.test('no bundle that starts from the cache has an import() of its own: use importerIn', () => {
    const folder = path.join(path.dirname(cli), 'code')
    const count = (code) => code.split(/\bimport\(/).length
    for (const name of fs.readdirSync(folder).filter((each) => each.endsWith('.cjs'))) {
      const source = fs.readFileSync(path.join(folder, name), 'utf8')
      // TypeScript's bundle costs the most, and only changes with its version.
      if (count(source) === 1 || (name === 'typescript.cjs' && !isLong)) continue
      // Strings may contain the word, too. These two outputs differ only in real calls.
      const [kept, replaced] = [true, false].map(
        (isSupported) => transformSync(source, { supported: { 'dynamic-import': isSupported } }).code,
      )
      assert.equal(count(kept), count(replaced), name)
    }
  })
}
