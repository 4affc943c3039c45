/** Runs a main lesson as far as its first counterexample, as the editor does. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ShippedCell } from '../../../extension/gallery/opening.js'
import { parseNotebook } from '../../../notebooks/format/index.js'
import type { CellOutput } from '../../../server/common/report/output.js'
import { NotebookSession, silence } from '../../../server/runtime/execution/session.js'
import { factsOf } from '../../../server/runtime/language/cellFacts.js'
import { kernelPath } from '../../bundles.js'
import { fileOf, gallery } from './notebooks.js'

export const openingFile = (name: string): string => join(gallery, 'openings', `${name}.json`)

export async function runOpening(name: string): Promise<ShippedCell[]> {
  const code = parseNotebook(readFileSync(fileOf(name), 'utf8'))
    .cells.filter(({ kind }) => kind === 'code')
    .map(({ text }, index) => ({ id: `vscode-notebook-cell:/${name}#${index}`, text }))
  const cells = code.slice(0, code.findIndex((cell) => factsOf(cell).expectsViolation) + 1)
  const shipped: (ShippedCell & { outputs: CellOutput[] })[] = []
  const session = new NotebookSession(
    { kernelPath, notebook: `${name}.protocol.md`, folder: gallery, memoryLimitBytes: 2 ** 30, trusted: () => true },
    {
      ...silence,
      started: (uri, _, key) => shipped.push({ uri, text: code.find(({ id }) => id === uri)!.text, key, outputs: [] }),
      output: (_, output) => shipped.at(-1)!.outputs.push(output),
    },
  )
  await session.run(
    code,
    cells.map(({ id }) => id),
  )
  await session.dispose()
  return shipped
}
