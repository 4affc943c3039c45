/** `doubt`: what may a check that holds be hiding? */
export { doubt } from './doubt.js'
export type { DoubtOptions } from './options.js'
