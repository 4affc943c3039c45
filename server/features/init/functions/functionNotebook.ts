/** Makes the first notebook of a function: TypeScript's thread proposes it, and a kernel of its own finds its data. */
import { existsSync } from 'node:fs'
import { dirname } from 'node:path'
import type { FunctionChoice, FunctionNotebook } from '../../../common/editor/handlerNotebook.js'
import { findImport } from '../../../runtime/language/project/findImport.js'
import { addCommand } from '../../../runtime/language/project/packageManager.js'
import type { TypeService } from '../../../runtime/language/types/typeServiceThread.js'
import { CellRunner } from '../cellRunner.js'
import { besideFile, type TrialOptions } from '../firstNotebook.js'
import { notebookText } from './notebookText.js'
import { Runs } from './trial/runs.js'
import { search } from './trial/search.js'

const pglite = '@electric-sql/pglite'

const noSchema =
  'No SQL that creates tables was found. Write the file `schema.sql` with `pg_dump --schema-only`. Then delete this\nnotebook and make it again, so that it gets its rows.'

const untried = 'The function has not been tried, so fill in the data that it should find.'

/** @returns `undefined` if TypeScript's thread has ended without an answer */
export async function proposeFunctionNotebook(
  types: TypeService,
  choice: FunctionChoice,
  { kernel, signal, progress }: TrialOptions,
): Promise<FunctionNotebook | undefined> {
  const answer = await besideFile(types, choice.path, (place) => types.ask('handlerNotebook', place, choice))
  if (!answer || 'functions' in answer) return answer
  const { path, draft } = answer
  const hasSql = draft.standIns.includes('postgres')
  const found = findImport(pglite, choice.path)
  const isMissing = hasSql && found.kind === 'package' && found.otherwise.kind === 'refused'
  const install = isMissing ? `${addCommand(dirname(path))} -D ${pglite}` : undefined
  const lacksSchema = hasSql && draft.schema.length === 0
  const mayTry = kernel.trusted() && !existsSync(path) && !signal.aborted
  // Without PGlite the notebook would get no rows, and would then be in the way of a better one.
  if (install && mayTry) return { install }
  if (!mayTry) {
    const advice = [...(install ? [`It needs PGlite: \`${install}\`.`] : []), lacksSchema ? noSchema : untried]
    return { path, text: notebookText(draft, { advice: advice.join(' ') }), hasLoaded: false }
  }
  const runner = new CellRunner(path, kernel)
  const runs = new Runs((code, stays) => runner.evaluate(code, stays))
  signal.addEventListener('abort', runner.stop)
  try {
    progress('trying')
    const { draft: best, ...findings } = await search(draft, runs, signal)
    if (!runs.hasLoaded) progress('unloadable')
    const advice = lacksSchema ? noSchema : runs.hasLoaded ? findings.advice : untried
    return { path, text: notebookText(best, { ...findings, advice }), hasLoaded: runs.hasLoaded }
  } finally {
    signal.removeEventListener('abort', runner.stop)
    await runner.stop()
  }
}
