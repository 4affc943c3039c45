/** A protocol as a TLA+ module, for a second opinion by TLC. */

export { type TlaModule, tlaOf } from './module.js'
