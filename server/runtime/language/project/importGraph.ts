/** Follows imports from file to file, without running anything. */

import { dirname } from 'node:path'
import ts from 'typescript'
import { isSupported } from '../../../../protocols/model/validation/xstateVersions.js'
import { isOwnModule } from '../../../common/util/ownModules.js'
import { codeOf, isNotebook } from '../notebookFile.js'
import { type Found, type FoundFile, findImport } from './findImport.js'
import { tsconfigOf } from './tsconfigs.js'
import { isXState, xstateAt } from './xstateCopy.js'

/** True if an import loads the file as a module, rather than as raw text, a URL or data. */
export const isCode = ({ path, source }: FoundFile): boolean =>
  isNotebook(path) ? !source.startsWith(`${path}?`) : source === path && /(?:\.[cm]?[jt]sx?|[\\/][^.\\/]*)$/.test(path)

/**
 * The imports in a file or notebook, and in all files that it reaches.
 * @param consulted receives the paths on whose existence or content the imports depend
 * @param startCode default: the code on disk
 */
export function importsFrom(
  start: string,
  consulted = new Set<string>(),
  startCode?: string,
): [specifier: string, found: Found][] {
  const imports: [string, Found][] = []
  const due = new Set([start])
  for (const path of due) {
    const code = (path === start ? startCode : undefined) ?? codeAt(path)
    for (const { fileName: specifier } of ts.preProcessFile(code, true, true).importedFiles) {
      if (isOwnModule(specifier)) continue
      const found = findImport(specifier, path, consulted)
      imports.push([specifier, found])
      if (found.kind !== 'file') continue
      tsconfigOf(found.path, consulted.add(found.path))
      if (isCode(found)) due.add(found.path)
    }
  }
  return imports
}

/** Those of {@link importsFrom} that lead to no file of the project. */
export const outerImportsOf: typeof importsFrom = (...given) =>
  importsFrom(...given).filter(([, { kind }]) => kind !== 'file')

function codeAt(path: string): string {
  const text = ts.sys.readFile(path) ?? ''
  return isNotebook(path) ? codeOf(text) : text
}

/**
 * Why a file cannot load, if it or a file that it reaches imports an unsupported XState. Following all imports on each
 * keystroke is too slow, so this looks only if such a version is installed near the file.
 */
export function xstateRefusalOf(path: string): string | undefined {
  const copy = xstateAt(dirname(path))
  if (!copy || isSupported(copy.version)) return undefined
  for (const [specifier, found] of outerImportsOf(path))
    if (isXState(specifier) && found.kind === 'refused') return found.message
  return undefined
}
