/**
 * A machine's file often imports modules only for its actions and actors. They may be missing, or need a browser or a
 * phone. That error is deferred until a step uses one of their exports.
 */

import { authorsAdvice } from '../../../common/util/errors.js'
import { noteLoading, packageFailures } from '../../../engine/confinement/index.js'
import { cellErrorOf, SourceError } from '../kernel/stacks.js'
import { createPlaceholder, UnknownValueError } from './placeholder.js'

const errors = new WeakMap<object, unknown>()

/**
 * Exports of a module that did not load.
 *
 * @param isOptional true if an import that is only for its side effects may be left out, too
 * @param partial its own exports, which other files may already hold through a circular import
 */
export function failedModule(name: string, error: unknown, isOptional: boolean, partial?: unknown): object {
  const reason = reasonOf(error)
  const exports = createPlaceholder(
    '',
    (path) =>
      `"${path}" of ${name} is used, but that module did not load: ${reason}.${authorsAdvice} write ` +
      `replaceModule(${JSON.stringify(name)}, { ... }) above the import in the cell.`,
  )
  for (const key of Object.keys(partial ?? {}))
    Reflect.defineProperty(Object(partial), key, { get: () => Reflect.get(exports, key) })
  if (!isOptional) errors.set(exports, error)
  return exports
}

/** Runs a call of top-level code into a package. If the package throws, the file goes on with a placeholder. */
export function attemptCall(source: string, specifier: string, call: () => unknown): unknown {
  try {
    return call()
  } catch (error) {
    if (!(error instanceof UnknownValueError) && !isOfPackage(error)) throw error
    const reason = reasonOf(error)
    console.warn(`Going on after a call into "${specifier}" has failed: ${reason}.`)
    packageFailures.set((error as Error).message, specifier)
    noteLoading(source, 'missingModules', specifier)
    return createPlaceholder(
      specifier,
      () =>
        `the result of a call into "${specifier}" is used, but that call failed: ${reason}.${authorsAdvice} ` +
        `write replaceModule(${JSON.stringify(specifier)}, { ... }) above the import in the cell.`,
    )
  }
}

function isOfPackage(error: unknown): boolean {
  const frames = String(Object(error).stack).match(/^\s+at .*:\d+\)?$/gm)
  const thrower = frames?.find((frame) => !/\bnode:/.test(frame)) ?? ''
  return /^.*[\\/]node_modules[\\/](?!xstate[\\/]|protocol-notebook[\\/]|.*node_modules)/.test(thrower)
}

/** If a side-effect import fails, so does the importer. */
export function throwIfFailed(exports: unknown): void {
  if (errors.has(exports as object)) throw errors.get(exports as object)
}

/** True if the error comes from an imported file that uses a global missing in Node.js, such as `window`. */
export function lacksGlobal(error: unknown): boolean {
  if (!(error instanceof ReferenceError) || !error.message.endsWith(' is not defined')) return false
  return /^file:[^#]*\.[cm]?[jt]sx?$/.test(cellErrorOf(error).frames[0]?.position?.uri ?? '')
}

export function reasonOf(error: unknown): string {
  const { name, message } = cellErrorOf(error)
  if (name === 'ImportError') return message.replace(/\.$/, '')
  if (error instanceof SourceError) return `it needs another compiler (${name}: ${message.replace(/\.$/, '')})`
  const place = /\n\s+at (?:.*? \((?=.*\)$))?(.*:\d+):\d+\)?/m.exec(String((error as Error | undefined)?.stack))?.[1]
  return `${name}: ${message.replace(/\.$/, '')}${place ? ` (${place})` : ''}`
}
