/** The findings of a run, for a report that goes to other people. */
import { withoutLocalPaths } from '../../../runtime/execution/localPaths.js'
import type { Examined } from './finding.js'

export const findingsForExport = ({ notebooks, errors = [], ...rest }: Examined): Examined => ({
  ...rest,
  errors: notebooks.reduce((cleaned, { file }) => withoutLocalPaths(cleaned, file), errors),
  notebooks: notebooks.map((notebook) => withoutLocalPaths(notebook, notebook.file)),
})
