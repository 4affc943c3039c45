/** Words an error for a student. The kernel's messages address a notebook's author, who can edit the cells. */
import { basename, resolve } from 'node:path'
import { listed } from '../../common/util/amounts.js'
import { authorsAdvice, unlessThrown } from '../../common/util/errors.js'
import { dependenciesOf } from '../../frontends/terminal/dependencies/dependencies.js'
import { placeText } from '../../frontends/terminal/findings/finding.js'
import type { ErrorResult } from '../../frontends/terminal/result.js'
import { importsIn } from '../../runtime/language/importers.js'
import { findImport } from '../../runtime/language/project/findImport.js'
import { type Assignment, cellsImporting, wantedExports } from './assignment.js'
import { textOf } from './candidates.js'
import { exportedNames, hidesExports } from './sourceCode.js'

/** @param path the student's file */
export function errorReason(error: ErrorResult, assignment: Assignment, path: string): string {
  // Parsing throws if the code is nested too deeply.
  const lack =
    assignment.specifier &&
    unlessThrown(() => missingFile(error, assignment, path) ?? missingExports(error, assignment, path))
  return lack || `${placeText(error)}: ${error.name}: ${error.message.split(authorsAdvice)[0]}`
}

/** An import that is never used does no harm, so only one that the error names counts. */
function missingFile({ message }: ErrorResult, assignment: Assignment, path: string): string | undefined {
  for (const [importer, text] of dependenciesOf(assignment.file, cellsImporting(assignment, path)).modules) {
    const missing = importsIn({ id: importer, text })
      .map(({ literal }) => literal.text)
      .find((specifier) => message.includes(`"${specifier}"`) && findImport(specifier, importer).kind === 'refused')
    if (missing?.startsWith('.')) return `${basename(importer)} imports ${missing}, which was not handed in.`
  }
  return undefined
}

/** A missing export fails in the teacher's cells. An error in the student's own code, or in loading it, comes first. */
function missingExports({ file, message }: ErrorResult, assignment: Assignment, path: string): string | undefined {
  const text = textOf(path)
  if (resolve(file) !== resolve(assignment.file) || message.includes(authorsAdvice) || hidesExports(text))
    return undefined
  const exported = exportedNames(text)
  const missing = wantedExports(assignment).flatMap((name) => (exported.includes(name) ? [] : `\`${name}\``))
  return missing.length > 0 ? `${basename(path)} does not export ${listed(missing)}, which the lab needs.` : undefined
}
