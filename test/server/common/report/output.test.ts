/** Kinds of outputs, which the manifest of the extension must list too. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { printedMime } from '../../../../server/common/editor/resultAge.js'
import { valueMime } from '../../../../server/common/report/display.js'
import { liveMime, outputKinds } from '../../../../server/common/report/output.js'

test('VS Code gives each kind of output to the renderer', () => {
  const { contributes } = JSON.parse(readFileSync('package.json', 'utf8'))
  const [{ mimeTypes }] = contributes.notebookRenderer
  const ours = [...Object.values(outputKinds).map(({ mime }) => mime), liveMime, printedMime, valueMime]
  assert.deepEqual([...mimeTypes].sort(), ours.sort())
})
