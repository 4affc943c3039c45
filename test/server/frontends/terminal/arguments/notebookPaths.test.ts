import assert from 'node:assert/strict'
import { chmodSync, mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, relative } from 'node:path'
import { after, test } from 'node:test'
import { readNotebook } from '../../../../../server/frontends/terminal/notebookFile.js'
import { notebookPaths } from '../../../../../server/frontends/terminal/notebookPaths.js'

const root = realpathSync(mkdtempSync(join(tmpdir(), 'protocol-notebook-')))
after(() => rmSync(root, { recursive: true }))

const ending = '.protocol.md'

/** Makes a folder with notebooks and links to folders, and returns a function that finds notebooks in it. */
function tree(notebooks: readonly string[], links: { readonly [path: string]: string } = {}) {
  const folder = mkdtempSync(join(root, 'a (b) '))
  for (const name of notebooks) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name + ending), '')
  }
  for (const [path, target] of Object.entries(links)) symlinkSync(join(folder, target), join(folder, path), 'junction')
  return (path: string) =>
    notebookPaths([`${folder}/${path}`]).map((file) => relative(folder, file).replaceAll('\\', '/').replace(ending, ''))
}

test('brackets, parentheses and spaces are parts of names, and a set of letters only if there is no such name', () => {
  const found = tree(['[id]/a', 'i/b', '(c)/c', '+(d)/d', 'e f/g', 'r1', 'r2', 'r3'])
  assert.deepEqual(['[id]', '[id]/*', '(c)/*', '+(d)/*', 'e f/*'].flatMap(found), [
    '[id]/a',
    '[id]/a',
    '(c)/c',
    '+(d)/d',
    'e f/g',
  ])
  assert.deepEqual(found('r[12].*'), ['r1', 'r2'])
})

test('hidden folders and packages are left out unless they are named', () => {
  const found = tree(['a', '.b', '.hidden/c', 'node_modules/kit/d', 'node_modules/kit/node_modules/e'])
  for (const path of ['.', '**', '**/*.md']) assert.deepEqual(found(path), ['a'], path)
  assert.deepEqual(found('.hidden/*'), ['.hidden/c'])
  for (const path of ['node_modules', 'node_modules/**/*.md']) assert.deepEqual(found(path), ['node_modules/kit/d'])
})

test('links are followed, and cycles give each notebook once', () => {
  const links = { 'in/self': 'in', 'in/out': 'out', 'out/back': 'in', 'out/more': 'out2', 'in/alias': 'in/deep/er' }
  const found = tree(['in/a', 'in/deep/er/b', 'out/c', 'out2/d'], { ...links, 'in/gone': 'none' })
  assert.deepEqual(found('in'), ['in/a', 'in/alias/b', 'in/out/c', 'in/out/more/d'])
  assert.deepEqual(found('in/**/er/*'), ['in/deep/er/b'])
})

test('the order depends neither on the language nor on the separator of folders', () => {
  const sorted = ['Y', 'a-b/x', 'a/x', 'aB/x', 'z', '한']
  const found = tree([...sorted].reverse())
  assert.deepEqual(found('.'), sorted)
  assert.deepEqual(found('a\\*.md'), ['a/x'])
})

test('a notebook behind a broken link is not left out', () => {
  assert.deepEqual(tree(['a'], { [`b${ending}`]: 'none' })('.'), ['a', 'b'])
})

// Windows has no such modes.
if (process.platform !== 'win32')
  test('a folder that cannot be read is named', (context) => {
    const [folder, locked, user] = [join(root, 'open'), join(root, 'open/locked'), process.geteuid!()]
    mkdirSync(folder)
    mkdirSync(locked, 0)
    chmodSync(root, 0o755)
    // Modes do not bind the superuser.
    process.seteuid!(user || 65_534)
    context.after(() => {
      process.seteuid!(user)
      chmodSync(locked, 0o700)
    })
    for (const path of ['', 'locked', '**/*.md', '*/a.md'])
      assert.deepEqual(notebookPaths([join(folder, path)]), [locked], path)
    assert.match(String(readNotebook(locked)), /^This folder cannot be read/)
  })
