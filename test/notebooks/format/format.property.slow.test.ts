import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { type NotebookCell, parseNotebook, serializeNotebook } from '../../../notebooks/format/index.js'
import { effort, scaledTest, trials } from '../../effort.js'
import { document, edited, edits, foldedText, notebookText } from './documents.js'

const lf = (text: string) => text.replace(/\r\n?/g, '\n')

scaledTest('any text is written as it was read', async () => {
  await fc.assert(
    fc.property(fc.oneof(document, notebookText, foldedText, fc.string({ unit: 'binary' })), (text) => {
      assert.equal(serializeNotebook(parseNotebook(text)), text)
    }),
    { seed: 1, numRuns: trials(10_000) },
  )
})

scaledTest('an editor that changes line ends and drops a byte order mark edits nothing', async () => {
  await fc.assert(
    fc.property(notebookText, (text) => {
      const { cells, origin } = parseNotebook(text)
      const shown = cells.map((cell) => ({ ...cell, text: cell.text.replace(/^\uFEFF/, '').replaceAll('\n', '\r\n') }))
      assert.equal(serializeNotebook({ cells: shown, origin }), text)
    }),
    { seed: 1, numRuns: trials(2_000) },
  )
})

scaledTest('the line of a cell is where its text begins in the file', async () => {
  const counts = { compared: 0, skipped: 0 }
  await fc.assert(
    fc.property(notebookText, (text) => {
      const lines = lf(text.replace(/^\uFEFF/, '')).split('\n')
      for (const { text: cell, origin } of parseNotebook(text).cells) {
        if (cell === '') {
          counts.skipped++
          continue
        }
        counts.compared++
        cell.split('\n').forEach((line, index) => {
          assert.ok(lines[(origin?.line ?? 0) + index]?.endsWith(line))
        })
      }
    }),
    { seed: 1, numRuns: trials(2_000) },
  )
  assert.deepEqual(counts, effort({ compared: 632, skipped: 106 }, { compared: 3207, skipped: 579 }))
})

/**
 * Cells as Markdown represents them. A text may contain fences of cells, and neighbouring texts become one text. So a
 * run of texts is represented by the cells that it has as a file.
 */
function represented(cells: readonly NotebookCell[]): { kind: string; text: string }[] {
  const result: { kind: string; text: string }[] = []
  let run: NotebookCell[] = []
  const flush = (followed: boolean) => {
    const end = followed ? [{ kind: 'code' as const, text: 'end' }] : []
    const alone = parseNotebook(
      serializeNotebook({ cells: [...run.map(({ kind, text }) => ({ kind, text })), ...end] }),
    )
    if (followed) assert.deepEqual(alone.cells.at(-1)?.text, 'end')
    result.push(...alone.cells.slice(0, alone.cells.length - end.length).map(({ kind, text }) => ({ kind, text })))
    run = []
  }
  for (const cell of cells) {
    if (cell.kind === 'text') run.push(cell)
    else {
      flush(true)
      result.push({ kind: 'code', text: lf(cell.text) })
    }
  }
  flush(false)
  return result
}

const visible = (cells: readonly NotebookCell[]) => cells.map(({ kind, text }) => ({ kind, text }))

scaledTest('edited cells are the same when they are read again', async () => {
  await fc.assert(
    fc.property(notebookText, edits, (text, changes) => {
      // An editor removes a byte order mark at the start of a cell, so the test ignores these marks.
      const { cells, origin } = parseNotebook(text.replaceAll('\uFEFF', ''))
      const after = changes
        .reduce<NotebookCell[]>(edited, [...cells])
        .map((cell) => ({ ...cell, text: cell.text.replaceAll('\uFEFF', '') }))
      const written = serializeNotebook({ cells: after, origin })
      const read = parseNotebook(written).cells
      assert.deepEqual(visible(read), represented(after))
      assert.equal(serializeNotebook(parseNotebook(written)), written)
    }),
    { seed: 1, numRuns: trials(5_000) },
  )
})

scaledTest('code is kept to the letter, between any texts', async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.record({ kind: fc.constantFrom('code' as const, 'text' as const), text: document })),
      (cells) => {
        const codes = cells.filter(({ kind }) => kind === 'code').map(({ text }) => lf(text))
        const read = parseNotebook(serializeNotebook({ cells }))
          .cells.filter(({ kind }) => kind === 'code')
          .map(({ text }) => text)
        // a text may contain cells too, so the code cells must be among those that were read, in order
        let at = 0
        for (const code of codes) {
          at = read.indexOf(code, at) + 1
          assert.ok(at > 0, `lost: ${JSON.stringify(code)}`)
        }
      },
    ),
    { seed: 1, numRuns: trials(3_000) },
  )
})

scaledTest('editing a code cell changes its own bytes only', async () => {
  const counts = { compared: 0, skipped: 0 }
  await fc.assert(
    fc.property(notebookText, fc.nat(), document, (text, pick, code) => {
      const { cells, origin } = parseNotebook(text)
      const codes = cells.filter(({ kind }) => kind === 'code')
      const cell = codes[pick % Math.max(1, codes.length)]
      if (!cell?.origin) {
        counts.skipped++
        return
      }
      counts.compared++
      const written = serializeNotebook({ cells: cells.with(cell.origin.index, { ...cell, text: code }), origin })
      const start = (origin?.before ?? '').length + cells.slice(0, cell.origin.index).reduce(lengthOf, 0)
      const tail = text.slice(start + cell.origin.raw.length)
      assert.equal(written.slice(0, start), text.slice(0, start))
      assert.equal(written.slice(written.length - tail.length), tail)
    }),
    { seed: 1, numRuns: trials(3_000) },
  )
  assert.deepEqual(counts, effort({ compared: 372, skipped: 228 }, { compared: 1817, skipped: 1183 }))
})

scaledTest('folding or unfolding a cell changes one word, also if its code is edited', async () => {
  const withoutWord = (text: string) => text.replace(/[ \t]folded\b/gi, '')
  const counts = { folded: 0, unfolded: 0 }
  await fc.assert(
    fc.property(foldedText, fc.boolean(), (text, isEdited) => {
      const { cells, origin } = parseNotebook(text)
      for (const [index, cell] of cells.entries()) {
        if (cell.kind !== 'code') continue
        const before = isEdited ? { ...cell, text: 'edited' } : cell
        const write = (changed: NotebookCell) => serializeNotebook({ cells: cells.with(index, changed), origin })
        const written = write({ ...before, folded: !cell.folded })
        assert.equal(withoutWord(written), withoutWord(write(before)))
        assert.deepEqual(
          parseNotebook(written).cells.map(({ folded = false }) => folded),
          cells.map(({ folded = false }, at) => folded !== (at === index)),
        )
        counts[cell.folded ? 'unfolded' : 'folded']++
      }
    }),
    { seed: 1, numRuns: trials(2_000) },
  )
  assert.ok(counts.folded > 50 && counts.unfolded > 50, JSON.stringify(counts))
})

const lengthOf = (sum: number, { origin }: NotebookCell) => sum + (origin ? origin.raw.length + origin.after.length : 0)
