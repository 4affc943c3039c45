import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { pathToFileURL } from 'node:url'
import { transformSync } from 'esbuild'
import type { Protocol } from '../../../../../protocols/model/index.js'
import { withOnlyProperties } from '../../../../../server/engine/checker/attempts/attempt.js'
import { inTask, pure } from '../../../../../server/engine/confinement/index.js'
import { gallery } from '../../../../notebooks/gallery/notebooks.js'
import { assertTrueInRuns } from './factsInRuns.js'
import { searchedProofs } from './searchedProofs.js'

/** The gallery's module, with the library of the tests in place of the built package. */
async function importRaft(context: TestContext) {
  const source = transformSync(readFileSync(`${gallery}/raft.ts`, 'utf8'), { loader: 'ts' })
    .code.replace('"protocol-notebook"', JSON.stringify(import.meta.resolve('../../../../../protocols/model/index.js')))
    .replace('"xstate"', JSON.stringify(import.meta.resolve('xstate')))
  const folder = mkdtempSync(join(tmpdir(), 'raft-'))
  context.after(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, 'raft.mjs'), source)
  return (await import(pathToFileURL(join(folder, 'raft.mjs')).href)).raft
}

test('the facts of leader completeness say that a commit needs a majority, and name only fields that matter', async (context) => {
  const four: Protocol = (await importRaft(context)).with({
    nodes: { server: { count: 4 } },
    within: ({ server }) => server.every(({ context }) => context.term <= 2),
  })
  const { proved, search } = await inTask(() =>
    pure(() => searchedProofs(withOnlyProperties(four, ['leader completeness']), 1e8)),
  )
  const { reasons } = proved.get('leader completeness')!
  const text = reasons.map((reason) => reason.text).join('\n')
  assert.match(text, /commit 1.* only after receiving `appended.* at least 2 nodes \(with itself, a majority of 4\)/)
  assert.match(text, /`append\(term 1, …\)`/)
  assert.doesNotMatch(text, /after \d, afterTerm/)
  pure(() => assertTrueInRuns(search.model, reasons, 10))
})
