/** The API reference says what the source says. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { test } from 'node:test'
import { pathToFileURL } from 'node:url'
import * as api from '../../server/api.js'
import { manual, root, textOf } from './pages.js'

const script = 'scripts/api/reference.mjs'
const written = manual.filter((page) => page.startsWith('docs/api'))

test('the API reference is up to date', () => {
  // The script keeps 200 MB of syntax trees, which would slow each later test of this process that searches the heap.
  const url = JSON.stringify(pathToFileURL(join(root, script)))
  const print = `import(${url}).then(({ pages }) => console.log(JSON.stringify(pages)))`
  const pages = JSON.parse(execFileSync(process.execPath, ['--eval', print], { encoding: 'utf8' }))
  assert.deepEqual(written, Object.keys(pages).sort())
  for (const page of written) assert.ok(textOf(page) === pages[page], `${page} is stale. Run: node ${script}`)
})

test('every export has an entry', () => {
  const entries = written.map(textOf).join('')
  assert.deepEqual(
    Object.keys(api).filter((name) => !entries.includes(`\n### \`${name}\`\n`)),
    [],
  )
})
