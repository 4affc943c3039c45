/** Describes what a notebook depends on in a form that does not change with its comments or its folder. */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { basename, dirname, relative, resolve, sep } from 'node:path'
import { fileAddress } from '../../../common/editor/fileAddress.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { isNotebook } from '../../../runtime/language/notebookFile.js'
import { isUnsteady, mayReadItself, type PlainCode, plainCode, verbatim } from '../../../runtime/language/plainCode.js'
import { stampOf } from '../../../runtime/language/project/fileStamp.js'
import { isCode } from '../../../runtime/language/project/importGraph.js'
import { tsconfigOf } from '../../../runtime/language/project/tsconfigs.js'
import { type Dependencies, dependenciesOf } from '../dependencies/dependencies.js'
import { realPathOf } from '../dependencies/realPaths.js'
import type { FileCell } from '../notebookFile.js'

/** The text of a cell, or of a file that a cell imports. */
export interface Source {
  /** Name of the source that does not depend on the notebook's location. */
  readonly name: string
  /** URI that reports have for positions in this text. */
  readonly uri: string
  readonly text: string
  readonly plain: PlainCode
}

export interface Sources {
  /** The cells, and all files that they import. */
  readonly sources: readonly Source[]
  readonly files: Dependencies['files']
  /** True if the code may read its own positions, or the text of its functions. Its comments and spaces count then. */
  readonly readsItself: boolean
}

export const digest = (content: string | Buffer): string => createHash('sha256').update(content).digest('hex')

/** A file's content digest and real path, so that either change shows; `''` if there is no such file. */
export const fingerprintOf = (path: string): string =>
  stampOf(path) && `${contentDigest(path)} ${realPathOf(path).path}`

const contentDigest = (path: string): string => unlessThrown(() => digest(readFileSync(path))) ?? 'unreadable'

/** True if nothing has touched the files since the sources were read, not even to undo a change. */
export const areUntouched = ({ files }: Pick<Sources, 'files'>): boolean =>
  [...files].every(([path, stamp]) => stampOf(path) === stamp)

/** @returns `undefined` if the results may depend on anything else, such as a package, a log or the time */
export function sourcesOf(
  file: string,
  cells: readonly FileCell[],
  dependencies = dependenciesOf(file, cells),
): Sources | undefined {
  const { files, modules, imports, xstate, logs, unknowns } = dependencies
  if (unknowns.size + logs.size > 0) return undefined
  const nameOf = (path: string) => relative(dirname(resolve(file)), path).replaceAll(sep, '/')
  const code: Source[] = [
    ...cells.map(({ id, text }, index) => ({ name: `cell ${index + 1}`, uri: id, text, plain: plainCode(text) })),
    ...[...modules].map(([path, text]) => ({
      name: nameOf(path),
      uri: fileAddress(path),
      text,
      // Keep the comments of JavaScript files, because JSDoc may declare types.
      plain: isNotebook(path) || /\.[cm]?ts$/.test(path) ? plainCode(text) : verbatim(text),
    })),
  ]
  if (code.some(({ plain }) => isUnsteady(plain))) return undefined
  const facts = [
    ...imports.map(({ importer, specifier, found }) => [
      ...[nameOf(importer), specifier, nameOf(found.path)],
      isCode(found) ? compilerOptionsOf(found.path) : contentDigest(found.path),
    ]),
    ...[...xstate].map((path) => [basename(path), contentDigest(path)]),
  ]
  const text = digest(JSON.stringify(facts))
  return {
    sources: [...code, { name: 'imports', uri: 'imports', text, plain: verbatim(text) }],
    files,
    readsItself: code.some(({ plain }) => mayReadItself(plain)),
  }
}

function compilerOptionsOf(path: string): string {
  const config = tsconfigOf(path)
  return config ? JSON.stringify(config.options).replaceAll(dirname(config.path), '') : ''
}
