import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import type { CellSource } from '../../../../../server/runtime/language/cells.js'
import {
  indexMachines,
  type MachineIndex,
  ParsedTexts,
} from '../../../../../server/runtime/language/machines/machineIndex.js'
import { scaledTest, trials } from '../../../../effort.js'
import { cellsOf, gallery } from './gallery.js'
import { placesIn } from './indexTexts.js'

/** A notebook of the gallery with text that is deleted, doubled or inserted at random places. */
const broken = fc
  .record({
    notebook: fc.constantFrom(...gallery),
    edits: fc.array(
      fc.record({
        cell: fc.nat(),
        at: fc.double({ min: 0, max: 1, noNaN: true }),
        length: fc.nat(60),
        put: fc.constantFrom('', '', '{', '}', "'", '(', ')', ',', '...', '[', '`', ' on: {', '=>', 'setup(', '/*'),
        rest: fc.boolean(),
      }),
      { minLength: 1, maxLength: 4 },
    ),
  })
  .map(({ notebook, edits }) => {
    const cells = cellsOf(notebook)
    for (const { cell, at, length, put, rest } of edits) {
      const index = cell % cells.length
      const { id, text } = cells[index] as CellSource
      const from = Math.floor(at * text.length)
      cells[index] = {
        id,
        text: text.slice(0, from) + put + (rest && edits.length === 1 ? '' : text.slice(from + length)),
      }
    }
    return cells
  })

scaledTest('broken code: never an exception, and every place lies in its text', async () => {
  await fc.assert(
    fc.property(broken, (cells) => {
      const texts = new Map(cells.map(({ id, text }) => [id, text]))
      for (const { source, start, end } of placesIn(indexMachines(cells))) {
        const length = texts.get(source)?.length ?? -1
        assert.ok(0 <= start && start <= end && end <= length, `${source}: ${start} to ${end} of ${length}`)
      }
    }),
    { seed: 1, numRuns: trials(150) },
  )
})

scaledTest('an index made after edits is the index made from nothing', async () => {
  const texts = new ParsedTexts()
  const plain = (index: MachineIndex) =>
    placesIn(index).map((place) =>
      [place.source, place.start, place.end, 'name' in place ? place.name : ''].map(String),
    )
  await fc.assert(
    fc.property(broken, (cells) => {
      assert.deepEqual(plain(indexMachines(cells, undefined, texts)), plain(indexMachines(cells)))
    }),
    { seed: 1, numRuns: trials(60) },
  )
})
