/** A cell with a check that workers share. */
import { readFileSync } from 'node:fs'

const source = readFileSync(new URL('../../../../test/models/twoPhaseCommit.ts', import.meta.url), 'utf8')

/** Declares `twoPhaseCommit`. */
export const commit = source
  .replace("'../../protocols/model/index.js'", "'protocol-notebook'")
  .replace('import { broadcast,', 'import { broadcast, check,')
