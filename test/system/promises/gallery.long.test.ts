/** The protocols of released notebooks, and the functions that make them, can be imported from the same files. */

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { cellsOfFile } from '../../../server/runtime/execution/compile/importedNotebook.js'
import { fileOf, gallery } from '../../notebooks/gallery/notebooks.js'
import { Recording } from '../../server/runtime/execution/recording.js'

/** Each line has a notebook, then its names. */
const released = readFileSync(
  new URL('../../../../test/system/promises/fixtures/0.1.0-c3e5aa13/gallery.txt', import.meta.url),
  'utf8',
)
  .trim()
  .split(/\r?\n/)
  .map((line) => line.split(' '))

test('a kernel imports the protocols that have moved from their former notebooks', async (context) => {
  const cells = released.flatMap(([notebook, ...names]) =>
    cellsOfFile(fileOf(notebook))
      .flatMap(({ reexports }) => reexports)
      .filter(({ name }) => names.includes(name))
      .map(({ name }) => `import { ${name} as it } from './${notebook}.protocol.md'\ntypeof (it.with ?? it)`),
  )
  assert.ok(cells.length > 0)
  const importer = new Recording(context, { folder: gallery })
  importer.edit(Object.fromEntries(cells.entries()))
  await importer.run()
  assert.deepEqual(importer.errors, [])
  assert.deepEqual(
    importer.texts,
    cells.map(() => "'function'"),
  )
})
