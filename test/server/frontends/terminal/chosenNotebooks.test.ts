import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, relative } from 'node:path'
import { after, test } from 'node:test'
import { chosenNotebooks } from '../../../../server/frontends/terminal/chosenNotebooks.js'
import { notebookPaths } from '../../../../server/frontends/terminal/notebookPaths.js'

const before = process.cwd()
const folder = realpathSync(mkdtempSync(join(tmpdir(), 'protocol-notebook-')))
mkdirSync(join(folder, 'repository'))
process.chdir(join(folder, 'repository'))
after(() => {
  process.chdir(before)
  rmSync(folder, { recursive: true })
})

const git = (...args: string[]) =>
  execFileSync(
    'git',
    ['-c', 'user.name=test', '-c', 'user.email=test@localhost', '-c', 'commit.gpgsign=false', ...args],
    { stdio: 'ignore' },
  )
const write = (file: string, text: string) => {
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, text)
}
const notebook = (code: string) => `\`\`\`ts protocol\n${code}\n\`\`\`\n`

write('alone.protocol.md', notebook('const x = 1'))
write('imports.protocol.md', notebook("import { limit } from './kit/limits.js'"))
write('indirect.protocol.md', notebook("import { limit } from './imports.protocol.md'"))
write('reads.protocol.md', notebook("import { openLog } from 'protocol-notebook'\nawait openLog('logs/monday.jsonl')"))
write('workspace.protocol.md', notebook("import { raft } from '@acme/protocols'"))
write('kit/limits.ts', 'export const limit = 1')
write('logs/monday.jsonl', '')
write('package.json', '{}')

/** Notebooks that are chosen after a change of a file, which is taken back. */
function afterChange(file: string, isCommitted = false) {
  write(file, `${notebook('const x = 2')}changed`)
  if (isCommitted) git('commit', '--all', '--message=Change')
  const found = chosenNotebooks({ files: ['.'], changedSince: 'main' })
  git('reset', '--hard')
  return found
}

test('changes concern the notebooks that refer to them, and those that may', () => {
  git('init', '--initial-branch=main')
  git('add', '.')
  git('commit', '--message=First')
  const always = 'workspace.protocol.md'
  assert.deepEqual(chosenNotebooks({ files: ['.'], changedSince: 'main' }), [always])
  assert.deepEqual(afterChange('alone.protocol.md'), ['alone.protocol.md', always])
  assert.deepEqual(afterChange('kit/limits.ts'), ['imports.protocol.md', 'indirect.protocol.md', always])
  assert.deepEqual(afterChange('logs/monday.jsonl'), ['reads.protocol.md', always])
  assert.equal(afterChange('package.json').length, 5)
  git('checkout', '-b', 'topic')
  assert.deepEqual(afterChange('alone.protocol.md', true), ['alone.protocol.md', always])
  assert.match(String(chosenNotebooks({ files: ['.'], changedSince: 'mian' })), /no common commit with "mian"/)
  assert.match(String(chosenNotebooks({ files: ['.'], changedSince: '--help' })), /no common commit/)
})

test('shards have each notebook once', () => {
  const files = ['a.md', 'b.md', 'c.md', 'd.md', 'e.md']
  const shards = [1, 2, 3].map((number) => chosenNotebooks({ files, shard: { number, count: 3 } }))
  assert.deepEqual(shards.flat().sort(), files)
  assert.ok(shards.every(({ length }) => length === 1 || length === 2))
})

const tree = join(folder, 'tree')
for (const file of [
  'raft.protocol.md',
  'notes.md',
  'deep/er/raft-2.protocol.md',
  'deep/paxos.protocol.md',
  'deep/node_modules/kit/its.protocol.md',
  'odd/{a,b}.protocol.md',
  'odd/a.protocol.md',
]) {
  write(join(tree, file), '')
}

const pathsIn = (...paths: string[]) =>
  notebookPaths(paths.map((path) => join(tree, path))).map((file) => relative(tree, file).replaceAll('\\', '/'))

test('a folder stands for its notebooks, a pattern for the files that match', () => {
  assert.deepEqual(pathsIn('deep'), ['deep/er/raft-2.protocol.md', 'deep/paxos.protocol.md'])
  assert.deepEqual(pathsIn('**/raft*.protocol.md'), ['deep/er/raft-2.protocol.md', 'raft.protocol.md'])
  assert.deepEqual(pathsIn('*.md'), ['notes.md', 'raft.protocol.md'])
  assert.deepEqual(pathsIn('{raft,deep/{paxos,none}}.protocol.md'), ['raft.protocol.md', 'deep/paxos.protocol.md'])
})

test('a notebook is found once, and a file with the name of a pattern is a file', () => {
  assert.deepEqual(pathsIn('deep/paxos.protocol.md', 'deep', '**/paxos*'), [
    'deep/paxos.protocol.md',
    'deep/er/raft-2.protocol.md',
  ])
  assert.deepEqual(pathsIn('odd/{a,b}.protocol.md'), ['odd/{a,b}.protocol.md'])
})

test('relative patterns give relative paths', () => {
  const pattern = `${relative('', tree)}/ra*.md`
  assert.deepEqual(notebookPaths([pattern]), [join(relative('', tree), 'raft.protocol.md')])
})
