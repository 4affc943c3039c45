import assert from 'node:assert/strict'
import { test } from 'node:test'
import { pathToFileURL } from 'node:url'
import * as fc from 'fast-check'
import { documentName, fileAddress, filePath } from '../../../../server/common/editor/fileAddress.js'
import { fileKey } from '../../../../server/runtime/language/fileKey.js'

/** Paths, with the addresses that VS Code's `Uri.file(path).toString()` returns. */
const files = {
  '/project/lamp.ts': 'file:///project/lamp.ts',
  '/project/@acme/C++ (copy 2)/R&D [x].ts': 'file:///project/%40acme/C%2B%2B%20%28copy%202%29/R%26D%20%5Bx%5D.ts',
  "/project/~a!b$c=d;e'f,g*h/100%.ts": 'file:///project/~a%21b%24c%3Dd%3Be%27f%2Cg%2Ah/100%25.ts',
  '/작업/lamp?#.ts': 'file:///%EC%9E%91%EC%97%85/lamp%3F%23.ts',
  // On Windows, no name has a backslash.
  ...(process.platform !== 'win32' && { '/project/a\\b.ts': 'file:///project/a%5Cb.ts' }),
  'c:\\project\\@acme\\lamp.ts': 'file:///c%3A/project/%40acme/lamp.ts',
  '\\\\server\\share\\lamp.ts': 'file://server/share/lamp.ts',
  '\\\\wsl$\\Ubuntu\\lamp.ts': 'file://wsl%24/Ubuntu/lamp.ts',
}

test('a file has one address, on every system', () => {
  for (const [path, address] of Object.entries(files)) {
    assert.equal(fileAddress(path), address)
    assert.equal(filePath(address), path)
  }
})

test('every other spelling of a path or an address means the same file', async () => {
  const spellings = [
    [
      'c:\\project\\lamp.ts',
      'C:\\project\\lamp.ts',
      'C:/project/lamp.ts',
      '/c:/project/lamp.ts',
      'file:///c:/project/lamp.ts',
    ],
    ['c:\\project\\lamp.ts', 'file:///C%3A/project/lamp.ts', 'file:///c%3a/project/lamp.ts'],
    ['/project/@acme/lamp.ts', 'file:///project/@acme/lamp.ts', 'file://localhost/project/%40acme/lamp.ts'],
    ['\\\\server\\share\\a.ts', '//Server/share/a.ts', 'file://SERVER/share/a.ts', 'file:////server/share/a.ts'],
  ]
  for (const [path, ...others] of spellings)
    for (const other of others) assert.equal(fileKey(other), fileKey(path), other)
  const counts = { compared: 0, skipped: 0 }
  await fc.assert(
    fc.property(fc.array(fc.string({ unit: 'grapheme', minLength: 1 }), { minLength: 1 }), (names) => {
      const path = `/${names.map((name) => name.replace(/[\0/]/g, '_')).join('/')}`
      const isPlain = !/^\/[a-z]:|\/\.{1,2}(\/|$)|\\/i.test(path)
      counts[isPlain ? 'compared' : 'skipped']++
      fc.pre(isPlain)
      assert.equal(filePath(fileAddress(path)), path)
      assert.equal(fileKey(pathToFileURL(path, { windows: false }).href), fileKey(path))
    }),
    { seed: 1 },
  )
  assert.deepEqual(counts, { compared: 100, skipped: 0 })
})

test('addresses that are no files have no path', () => {
  for (const uri of [
    'untitled:Untitled-1.protocol.md',
    'vscode-notebook-cell:/project/a.md#W0',
    'https://example.org/a',
  ]) {
    assert.equal(filePath(uri), undefined)
  }
})

test('a document is called by the name of its file', () => {
  for (const [address, name] of [
    ['file:///c%3A/project/%40acme/the%20lamp%23.ts', 'the lamp#.ts'],
    ['vscode-notebook-cell:/project/100%25.protocol.md#W2sZmlsZQ%3D%3D', '100%.protocol.md'],
    ['untitled:Untitled-1.protocol.md', 'Untitled-1.protocol.md'],
  ])
    assert.equal(documentName(address), name)
})
