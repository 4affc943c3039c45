/** `cover`: a few short traces that together take every transition of some machines. */
export { Covering, type Found } from './covering.js'
export type { Goal } from './goals.js'
