/** What the editor underlines without running a notebook: the errors of TypeScript, joined with the lint's findings. */

import type { CellSource } from '../../../../../server/runtime/language/cells.js'
import { Causes, type CompilerError } from '../../../../../server/runtime/language/lint/causes.js'
import { isIgnored, problemsIn } from '../../../../../server/runtime/language/lint/lint.js'
import { indexMachines } from '../../../../../server/runtime/language/machines/machineIndex.js'
import type { TypeService } from '../../../../../server/runtime/language/types/typeServiceThread.js'

export interface Underline {
  readonly cell: string
  readonly line: number
  readonly marked: string
  readonly message: string
}

export const lineAt = (text: string, offset: number): number => text.slice(0, offset).split('\n').length

export async function underlinedIn(
  types: TypeService,
  path: string,
  cells: readonly CellSource[],
): Promise<Underline[]> {
  types.update({ uri: path, path, cells })
  const errors: CompilerError[] = []
  for (const { id } of cells)
    for (const problem of (await types.diagnostics(path, id)) ?? [])
      if (problem.severity === 'error') errors.push({ ...problem, source: id })
  const index = indexMachines(cells)
  const textOf = (source: string) => cells.find(({ id }) => id === source)?.text ?? ''
  const causes = new Causes(
    index,
    problemsIn(index).filter((each) => each.severity !== 'hint' && !isIgnored(textOf(each.source), each)),
  )
  return [...errors.filter((error) => !causes.explains(error)), ...causes.shownWith(errors)].map(
    ({ source, start, end, message }) => ({
      cell: source,
      line: lineAt(textOf(source), start),
      marked: textOf(source).slice(start, end),
      message,
    }),
  )
}
