/** Runs the lint on the cells of a notebook file, and on the user's files that they import. */
import ts from 'typescript'
import { isIgnored, problemsIn, type Severities, severitiesFrom } from '../../runtime/language/lint/lint.js'
import type { Severity as RuleSeverity } from '../../runtime/language/lint/rule.js'
import type { Finding, Severity } from './findings/finding.js'
import { fileRangeOf, machineIndexOf } from './machineIndexOf.js'
import type { FileCell } from './notebookFile.js'

/**
 * Problems that the editor shows, in the order of the lines: those of the cells, then those of each file.
 * @param parts folder with the sources of the library's machines
 */
export function lintCells(
  file: string,
  cells: readonly FileCell[],
  parts: string,
  severities: Severities,
): readonly Finding[] {
  const index = machineIndexOf(cells, parts)
  const problems = problemsIn(index, severities)
  const files = [...index.ownFiles.keys()].map((id) => ({ id, text: index.files.get(id)?.text ?? '' }))
  return [...cells, ...files].flatMap(({ id, text }) =>
    problems
      .filter((problem) => problem.source === id && !isIgnored(text, problem))
      .sort((one, other) => one.start - other.start)
      .map((problem) => ({
        ...(fileRangeOf(index, problem, file, cells) ?? { file }),
        rule: problem.rule.code,
        severity: problem.harm ? 'note' : severityOf[problem.severity],
        title: `${problem.rule.code} ${problem.rule.name}`,
        text: problem.message,
        steps: [],
        endsWrong: false,
      })),
  )
}

const severityOf: { readonly [Each in RuleSeverity]: Severity } = {
  error: 'error',
  warning: 'warning',
  information: 'note',
  hint: 'note',
}

/**
 * Reads the severities of rules that a project has set for its editors.
 * The setting `protocolNotebook.lint` in `.vscode/settings.json` of the current folder. Invalid values are left out.
 */
export function lintSettings(): Severities {
  const { config } = ts.readConfigFile('.vscode/settings.json', ts.sys.readFile)
  return severitiesFrom(config?.['protocolNotebook.lint'])
}
