/** A reader who edits a lesson sees no warning that the lesson itself has caused. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { test } from 'node:test'
import { BackgroundKernel } from '../../../server/runtime/execution/backgroundKernel.js'
import { LookAhead } from '../../../server/runtime/execution/lookAhead.js'
import { kernelPath } from '../../bundles.js'
import { cellsIn } from '../../server/runtime/language/machines/gallery.js'
import { fileOf } from './notebooks.js'

for (const lesson of [
  'two-generals',
  'two-generals-advanced',
  'primary-backup',
  'map-reduce',
  'raft',
  'raft-log',
  'two-balancers',
]) {
  test(`checks while typing find no unexpected violation in ${lesson}`, async (context) => {
    const notebook = fileOf(lesson)
    const cells = cellsIn(readFileSync(notebook, 'utf8'))
    const lookAhead = new LookAhead(
      new BackgroundKernel({
        kernelPath,
        notebook,
        folder: dirname(notebook),
        memoryLimitBytes: 2 ** 29,
        trusted: () => true,
      }),
      cells,
    )
    context.after(() => lookAhead.kernel.rest())
    await lookAhead.check('all', 1000, new AbortController().signal)
    const reports = lookAhead.standings.flatMap(({ reports }) => reports)
    assert.ok(reports.length > 0)
    // An unsolved exercise gets no diagnostic.
    const claims = reports.filter(({ inExercise }) => !inExercise)
    const unexpected = claims.flatMap(({ protocol, properties }) =>
      Object.entries(properties)
        .filter(([, { verdict, asExpected }]) => verdict === 'violated' && !asExpected)
        .map(([name]) => `${protocol}: ${name}`),
    )
    assert.deepEqual(unexpected, [])
  })
}
