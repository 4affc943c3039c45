/**
 * Installs npm's package without a network into an empty project, and uses it as users do, also with the files
 * of each release. dist/ has to be a production build.
 */
import assert from 'node:assert/strict'
import { spawn, spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import ts from 'typescript'
import { effort, longTest, scaledTest, test } from '../../../out/test/effort.js'
import { commit } from '../../../out/test/server/cluster/commit.js'
import { RedisServer } from '../../../out/test/server/cluster/redis.js'
import { repository } from '../../../scripts/locations.mjs'
import { cli, file, files, project, run } from './project.mjs'
import { testSecondStarts } from './secondStart.mjs'
import '../promises/handedOutLabs.mjs'
import '../promises/notebookCheckpoints.mjs'
import '../promises/storedFiles.mjs'

test('the package has no files that only the extension or a debugger needs', () => {
  const needless = /\.map$|^l10n|nls|templates|walkthrough|dist\/compiler|dist\/(extension|server)\.cjs$/
  assert.deepEqual(
    files.filter((each) => needless.test(each.path)),
    [],
  )
  const scripts = files.map((each) => each.path).filter((each) => /^dist\/[^/]+\.js$/.test(each))
  assert.deepEqual(
    scripts.sort(),
    ['api', 'cli', 'drivers', 'mcp', 'svg', 'whole-renderer'].map((name) => `dist/${name}.js`),
  )
})

scaledTest('npx runs the first notebook of the README', () => {
  const [, notebook] = /```ts protocol\n(.*?)```/s.exec(fs.readFileSync(path.join(repository, 'README.md'), 'utf8'))
  fs.writeFileSync(file('hello.protocol.md'), `\`\`\`ts protocol\n${notebook}\`\`\`\n`)
  const { code, out, errors } = run(
    'npx',
    '--offline',
    '--loglevel=error', // npm's warnings about the user's configuration are not ours
    'protocol-notebook',
    'run',
    '--types',
    effort('ignore', 'fail'),
    'hello.protocol.md',
  )
  assert.equal(errors, '')
  assert.match(out, /is violated · Who leads\?/)
  assert.equal(code, 1)
})

longTest('a notebook whose machines send messages goes on from its checkpoint, unless its steps have changed', () => {
  const cell = (most) => `import { assign, createMachine } from 'xstate'
    import { broadcast, check, protocol } from 'protocol-notebook'
    const most = ${most}
    const up = { guard: ({ context }) => context.n < most, actions: [assign({ n: ({ context }) => context.n + 1 }), broadcast({ type: 'rose' })] }
    const machine = createMachine({ context: ({ input }) => ({ ...input, n: 0 }), on: { up } })
    const inputs = { digit: [{ event: { type: 'up' }, max: 'unbounded' }] }
    await check(protocol({ name: 'Digits', nodes: { digit: { machine, count: 8 } }, inputs }), { checkpoint: 'digits.bin', seconds: 0.1 })`
  const [first, second, changed] = [9, 9, 0].map((most) => {
    fs.writeFileSync(file('digits.protocol.md'), `\`\`\`ts protocol\n${cell(most)}\n\`\`\`\n`)
    const { out } = run('node', cli, 'run', '--types', 'ignore', '--json', 'digits.protocol.md')
    return JSON.parse(out).notebooks[0]
  })
  assert.deepEqual(second.errors, [])
  assert.ok(second.checks[0].statistics.seconds > first.checks[0].statistics.seconds)
  assert.match(changed.errors[0].message, /is of another protocol/)
})

test('without the package of the queue, a worker says what to install', (context) => {
  process.env.PROTOCOL_NOTEBOOK_REDIS = file('no.sock')
  context.after(() => delete process.env.PROTOCOL_NOTEBOOK_REDIS)
  const { code, errors } = run('node', cli, 'worker')
  assert.match(errors, /install protocol-notebook-cluster/)
  assert.equal(code, 2)
})

test('modules that import it and modules that require it share one copy, also in threads', () => {
  fs.writeFileSync(
    file('lamp.cjs'),
    `const { protocol } = require('protocol-notebook')
    const { setup } = require('xstate')
    const machine = setup({}).createMachine({ initial: 'on', states: { on: { after: { 5: 'off' } }, off: {} } })
    exports.protocol = protocol({ name: 'lamp', nodes: { lamp: { machine } } })`,
  )
  fs.writeFileSync(
    file('program.mjs'),
    `import { check, seconds, simulate } from 'protocol-notebook'
    import { protocol } from './lamp.cjs'
    const checked = await check(protocol)
    const module = new URL('./lamp.cjs', import.meta.url)
    const simulated = await simulate(protocol, { duration: seconds(1), runs: 20, threads: 2, module })
    console.log(checked.statistics.distinct, simulated.count, simulated.statistics.threads)`,
  )
  const { out, errors } = run('node', 'program.mjs')
  assert.equal(out, '2 20 2\n', errors)
})

const program = `import { setup } from 'xstate'
import { type CheckReport, check, protocol } from 'protocol-notebook'
const machine = setup({}).createMachine({ initial: 'on', states: { on: { after: { 5: 'off' } }, off: {} } })
const lamp = protocol({
  name: 'lamp',
  nodes: { lamp: { machine } },
  properties: ({ always }) => ({ lit: always(({ lamp }) => lamp[0]!.matches('on')) }),
})
export const report: Promise<CheckReport<'lit'>> = check(lamp)
// @ts-expect-error: the machine has no such state
protocol({ name: 'lamp', nodes: { lamp: { machine } }, properties: ({ always }) => ({ lit: always(({ lamp }) => lamp[0]!.matches('lit')) }) })
`

longTest('TypeScript checks a program, and all declarations of the package', () => {
  fs.writeFileSync(file('program.mts'), program)
  // These come from Node's types or from those of browsers, whose own check takes longer than all the rest.
  fs.writeFileSync(file('globals.d.ts'), 'interface AbortSignal {}\ninterface URL {}\n')
  const { out } = run(
    'node',
    path.join(repository, 'node_modules/typescript/bin/tsc'),
    ...['--noEmit', '--strict', '--skipLibCheck', 'false', '--target', 'es2022', '--lib', 'es2022'],
    ...['--module', 'nodenext', 'globals.d.ts', 'program.mts'],
  )
  assert.equal(out, '')
})

test('every way to resolve modules finds the declarations', () => {
  const { Bundler, Node10, Node16 } = ts.ModuleResolutionKind
  const { CommonJS, ESNext } = ts.ModuleKind
  for (const [moduleResolution, from, found] of [
    [Bundler, ESNext, 'api.d.ts'],
    [Node10, ESNext, 'api.d.ts'],
    [Node16, ESNext, 'api.d.ts'],
    [Node16, CommonJS, 'api.d.cts'],
  ]) {
    const options = { moduleResolution, module: ts.ModuleKind.NodeNext }
    const { resolvedModule } = ts.resolveModuleName(
      'protocol-notebook',
      file('program.mts'),
      ...[options, ts.sys, undefined, undefined, from],
    )
    assert.equal(path.basename(resolvedModule?.resolvedFileName ?? 'nothing'), found)
  }
})

longTest('with the package of the queue, a worker takes part in a check, also in a second start', async (context) => {
  const { address } = await RedisServer.started(context)
  const linked = file('node_modules/protocol-notebook-cluster')
  fs.symlinkSync(path.join(repository, 'server/cluster'), linked, 'junction')
  // A second start runs from the code that the first has compiled into the cache.
  const variables = {
    PROTOCOL_NOTEBOOK_REDIS: address,
    PROTOCOL_NOTEBOOK_STORE: file('store'),
  }
  const options = { cwd: project, env: { ...process.env, ...variables }, encoding: 'utf8' }
  const worker = spawn(process.execPath, [cli, 'worker'], { ...options, stdio: 'ignore' })
  context.after(() => {
    worker.kill('SIGKILL')
    fs.rmSync(linked)
  })
  const cell = `${commit}\nawait check(twoPhaseCommit(4), { cluster: true })`
  fs.writeFileSync(file('shared.protocol.md'), `\`\`\`ts protocol\n${cell}\n\`\`\`\n`)
  for (const _ of ['first', 'second']) {
    const { stdout, stderr } = spawnSync(
      process.execPath,
      [cli, 'run', '--no-cache', '--types', 'report', 'shared.protocol.md'],
      options,
    )
    assert.match(stdout, /^✓ .* · 1,568 states/m)
    assert.doesNotMatch(stdout + stderr, /machines that are left|checks alone/)
  }
})

scaledTest('every command starts from the code cache', testSecondStarts)
