import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { cli } from '../../../bundles.js'
import { longTest, test } from '../../../effort.js'
import { pingPong } from '../../runtime/execution/protocols.js'

const root = fileURLToPath(new URL('../../../../..', import.meta.url))

longTest('action/check.sh marks the transition that breaks a property, and keeps the results', (context) => {
  const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
  context.after(() => rmSync(folder, { recursive: true }))
  const [clone, project] = ['clone', 'project'].map((name) => join(folder, name))
  for (const each of [join(clone, 'dist'), project]) mkdirSync(each, { recursive: true })
  // A clone in which the program is built already.
  cpSync(join(root, 'action'), join(clone, 'action'), { recursive: true })
  symlinkSync(cli, join(clone, 'dist/cli.js'))
  writeFileSync(join(project, 'ping.protocol.md'), `\`\`\`ts protocol\n${pingPong}\nawait check(pingPong)\n\`\`\`\n`)
  const check = (...args: string[]) =>
    spawnSync('sh', [join(clone, 'action/check.sh'), ...args], {
      ...{ cwd: project, encoding: 'utf8' },
      env: { ...process.env, GITHUB_ACTIONS: 'true', GITHUB_WORKSPACE: project, GITHUB_STEP_SUMMARY: '' },
    })
  const { status, stdout, stderr } = check('--types', 'ignore', '.')
  assert.equal(status, 1, stderr)
  // The transition to `done`, in the line of its state.
  assert.match(stdout, /^::warning file=ping\.protocol\.md,line=9,.*title=Here “never done” is violated::/m)
  assert.deepEqual(readdirSync(join(project, 'protocol-results')).sort(), [
    'index.html',
    'junit.xml',
    'results.json',
    'results.sarif',
  ])
  cpSync(join(project, 'protocol-results/results.json'), join(folder, 'shard.json'))
  const merged = check('--merge', join(folder, 'shard.json'))
  assert.equal(merged.status, 1, merged.stderr)
  assert.match(merged.stdout, /^::error file=ping\.protocol\.md/m)
})

test('the scripts that action.yml names exist', () => {
  const named = [...readFileSync(join(root, 'action.yml'), 'utf8').matchAll(/\$GITHUB_ACTION_PATH\/([^"]+)/g)]
  const present = readdirSync(join(root, 'action')).map((name) => `action/${name}`)
  assert.deepEqual(new Set(named.map(([, path]) => path)), new Set(present))
})

/** Runs the first step of action.yml in a folder with a copy of it. @returns its outputs, and the CLI's arguments */
function planIn(folder: string, inputs: Record<string, string>) {
  const output = join(folder, 'output')
  writeFileSync(output, '')
  const defaults = { NOTEBOOKS: '.', ARGUMENTS: '', RESULTS: 'protocol-results', MATRIX: 'null', GITHUB_JOB: 'job' }
  const env = { ...process.env, ...defaults, ...inputs, GITHUB_OUTPUT: output, RUNNER_TEMP: folder }
  const { status, stderr } = spawnSync(process.execPath, [join(folder, 'clone/action/action.mjs')], {
    env,
    encoding: 'utf8',
  })
  assert.equal(status, 0, stderr)
  const lines = readFileSync(output, 'utf8').matchAll(/^(.*?)=(.*)$/gm)
  const outputs: Record<string, string> = Object.fromEntries([...lines].map(([, name, value]) => [name, value]))
  return { outputs, args: readFileSync(outputs.arguments, 'utf8').split('\0').slice(0, -1) }
}

test('the action passes its inputs as words, and names the jobs of a matrix apart', (context) => {
  const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
  context.after(() => rmSync(folder, { recursive: true }))
  cpSync(join(root, 'action'), join(folder, 'clone/action'), { recursive: true })
  const { outputs, args } = planIn(folder, {
    ARGUMENTS: `--grep "two phase" --traces='my traces' $(id);`,
    NOTEBOOKS: "a/**/{x,y}*.md\n  'b c'\nbob's.protocol.md\n",
  })
  const notebooks = ['a/**/{x,y}*.md', 'b c', "bob's.protocol.md"]
  assert.deepEqual(args, ['--grep', 'two phase', '--traces=my traces', '$(id);', ...notebooks])
  assert.equal(outputs.name, 'protocol-results')
  const used = readFileSync(join(root, 'action.yml'), 'utf8').matchAll(/steps\.plan\.outputs\.([\w-]+)/g)
  assert.deepEqual(new Set([...used].map(([, name]) => name)), new Set(Object.keys(outputs)))

  mkdirSync(outputs.dist)
  const second = planIn(folder, { MATRIX: '{"os": "ubuntu-24.04", "shard": 2}' }).outputs
  assert.equal(second.name, 'protocol-results-ubuntu-24.04-2')
  assert.equal(second['build-key'], outputs['build-key'])

  writeFileSync(join(folder, 'clone/new.ts'), '')
  const third = planIn(folder, { MATRIX: '{"shard": "3/3"}' }).outputs
  assert.match(third.name, /^protocol-results-[0-9a-f]{12}$/)
  for (const key of ['build-key', 'results-key']) assert.notEqual(third[key], second[key])
  assert.equal(planIn(folder, { MATRIX: '{"shard": 1}', RESULTS: 'mine' }).outputs.name, 'mine')
})
