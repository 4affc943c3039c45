/**
 * URIs of files in the spelling of VS Code: `file:///c%3A/project/%40acme/lamp.ts`. Node.js's `pathToFileURL` does not
 * encode `@`, `(`, `+`, `:` and others, so that it gives a different string for the same file.
 */
import { URI } from 'vscode-uri'
import { unlessThrown } from '../util/errors.js'

/** `URI` converts backslashes only on Windows, but a path may come from another machine. */
const isOfWindows = (path: string): boolean => /^([\\/]?[a-z]:|\\\\|\/\/)/i.test(path)

/** @param path absolute path of any operating system: `/project/lamp.ts`, `C:\project\lamp.ts`, `\\server\lamp.ts` */
export const fileAddress = (path: string): string =>
  URI.file((isOfWindows(path) ? path.replaceAll('\\', '/') : path).toWellFormed()).toString()

/**
 * Returns the path of a file in the spelling of its operating system, with backslashes if the URI has a drive letter or
 * a server.
 * @returns `undefined` if the URI does not belong to a file, for example that of an unsaved notebook
 */
export function filePath(address: string): string | undefined {
  if (!/^file:/i.test(address)) return undefined
  const uri = parsed(address.replace(/^file:\/\/(localhost(?=\/)|\/\/)/i, 'file://'))
  return uri && (uri.authority || isOfWindows(uri.path)) ? uri.fsPath.replaceAll('/', '\\') : uri?.path
}

/** Returns the name of a document: the name of its file, or of the notebook that contains the cell. */
export const documentName = (address: string): string => (parsed(address)?.path ?? address).replace(/^.*\//s, '')

const parsed = (address: string): URI | undefined => unlessThrown(() => URI.parse(address))
