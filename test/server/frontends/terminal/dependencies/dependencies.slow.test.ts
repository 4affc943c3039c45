/** Each way of depending on a file, and each edit of it, without running a notebook. */
import assert from 'node:assert/strict'
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import type { TestContext } from 'node:test'
import { chosenNotebooks } from '../../../../../server/frontends/terminal/chosenNotebooks.js'
import { WatchedFiles } from '../../../../../server/frontends/terminal/dependencies/watchedFiles.js'
import { longTest, test } from '../../../../effort.js'
import { runWith } from '../program.js'
import { addWay, notebook, Project, ways } from './project.js'

function projectOf(context: TestContext): Project {
  const project = new Project()
  context.after(() => project.remove())
  return project
}

const chosen = (folder = 'specs') => chosenNotebooks({ files: [folder], changedSince: 'main' })

test('an edit concerns its own notebook, and no other whose files Git knows', (context) => {
  const project = projectOf(context)
  const places = Object.keys(ways).map((name) => addWay(project, name))
  project.write('notes.txt', '')
  project.commit()
  project.write('notes.txt', 'changed')
  const filesOf = (some: typeof places) => some.map((at) => at.path('a.protocol.md')).sort()
  const unknown = places.filter(({ name }) => !ways[name].isKnown)
  assert.deepEqual(chosen(), filesOf(unknown))
  project.link('../link', 'repository')
  assert.equal(chosen(join(project.top, 'link/specs')).length, unknown.length)

  const watched = new WatchedFiles([], assert.fail)
  const noticed = () => [...new Set([...watched.withNewCode(filesOf(places)), ...watched.withNewData([])])].sort()
  watched.renew(filesOf(places))
  assert.deepEqual(noticed(), [])
  // A changed package.json would concern all notebooks.
  const edited = places.filter(({ name }) => name !== 'subpath')
  for (const at of edited) ways[at.name].edits[0](at, 2)
  assert.deepEqual(chosen(), filesOf(edited))
  assert.deepEqual(noticed(), filesOf(edited))
})

longTest('files that Git does not look at, and submodules that it cannot compare, count as changed', (context) => {
  const project = projectOf(context)
  const [plain, submodule] = ['plain', 'submodule'].map((name) => addWay(project, name))
  submodule.write('sub/other.txt', '')
  project.commit()
  project.git('checkout', '-b', 'topic')
  submodule.write('sub/other.txt', 'changed')
  project.commit()
  assert.deepEqual(chosen(), [])
  project.git('update-index', '--assume-unchanged', plain.path('value.ts'))
  plain.value('value.ts', 2)
  // Another repository in its place lacks the commit, as a shallow clone does.
  submodule.remove('sub/.git')
  project.repository(submodule.path('sub'))
  assert.equal(chosen().length, 2)
})

test('installed packages count as unchanged while the manifests are', (context) => {
  const project = projectOf(context)
  addWay(project, 'workspace')
  project.write('node_modules/xstate/package.json', '{ "version": "5.20.0" }')
  project.write('package-lock.json', '{}')
  project.commit()
  assert.deepEqual(chosen(), [])
  project.write('package-lock.json', '{ "changed": true }')
  assert.equal(chosen().length, 1)
})

test('data that changes during a run counts, until it turns out to be the output of the runs', (context) => {
  const project = projectOf(context)
  const all = ['a.protocol.md']
  project.write(all[0], notebook("import * as fs from 'node:fs'\nfs.appendFileSync('count.txt', 'x')"))
  for (const file of ['count.txt', 'data.txt']) project.write(file, '')
  const outputs: string[] = []
  const watched = new WatchedFiles([join(process.cwd(), 'reports')], (path) => outputs.push(path))
  watched.renew(all)
  let text = ''
  const afterWriting = (ran: string[], ...files: string[]) => {
    text += 'x'
    for (const file of files) project.write(file, text)
    return watched.withNewData(ran)
  }
  assert.deepEqual(afterWriting(all, 'count.txt', 'new.txt', 'reports/run.json'), [])
  assert.deepEqual(afterWriting(all, 'data.txt'), all)
  assert.deepEqual(afterWriting(all, 'data.txt'), [])
  assert.deepEqual(outputs, [join(process.cwd(), 'data.txt')])
  assert.deepEqual(afterWriting([], 'data.txt'), all)
})

test('two notebooks that write files do not start each other forever', (context) => {
  const project = projectOf(context)
  const all = ['a.protocol.md', 'b.protocol.md']
  for (const file of all) project.write(file, notebook("import * as fs from 'node:fs'\nfs.appendFileSync(log, 'x')"))
  for (const file of all) project.write(`${file}.log`, '')
  const watched = new WatchedFiles([], () => {})
  watched.renew(all)
  let due = [all[0]]
  for (let round = 1; round < 5; round++) {
    for (const file of due) project.write(`${file}.log`, 'x'.repeat(round))
    due = watched.withNewData(due)
  }
  assert.deepEqual(due, [])
})

test('--watch runs again after a change during a run, when a folder comes back, and for a new folder', async (context) => {
  const project = projectOf(context)
  const printing = (code: string) =>
    notebook(`import { value } from '../lib/value.js'\nconsole.log('saw', value)`, code)
  project.write('specs/a.protocol.md', printing('if (value === 1) await new Promise(() => setInterval(() => {}, 100))'))
  project.write('lib/value.ts', 'export const value = 1')
  const steps: [awaited: RegExp, next: () => void][] = [
    [/saw 1/, () => project.replace('lib/value.ts', 'export const value = 2')],
    [/saw 2.*Waiting/s, () => rmSync('lib', { recursive: true })],
    [/no file.*Waiting/s, () => project.write('lib/value.ts', 'export const value = 3')],
    [/saw 3.*Waiting/s, () => project.write('specs/new/deep/b.protocol.md', notebook("console.log('new')"))],
    [/^(?!.*saw).*b\.protocol\.md.*Waiting/s, () => stop.abort()],
  ]
  const stop = new AbortController()
  let printed = ''
  const out = {
    write(text: string) {
      printed += text
      if (!steps[0]?.[0].test(printed)) return
      printed = ''
      steps.shift()?.[1]()
    },
  }
  const signal = AbortSignal.any([stop.signal, AbortSignal.timeout(300_000)])
  const { code } = await runWith({ out, errors: out, signal }, 'run', '--watch', '--types', 'ignore', 'specs')
  assert.deepEqual([code, steps], [130, []], printed)
})
