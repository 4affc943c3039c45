import { AsyncLocalStorage } from 'node:async_hooks'
import { ProtocolError } from '../../../../protocols/model/index.js'

/** The replacements of the running cell, by specifier. */
export const replacementsOfCell = new AsyncLocalStorage<Map<string, object>>()

/**
 * Replaces a package or a file for the imports below this call, in the same cell, and for the files that they import.
 *
 * @param specifier the module, as the notebook would import it
 * @param exports its exports by name, with `default` for the default export
 * @example replaceModule('react-native', { Platform: { OS: 'ios' } })
 */
export function replaceModule(specifier: string, exports: object): void {
  if (typeof specifier !== 'string' || typeof exports !== 'object' || exports === null)
    throw new TypeError(
      "replaceModule takes a module and its exports, as in replaceModule('./config', { retries: 2 }).",
    )
  const replacements = replacementsOfCell.getStore()
  if (!replacements)
    throw new ProtocolError('replaceModule works only in a cell of a notebook. In a test, use the mocks of its runner.')
  replacements.set(specifier, exports)
}
