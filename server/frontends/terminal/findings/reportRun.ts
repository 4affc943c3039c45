/** Gives the reporters the results of notebooks that have run. */

import type { CommandLineOptions } from '../commands.js'
import type { Results } from '../ending/reporting.js'
import type { ExitCode, FinishedNotebook, RunDocument, Shards } from '../result.js'
import { examined } from './claims.js'
import { closingLines } from './closing.js'

/** For `advice`, see {@link closingLines}. */
export function resultsOf(
  notebooks: readonly FinishedNotebook[],
  code: ExitCode,
  options: CommandLineOptions,
  { advice, shards }: { readonly advice?: string | undefined; readonly shards?: Shards | undefined } = {},
): Results {
  const results = notebooks.map(({ result }) => result)
  const document: Omit<RunDocument, 'errors' | 'exitCode'> = {
    version: 1,
    notebooks: results,
    ...(shards && { shards }),
  }
  return {
    document,
    code,
    examined: () => notebooks.map((each) => examined(each, options.parts)),
    ran: notebooks,
    lastLines: (run) => (results.length < 2 && run.exitCode === 0 ? [] : closingLines(run.report, advice)),
  }
}
