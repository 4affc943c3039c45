import type { Protocol } from '../../../../protocols/model/index.js'

/** Pastes the code of a `tried` hint, as an author does. */
export const withAdvice = (model: object, code: string): Protocol =>
  new Function('base', `return base${code.replace('.within!', '.within')}`)(model)
