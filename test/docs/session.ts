/** The kernel that runs the examples of the manual. */
import { join } from 'node:path'
import type { CellOutput } from '../../server/common/report/output.js'
import { NotebookSession } from '../../server/runtime/execution/session.js'
import { root } from './pages.js'

/** Outputs of each cell, by its id. */
export const outputs = new Map<string, CellOutput[]>()

/** @param folder has the examples */
export const sessionIn = (folder: string): NotebookSession =>
  new NotebookSession(
    {
      kernelPath: join(root, 'out/server/kernel.js'),
      notebook: 'manual',
      folder,
      memoryLimitBytes: 2 ** 30,
      trusted: () => true,
    },
    {
      output: (cell, output) => outputs.set(cell, [...(outputs.get(cell) ?? []), output]),
      ...{ started() {}, progress() {}, ended() {}, status() {}, stale() {} },
    },
  )

/** One kernel runs all pages that need no package, because its start takes longer than most of them. */
export const session = sessionIn(join(root, 'docs'))
