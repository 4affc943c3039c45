import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { pingPong } from '../execution/protocols.js'

const root = fileURLToPath(new URL('../../../..', import.meta.url))

test('ci/check.sh marks the transition that breaks a property, and keeps the results', (context) => {
  const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
  context.after(() => rmSync(folder, { recursive: true }))
  const [clone, project] = ['clone', 'project'].map((name) => join(folder, name))
  for (const each of [join(clone, 'dist'), project]) mkdirSync(each, { recursive: true })
  // A clone in which the program is built already.
  cpSync(join(root, 'ci'), join(clone, 'ci'), { recursive: true })
  symlinkSync(join(root, 'out/server/cli.js'), join(clone, 'dist/cli.js'))
  writeFileSync(join(project, 'ping.protocol.md'), `\`\`\`ts protocol\n${pingPong}\nawait check(pingPong)\n\`\`\`\n`)
  const { status, stdout, stderr } = spawnSync('sh', [join(clone, 'ci/check.sh'), '--types', 'ignore', '.'], {
    ...{ cwd: project, encoding: 'utf8' },
    env: { ...process.env, GITHUB_ACTIONS: 'true', GITHUB_WORKSPACE: project, GITHUB_STEP_SUMMARY: '' },
  })
  assert.equal(status, 1, stderr)
  // The transition to `done`, in the line of its state.
  assert.match(stdout, /^::warning file=ping\.protocol\.md,line=9,.*title=Here “never done” is violated::/m)
  assert.deepEqual(readdirSync(join(project, 'protocol-results')).sort(), ['index.html', 'junit.xml', 'results.sarif'])
})
