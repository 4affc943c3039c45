/** Answers the questions of a kernel about imports. The kernel itself has no compiler. */
import { existsSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import ts from 'typescript'
import type { CellError } from '../../../common/report/output.js'
import { type Found, findImport } from '../../language/project/findImport.js'
import { tsconfigOf } from '../../language/project/tsconfigs.js'
import { isHarmless } from '../../language/sideEffects/harmless.js'
import { isDirective } from '../../language/syntax.js'
import type { Answer, Meaning, Question } from '../kernel/kernelMessages.js'
import { compileFile } from './compile.js'

/**
 * @param notebook path of the notebook that runs
 * @param keepsShows see {@link compileFile}
 */
export function answerTo(
  question: Question,
  notebook: string,
  keepsShows = false,
): { answer: Answer } | { error: CellError } {
  if ('source' in question) {
    const result = compileFile(question.source, notebook, keepsShows)
    return 'error' in result ? result : { answer: result.compiled }
  }
  const tried = new Set<string>()
  const found = findImport(question.specifier, question.importer, tried)
  // A file that goes on without a module is loaded again once one of these paths exists.
  const isMissing = (found.kind === 'package' ? found.otherwise : found).kind === 'refused'
  if (isMissing && !isBuiltin(question.specifier)) return { answer: { found, configs: [...tried] } }
  const consulted = new Set<string>()
  if (found.kind === 'file') for (const file of [question.importer, found.path]) tsconfigOf(file, consulted)
  const configs = [...consulted].filter((path) => existsSync(path))
  return { answer: { found, configs, ...(question.isLazy && { loading: loadingOf(question, found) }) } }
}

function loadingOf({ specifier, importer }: { specifier: string; importer: string }, found: Found): Meaning['loading'] {
  if (isBuiltin(specifier) || isHarmless(specifier, importer)) return 'computes'
  if (found.kind !== 'file') return 'declares'
  const { statements } = ts.createSourceFile(found.path, ts.sys.readFile(found.path) ?? '', ts.ScriptTarget.Latest)
  const declares = (each: ts.Statement): boolean =>
    ts.isVariableStatement(each) || ts.isImportDeclaration(each) || ts.isDeclarationStatement(each)
  return statements.every((each) => declares(each) || isDirective(each)) ? 'declares' : 'acts'
}
