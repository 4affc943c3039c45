/** The gallery's files get copied into workspaces, which may have any XState. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestContext } from 'node:test'
import { findImport } from '../../../server/runtime/language/project/findImport.js'
import { importsFrom } from '../../../server/runtime/language/project/importGraph.js'
import { xstateAt } from '../../../server/runtime/language/project/xstateCopy.js'
import { cli } from '../../bundles.js'
import { longTest, test } from '../../effort.js'
import { gallery, mainLessons } from './notebooks.js'

const folders = ['gallery', 'labs', 'case-studies', 'papers']
const root = join(gallery, '../..')

/** @param version `oldest` for the real package. Any other one throws if it is loaded. */
function workspaceWith(context: TestContext, version: string): string {
  const workspace = mkdtempSync(join(tmpdir(), 'workspace-'))
  context.after(() => rmSync(workspace, { recursive: true }))
  for (const each of folders) cpSync(join(root, 'notebooks', each), join(workspace, each), { recursive: true })
  const xstate = join(workspace, 'node_modules/xstate')
  if (version === 'oldest') cpSync(join(root, 'node_modules/xstate-oldest'), xstate, { recursive: true })
  else {
    mkdirSync(xstate, { recursive: true })
    writeFileSync(join(xstate, 'package.json'), JSON.stringify({ name: 'xstate', version }))
    writeFileSync(join(xstate, 'index.js'), "throw new Error('The wrong XState was loaded')")
  }
  return workspace
}

function assertRuns(workspace: string, lessons: readonly string[], folder = 'gallery', types = 'fail'): void {
  const args = ['run', '--no-cache', '--types', types, ...lessons.map((name) => `${folder}/${name}.protocol.md`)]
  const { status, stdout, stderr } = spawnSync(process.execPath, [cli, ...args], { cwd: workspace, encoding: 'utf8' })
  assert.equal(status, 0, stdout + stderr)
}

test("no lesson, lab or case study imports a file that is refused for the workspace's XState", (context) => {
  const workspace = workspaceWith(context, '6.0.0-alpha.52')
  const files = folders.flatMap((each) => readdirSync(join(workspace, each)).map((name) => join(workspace, each, name)))
  const imports = files.filter((file) => /\.(ts|protocol\.md)$/.test(file)).flatMap((file) => importsFrom(file))
  const ofXState = imports.filter(([specifier]) => specifier.startsWith('xstate'))
  assert.ok(ofXState.length > 50)
  for (const [, found] of ofXState) assert.deepEqual(found, { kind: 'xstate', copy: undefined })
  writeFileSync(join(workspace, 'app.ts'), "import 'xstate'")
  assert.equal(findImport('xstate', join(workspace, 'app.ts')).kind, 'refused')
})

test('a lesson with a file of its own runs beside XState 4', (context) =>
  assertRuns(workspaceWith(context, '4.38.3'), mainLessons.slice(0, 1)))

test("the editor's copies get the bundled XState, although the workspace's is supported", (context) => {
  const workspace = workspaceWith(context, 'oldest')
  const copyFor = (folder: string) => xstateAt(join(workspace, folder, 'raft'))?.version
  assert.deepEqual([copyFor('gallery'), copyFor('protocol-gallery')], ['5.13.0', undefined])
})

longTest('the main lessons run beside XState 4', (context) => assertRuns(workspaceWith(context, '4.38.3'), mainLessons))

longTest("beside the oldest XState, Raft runs anywhere, and has its types in the editor's folder", (context) => {
  const workspace = workspaceWith(context, 'oldest')
  assertRuns(workspace, [...mainLessons, 'raft-service', 'half-connected'], 'gallery', 'ignore')
  renameSync(join(workspace, 'gallery'), join(workspace, 'protocol-gallery'))
  assertRuns(workspace, ['raft', 'token-refresh'], 'protocol-gallery')
})
