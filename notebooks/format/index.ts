/**
 * The format of notebook files, `*.protocol.md`: Markdown in which marked fences are code cells. Works on text and
 * bytes only, and accesses no files.
 */
export { decodeFile, type Encoding, EncodingError, encodeFile, readText } from './encoding.js'
export { type Cell, exerciseAt, exercisesIn, hasExerciseMark, withoutExerciseMark } from './exercises.js'
export { lineInCell } from './lineInCell.js'
export type { CellOrigin, NotebookCell, NotebookOrigin } from './notebook.js'
export { parseNotebook } from './parse.js'
export { serializeNotebook } from './serialize.js'
export { forStudents, picturesForStudents } from './students.js'
export { type Warning, warningsOf } from './warnings.js'
