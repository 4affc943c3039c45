/**
 * The notebooks of the gallery have no problems in an editor. Other tests only run them, which does not test their
 * types.
 */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, before, test } from 'node:test'
import { parseNotebook } from '../../../notebooks/format/index.js'
import { TypeService } from '../../../server/runtime/language/types/typeServiceThread.js'
import { typeService } from '../../bundles.js'
import { fileOf, originals } from './notebooks.js'

let types: TypeService
const failures: string[] = []
before(() => {
  types = new TypeService({ ...typeService, failed: (message) => failures.push(message) })
})
after(async () => {
  await types.dispose()
  assert.deepEqual(failures, [])
})

for (const name of originals) {
  test(name, async () => {
    const path = fileOf(name)
    const cells = parseNotebook(readFileSync(path, 'utf8'))
      .cells.filter(({ kind }) => kind === 'code')
      .map(({ text }, index) => ({ id: `cell ${index + 1}`, text }))
    types.update({ uri: path, path, cells })
    const answers = await Promise.all(
      cells.map(async ({ id, text }) => {
        const problems = await types.diagnostics(path, id)
        assert.ok(problems, 'nothing has overtaken the question')
        return problems
          .filter(({ severity }) => severity !== 'suggestion')
          .map(({ start, end, message }) => `${id}, ${text.slice(start, end)}: ${message}`)
      }),
    )
    types.close(path)
    assert.deepEqual(answers.flat(), [])
  })
}
