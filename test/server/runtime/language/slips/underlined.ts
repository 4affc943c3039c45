/** What the editor underlines without running a notebook: the errors of TypeScript, joined with the lint's findings. */

import { documentOf } from '../../../../../server/runtime/language/answers/places.js'
import type { CellSource } from '../../../../../server/runtime/language/cells.js'
import { Causes, type CompilerError } from '../../../../../server/runtime/language/lint/causes.js'
import { isIgnored, type Problem, problemsIn } from '../../../../../server/runtime/language/lint/lint.js'
import type { Edit } from '../../../../../server/runtime/language/lint/rule.js'
import { indexMachines } from '../../../../../server/runtime/language/machines/machineIndex.js'
import type { Changes } from '../../../../../server/runtime/language/questions.js'
import type { TypeService } from '../../../../../server/runtime/language/types/typeServiceThread.js'

export interface Underline {
  readonly cell: string
  readonly line: number
  readonly marked: string
  readonly message: string
  /** The cells after each of its quick fixes. */
  fixed(): Promise<CellSource[][]>
}

export const lineAt = (text: string, offset: number): number => text.slice(0, offset).split('\n').length

const editsIn = (changes: Changes): Edit[] =>
  Object.entries(changes).flatMap(([source, { text, changes }]) => {
    const document = documentOf(text)
    return changes.map(({ range, newText }) => ({
      source,
      start: document.offsetAt(range.start),
      end: document.offsetAt(range.end),
      text: newText,
    }))
  })

function edited({ id, text }: CellSource, edits: readonly Edit[]): CellSource {
  const own = edits.filter(({ source }) => source === id).sort((a, b) => a.start - b.start)
  return { id, text: own.reduceRight((all, each) => all.slice(0, each.start) + each.text + all.slice(each.end), text) }
}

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
  const editsOf = async (shown: CompilerError | Problem): Promise<(readonly Edit[])[]> => {
    if ('rule' in shown) return shown.fix ? [shown.fix.edits] : []
    const asked = { span: shown, problems: [{ code: Number(shown.code), span: shown }], invoked: false }
    const actions = (await types.ask('actions', { notebook: path, cell: shown.source }, asked)) ?? []
    return actions.flatMap(({ kind, changes }) => (kind === 'quickfix' && changes ? [editsIn(changes)] : []))
  }
  return [...errors.filter((error) => !causes.explains(error)), ...causes.shownWith(errors)].map((shown) => ({
    cell: shown.source,
    line: lineAt(textOf(shown.source), shown.start),
    marked: textOf(shown.source).slice(shown.start, shown.end),
    message: shown.message,
    fixed: async () => (await editsOf(shown)).map((edits) => cells.map((cell) => edited(cell, edits))),
  }))
}
