/** Finds everything that the results of a notebook depend on, if that can be known from its text. */
import { createHash } from 'node:crypto'
import { existsSync, readFileSync, statSync } from 'node:fs'
import { dirname, relative, resolve, sep } from 'node:path'
import { readText } from '../../../notebooks/format/index.js'
import { cellFunctions } from '../../execution/cellFunctions.js'
import { usesHarmlessNames } from '../../execution/compile/harmless.js'
import { analyseCells, type LinkedCell, linkCells, parseCell } from '../../language/cells.js'
import { codeCellsOf, codeOf, isNotebook } from '../../language/notebookFile.js'
import { type PlainCode, plainCode, verbatim } from '../../language/plainCode.js'
import { findImport } from '../../language/project/findImport.js'
import { isCode } from '../../language/project/importGraph.js'
import { tsconfigOf } from '../../language/project/tsconfigs.js'
import { fileAddress } from '../../wire/editor/fileAddress.js'
import type { FileCell } from '../notebookFile.js'

/** The text of a cell, or of a file that a cell imports. */
export interface Source {
  /** Name that is the same wherever the notebook lies. */
  readonly name: string
  /** URI that reports have for positions in this text. */
  readonly uri: string
  readonly text: string
  readonly plain: PlainCode
}

/** Functions of the kit whose results depend only on their arguments. */
const computing: readonly string[] = ['check', 'frontier', 'simulate', 'sweep', 'replay', 'conforms', 'show']

/**
 * Code with other results at other times, on other machines or after other runs. Globals such as `process` are not
 * here, because {@link usesHarmlessNames} knows the few that a cell may use.
 */
const changing = new RegExp(
  [
    // They read files, start programs or wait for a user.
    String.raw`\b(?:${cellFunctions.filter((name) => !computing.includes(name)).join('|')}|checkpoint)\b`,
    String.raw`\b(?:Date|Intl|import\s*\.\s*meta)\b`,
    // Ways to a global without its name: `declare const process`, `import fs = require('fs')`, `f.constructor('...')`.
    String.raw`\b(?:declare|require)\b|(?:\.\s*|['"\x60])constructor\b`,
    // Only `Math.name` shows that the function is not `Math.random`.
    String.raw`\bMath\b(?!\s*\.\s*(?!random\b)\w)`,
    // How long a search takes, and how often it reports its progress.
    String.raw`\.\s*(?:seconds|memoryBytes|statesPerSecond|eventsPerSecond|threads)\b|\bprogress\s*[(:,}]`,
  ].join('|'),
)

export interface Sources {
  /** The cells, and all files that they import. */
  readonly sources: readonly Source[]
  /** Paths that decide what the imports mean, with the digests of their files; `''` if there is no such file. */
  readonly files: ReadonlyMap<string, string>
}

export const digest = (content: string | Buffer): string => createHash('sha256').update(content).digest('hex')

/** True if the files are the same as when the sources were read. */
export const areUnchanged = (files: Sources['files']): boolean =>
  [...files].every(([path, content]) => digestOfFile(path) === content)

const digestOfFile = (path: string): string =>
  existsSync(path) && statSync(path).isFile() ? digest(readFileSync(path)) : ''

/** @returns `undefined` if the results may depend on anything else, such as a package, a file or the time */
export function sourcesOf(file: string, cells: readonly FileCell[]): Sources | undefined {
  const folder = dirname(resolve(file))
  const sources = new Map<string, Source>()
  const files = new Map<string, string>()
  const nameOf = (path: string) => relative(folder, path).replaceAll(sep, '/')
  /** Adds something that is no code, and on which the results depend. */
  const addFact = (name: string, text: string): boolean => {
    sources.set(name, { name, uri: name, text, plain: verbatim(text) })
    return true
  }
  const add = (source: Source, path: string, parsed: readonly LinkedCell[]): boolean => {
    sources.set(source.uri, source)
    return !changing.test(source.plain.text) && parsed.every((cell) => isKnown(cell, path))
  }
  const isKnown = (cell: LinkedCell, path: string): boolean =>
    cell.syntax.length === 0 &&
    usesHarmlessNames(cell, new Set(cell.uses.map(({ name }) => name))) &&
    cell.imports.every(({ specifier, dynamic }) => !dynamic && addImported(specifier, path))
  const addImported = (specifier: string, importer: string): boolean => {
    if (specifier === 'protocol-notebook') return true
    // A new file may take the place of another one.
    const consulted = new Set<string>()
    const found = findImport(specifier, importer, consulted)
    const config = found.kind === 'file' ? tsconfigOf(found.path, consulted) : undefined
    for (const path of consulted) if (!files.has(path)) files.set(path, digestOfFile(path))
    if (found.kind === 'xstate') return !found.copy || addFact(`XState of ${nameOf(importer)}`, found.copy.version)
    if (found.kind !== 'file') return false
    const { path } = found
    const [name, uri] = [nameOf(path), fileAddress(path)]
    if (!files.has(path)) files.set(path, digestOfFile(path))
    if (!specifier.startsWith('.')) addFact(`${specifier} in ${nameOf(importer)}`, name)
    if (!isCode(found)) return addFact(`content of ${name}`, files.get(path) ?? '')
    if (sources.has(uri)) return true
    const text = readText(readFileSync(path), path)
    if (isNotebook(path)) {
      const code = codeOf(text)
      return add({ name, uri, text: code, plain: plainCode(code) }, path, analyseCells(codeCellsOf(text)))
    }
    if (config) addFact(`options of ${name}`, JSON.stringify(config.options).replaceAll(dirname(config.path), ''))
    // Comments of JavaScript may declare types. JSX calls a package that the file need not import.
    const plain = /\.[cm]?ts$/.test(path) ? plainCode(text) : verbatim(text)
    return !/\.[jt]sx$/.test(path) && add({ name, uri, text, plain }, path, linkCells([parseCell({ id: uri, text })]))
  }
  const areKnown = analyseCells(cells).every((cell, index) => {
    const { id, text } = cell
    return add({ name: `cell ${index + 1}`, uri: id, text, plain: plainCode(text) }, resolve(file), [cell])
  })
  return areKnown ? { sources: [...sources.values()], files } : undefined
}
