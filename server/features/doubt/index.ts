/** `doubt`: what may a check that holds be hiding? */
export { doubt, doubtWith } from './doubt.js'
export type { DoubtOptions } from './options.js'
export { type ExaminerPool, serveExaminer } from './threads.js'
