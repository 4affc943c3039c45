import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import { fileURLToPath } from 'node:url'
import type { RunDocument } from '../../../../../server/frontends/terminal/result.js'
import { run } from '../program.js'
import { notebook } from './project.js'

const fixtures = fileURLToPath(new URL('../../../../../../test/system/promises/fixtures', import.meta.url))
const start = process.cwd()
const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
const read = (file: string) => readFileSync(file, 'utf8')
const documentIn = (file: string): RunDocument => JSON.parse(read(file))

before(async () => {
  process.chdir(folder)
  for (const name of ['a.md', 'b.md']) writeFileSync(name, notebook('1'))
  // Only the first shard has a notebook, so that few kernels start.
  for (const [name, ...args] of [
    ['1', 'a.md', '--shard=1/3'],
    ['2', 'a.md', '--shard=2/3'],
    ['3', join(folder, 'a.md'), '--shard=3/3'],
    ['count', 'a.md', '--shard=3/4'],
    ['notebooks', 'a.md', 'b.md', '--shard=3/3'],
    ['grep', 'a.md', '--shard=3/3', '--grep=raft'],
    ['unmatched', 'a.md', '--shard=1/1', '--grep=raft'],
    ['whole', 'b.md', '--shard=1/1'],
  ])
    assert.equal((await run('run', '--types=ignore', `--reporter=json=${name}`, ...args)).code, 0)
  writeFileSync('empty', '')
  writeFileSync('cut', read('1').slice(0, 60))
  writeFileSync('codeless', JSON.stringify({ version: 1, notebooks: [] }))
  writeFileSync('failed', JSON.stringify({ version: 1, notebooks: [], exitCode: 2 }))
})
after(() => {
  process.chdir(start)
  rmSync(folder, { recursive: true })
})

test('merge refuses all but whole runs with one sentence, which its reports have, too', async () => {
  const reporters = ['json', 'junit', 'markdown'].map((name) => `--reporter=${name}=${name}`)
  for (const [files, sentence] of [
    ['1 3', 'Shard 2/3 is missing'],
    ['2', 'Shards 1/3 and 3/3 are missing'],
    ['1 2 3 2', '2 and 2 both have shard 2/3'],
    ['1 2 count', 'one run had 3 shards, the other 4'],
    ['1 2 3 count', 'one run had 3 shards, the other 4'],
    ['1 2 notebooks', 'their runs had other notebooks'],
    ['1 2 grep', 'their runs had other notebooks'],
    ['unmatched', 'No notebook runs a protocol whose name contains'],
    ['1 2 empty', 'it is empty'],
    ['cut 2 3', 'its JSON is cut off'],
    ['1 2 none', 'there is no such file'],
    ['codeless', 'is not the result'],
    ['failed', 'failed with exit code 2'],
  ]) {
    const { code, errors } = await run('merge', ...files.split(' '), ...reporters)
    assert.equal(code, 2, files)
    assert.match(errors, /^protocol-notebook: [^\n]*\.\n$/)
    for (const text of [errors, ...['json', 'junit', 'markdown'].map(read)]) assert.ok(text.includes(sentence), text)
    assert.doesNotMatch(read('markdown'), /as expected/)
  }
})

test('merged documents can be merged again, also with the shards that they lacked', async () => {
  assert.equal((await run('merge', '3', '1', '--reporter=json=part')).code, 2)
  assert.equal((await run('merge', 'part', '1', '2')).code, 2)
  assert.equal((await run('merge', 'part', '2', '--reporter=json=all')).code, 0)
  assert.deepEqual(Object.keys(documentIn('all')), ['version', 'notebooks', 'exitCode'])
  assert.equal((await run('merge', 'all', 'whole')).code, 0)
  assert.equal((await run('merge', '1', '2', '3', 'whole')).code, 0)

  const first = documentIn('1')
  const notebooks = first.notebooks.map((each) => ({ ...each, ok: false }))
  writeFileSync('violated', JSON.stringify({ ...first, notebooks, exitCode: 1 }))
  await run('merge', 'violated', '2', '--reporter=json=part')
  assert.equal((await run('merge', 'part', '3')).code, 1)
})

test('the documents of the releases, which name no shard, are merged', async () => {
  const files = ['0.1.0', '0.1.0-c3e5aa13'].map((release) => join(fixtures, release, 'run.json'))
  const { code, errors } = await run('merge', ...files, '--reporter=json=old', '--reporter=junit=junit')
  assert.deepEqual([code, errors], [documentIn(files[1]).exitCode, ''])
  assert.equal(documentIn('old').notebooks.length, 2)
})

test('a shard from before an edit belongs to another run', async () => {
  writeFileSync('a.md', notebook('2'))
  await run('run', 'a.md', '--shard=3/3', '--reporter=json=edited')
  assert.match((await run('merge', '1', '2', 'edited')).errors, /do not belong together/)
})

test('so does a shard from before an edit of an imported file', async () => {
  writeFileSync('c.md', notebook("import './limit.js'"))
  for (const shard of [2, 3]) {
    writeFileSync('limit.ts', `export const limit = ${shard}`)
    await run('run', 'c.md', `--shard=${shard}/3`, `--reporter=json=limit${shard}`)
  }
  assert.match((await run('merge', 'limit2', 'limit3')).errors, /do not belong together/)
})
