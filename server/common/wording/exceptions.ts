/** The entries of a property's list `except` with which the user accepts a finding. */
import type { PropertyReport } from '../report/report.js'

/** An entry for each finding that the author has not expected. */
export const acceptable = ({ verdict, asExpected, exceptions = [] }: PropertyReport): readonly string[] =>
  verdict === 'violated' && !asExpected ? exceptions : []

/** An entry as source text. Messages often have single quotes in them. */
export const entryText = (entry: string): string =>
  /^[^'"\\\p{Cc}]*$/u.test(entry) ? `'${entry}'` : JSON.stringify(entry)
