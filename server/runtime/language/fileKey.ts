/** Normalises paths and URIs, so that files can be compared. */
import { realpathSync } from 'node:fs'
import { sep } from 'node:path'
import ts from 'typescript'
import { fileAddress, filePath } from '../../common/editor/fileAddress.js'
import { unlessThrown } from '../../common/util/errors.js'

/**
 * Comparison key of a file. All paths and URIs of a file have the same key: with `%40` or `@`, with `C:\` or `c:/`, and
 * in upper or lower case if the file system ignores case. A symbolic link has a key of its own, as in VS Code.
 */
export function fileKey(file: string): string {
  const address = fileAddress(filePath(file) ?? file)
  return ts.sys.useCaseSensitiveFileNames ? address : address.toLowerCase()
}

/** Like {@link fileKey} for a path, but a symbolic link has the key of its target. */
export const realFileKey = (path: string): string => fileKey(unlessThrown(() => realpathSync(path)) ?? path)

/** A path with forward slashes, as TypeScript writes it on every system. */
export function withSlashes(path: string): string {
  return sep === '/' ? path : path.replaceAll(sep, '/')
}
