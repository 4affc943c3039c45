/**
 * URIs of files in the spelling of VS Code: `file:///c%3A/project/%40acme/lamp.ts`. Node.js's `pathToFileURL` does not
 * encode `@`, `(`, `+`, `:` and others, so that it gives a different string for the same file.
 */
import { unlessThrown } from '../util/errors.js'

/**
 * @param path absolute path of any operating system: `/project/lamp.ts`, `C:\project\lamp.ts`, `c:/project/lamp.ts`,
 *   `\\server\share\lamp.ts`
 */
export function fileAddress(path: string): string {
  const isWindows = /^([\\/]?[a-z]:|\\\\|\/\/)/i.test(path)
  const slashed = isWindows ? path.replaceAll('\\', '/') : path
  const [, server = '', rest = ''] = /^(?:\/\/([^/]*))?(.*)$/s.exec(slashed) ?? []
  const rooted = rest.startsWith('/') ? rest : `/${rest}`
  return `file://${encoded(server.toLowerCase())}${encoded(rooted.replace(/^\/[A-Z]:/, lowered))}`
}

/**
 * Returns the path of a file in the spelling of its operating system, with backslashes if the URI has a drive letter or
 * a server.
 * @returns `undefined` if the URI does not belong to a file, for example that of an unsaved notebook
 */
export function filePath(address: string): string | undefined {
  const [, server = '', rest = ''] = /^file:(?:\/\/([^/?#]*))?([^?#]*)/i.exec(address) ?? []
  if (rest === '') return undefined
  const path = decoded(rest)
  if (server !== '' && server !== 'localhost') return `\\\\${decoded(server)}${path.replaceAll('/', '\\')}`
  return /^\/[a-z]:/i.test(path)
    ? path
        .slice(1)
        .replace(/^[A-Z]:/, lowered)
        .replaceAll('/', '\\')
    : path
}

/** Returns the name of a document: the name of its file, or of the notebook that contains the cell. */
export const documentName = (address: string): string =>
  decoded(address.replace(/[?#].*$/s, '').replace(/^.*[/:]/s, ''))

const lowered = (text: string): string => text.toLowerCase()

/** Encodes all characters except letters, digits, `-`, `.`, `_`, `~` and `/`. */
const encoded = (text: string): string =>
  encodeURIComponent(text.replace(/\p{Surrogate}/gu, '\uFFFD'))
    .replaceAll('%2F', '/')
    .replace(/[!'()*]/g, (letter) => `%${letter.charCodeAt(0).toString(16).toUpperCase()}`)

/** Decodes percent codes. Codes that are not valid text stay unchanged. */
const decoded = (text: string): string =>
  text.replace(/(?:%[0-9a-f]{2})+/gi, (codes) => unlessThrown(() => decodeURIComponent(codes)) ?? codes)
