/**
 * Type errors that a run reports beside its results: in the cells of a notebook, and in the user's files that they
 * import.
 */
import ts from 'typescript'
import { tsconfigOf } from '../../project/tsconfigs.js'
import type { TypeProblem } from '../../questions.js'
import { cellsThatChange, withUsedCells } from '../../sideEffects/neededCells.js'
import type { NotebookProgram } from '../../types/notebookProgram.js'
import { placeOf } from '../places.js'
import { errorsIn, isImplicitAny } from './causes.js'
import { problemsOf } from './cellProblems.js'

/**
 * Type errors of the cells, then of the files. Syntax errors are left out, because running the code reports them.
 * Errors about missing declarations of installed modules are left out, because a run does not need declarations.
 * @param cell limits the cells to this one, those above it, and those that change their values; empty for all
 */
export function typeErrorsOf(program: NotebookProgram, cell = ''): TypeProblem[] {
  const above = program.cells.slice(0, program.cells.findIndex(({ id }) => id === cell) + 1)
  const cells = cell
    ? withUsedCells(program.cells, [...above, ...cellsThatChange(program.cells, above)])
    : program.cells
  const inCells = cells.flatMap(({ id, text }) => {
    const { path } = program.module(id)!
    return problemsOf(program, id, true)
      .filter(({ severity }) => severity === 'error')
      .map(({ start, end, code, message }) => ({ path, start, length: end - start, code, message, text }))
  })
  const files = [...program.sources.trees.values()].filter(
    ({ fileName }) => program.isAuthored(fileName) && isCheckedAlike(fileName),
  )
  const inFiles = files.flatMap(({ fileName: path, text }) =>
    errorsIn(program, path)
      .filter(({ category, code }) => category === ts.DiagnosticCategory.Error && !isImplicitAny(code))
      .map(({ start = 0, length = 0, code, messageText }) => ({
        path,
        start,
        length,
        code,
        text,
        message: ts.flattenDiagnosticMessageText(messageText, '\n'),
      })),
  )
  const errors = [...inCells, ...inFiles].filter(({ code }) => code >= firstSemantic || code === repeatedKey)
  const isUndeclared = ({ code, text, start, length }: (typeof errors)[number]) =>
    missingDeclarations.has(code) || (unknownNames.has(code) && text.slice(start, start + length) in globalThis)
  // Everything from a module without declarations is `any`.
  const lacksDeclarations = errors.some(isUndeclared)
  return errors
    .filter((error) => !isUndeclared(error) && !(lacksDeclarations && isImplicitAny(error.code)))
    .flatMap(({ path, start, length, code, message }) => {
      const place = placeOf(program, path, { start, length })
      return place ? [{ uri: place.uri, ...place.range.start, code, message }] : []
    })
}

/** First code of a semantic error. Smaller codes are syntax errors. */
const firstSemantic = 2000

/** JavaScript runs `{ faults: a, faults: b }`, and drops the first. */
const repeatedKey = 1117

/** Codes of diagnostics about a module, or a name of Node.js, without declarations. */
const missingDeclarations = new Set([2307, 2580, 2591, 2688, 2792, 2875, 2882, 7016])

/** Codes of diagnostics about an unknown name. Node.js may know the name at run time. */
const unknownNames = new Set([2304, 2503, 2552, 2584])

/**
 * True if a file has no `tsconfig.json`, or one with options close to those of notebooks. A file whose project is
 * lenient about `null`, or has browser declarations, would show errors here that it does not have in its project.
 */
function isCheckedAlike(file: string): boolean {
  const options = tsconfigOf(file)?.options
  if (!options) return true
  const isForBrowser = options.jsx !== undefined || options.lib?.some((name) => /^lib\.(?:dom|webworker)\b/.test(name))
  return !isForBrowser && (options.strictNullChecks ?? options.strict ?? false)
}
