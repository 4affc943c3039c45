/** Links between the documents have a target, in the repository and in both packages that users install. */

import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { dirname, join, posix } from 'node:path'
import { longTest, test } from '../effort.js'
import { toolFile } from '../tools.js'
import { anchorsOf, codeSpansOf, documents, linksOf, manual, root } from './pages.js'

/** File and anchor that a link of a page leads to; `undefined` if the link leaves the project. */
function targetOf(page: string, link: string): { file: string; anchor: string } | undefined {
  if (/^[a-z]+:/i.test(link)) return undefined
  const [path = '', anchor = ''] = decodeURI(link).split('#')
  const folder = path.startsWith('/') ? '.' : posix.dirname(page)
  return { file: path ? posix.join(folder, path) : page, anchor }
}

const anchors = new Map(documents.map((page) => [page, anchorsOf(page)]))

for (const page of documents) {
  test(`${page}: every link leads to a file or a heading`, () => {
    const dead = [...new Set(linksOf(page))].filter((link) => {
      const target = targetOf(page, link)
      if (!target) return false
      const { file, anchor } = target
      return !existsSync(join(root, file)) || (anchor && !(anchors.get(file) ?? anchorsOf(file)).has(anchor))
    })
    assert.deepEqual(dead, [])
  })
}

/** The files and folders of the sources, each as a path from the root that starts with a slash. */
function pathsBelow(folder: string): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`
    const isGenerated = /^\/(\.|(out|dist|artifacts)$)|node_modules/.test(path)
    return [path, ...(entry.isDirectory() && !isGenerated ? pathsBelow(path) : [])]
  })
}

test('the source files and folders that the documents name in backticks exist', () => {
  const paths = pathsBelow('')
  const fromRoot = /^(ci|docs|extension|notebooks|protocols|scripts|server|test)\/[\w./-]*\w$/
  const sourceFile = /^\w[\w./-]*\.(tsx?|[mc]js)$/
  const missing = documents.flatMap((page) =>
    codeSpansOf(page)
      // In the pages for users, a short name is a file of the reader.
      .filter((name) => fromRoot.test(name) || (/ARCHITECTURE|internals/.test(page) && sourceFile.test(name)))
      .filter((name) => !/NAME|PNnnn/.test(name) && !paths.some((path) => path.endsWith(`/${name}`)))
      .map((name) => `${page}: ${name}`),
  )
  assert.deepEqual(missing, [])
})

longTest(
  'the packages hold all files that the README and the manual link to, and the extension its Korean texts',
  async (context) => {
    const linked = manual.flatMap((page) => linksOf(page).flatMap((link) => targetOf(page, link)?.file ?? []))
    const texts = ['package.nls.json', 'package.nls.ko.json', 'l10n/bundle.l10n.ko.json']
    const needed = [...new Set([...manual, ...linked])].sort()
    // Empty files are enough, because only names decide what a package holds.
    const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
    context.after(() => rmSync(folder, { recursive: true }))
    for (const file of [...needed, ...texts]) {
      mkdirSync(dirname(join(folder, file)), { recursive: true })
      writeFileSync(join(folder, file), '')
    }
    for (const file of ['package.json', '.npmignore', '.vscodeignore', ...texts])
      copyFileSync(join(root, file), join(folder, file))
    const missing = (wanted: readonly string[], files: readonly string[]) =>
      wanted.filter((file) => !files.includes(file))
    const vsce = createRequire(import.meta.url)(toolFile('packaging', '@vscode/vsce'))
    const inExtension = await vsce.listFiles({ cwd: folder, packageManager: vsce.PackageManager.None })
    const slashed = inExtension.map((file) => file.replaceAll('\\', '/'))
    assert.deepEqual(missing([...needed, ...texts], slashed), [])
    const pack = ['pack', '--dry-run', '--json', '--ignore-scripts']
    const packed = execFileSync('npm', pack, { cwd: folder, encoding: 'utf8', shell: process.platform === 'win32' })
    const [{ files }]: { files: { path: string }[] }[] = JSON.parse(packed)
    const inPackage = files.map(({ path }) => path)
    assert.deepEqual(missing(needed, inPackage), [])
  },
)
