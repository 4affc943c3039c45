/**
 * Loads a protocol from a notebook or a TypeScript file into this process, without a kernel. Cells run only for their
 * declarations: they do not check, simulate or display anything.
 */

import { readFileSync } from 'node:fs'
import { basename, dirname, resolve } from 'node:path'
import { readText } from '../../../notebooks/format/index.js'
import { isProtocol, type Protocol } from '../../../protocols/model/index.js'
import { listed } from '../../common/util/amounts.js'
import { factsOf } from '../language/cellFacts.js'
import { analyseCells } from '../language/cells.js'
import { codeCellsOf, isNotebook } from '../language/notebookFile.js'
import { withChangingCells, withUsedCells } from '../language/sideEffects/neededCells.js'
import { answerTo } from './compile/answers.js'
import { cellsOfFile } from './compile/importedNotebook.js'
import { librariesWith } from './kernel/libraries.js'
import { SourceError } from './kernel/stacks.js'
import { Modules } from './modules/modules.js'
import type { Exports } from './modules/packages.js'
import { localSources } from './modules/sources.js'

export interface LoadedProtocol {
  readonly protocol: Protocol
  /** What `--protocol` calls it: the variable that holds it, or else its name, with `#2` for the second of that name. */
  readonly label: string
}

/**
 * @param file notebook, or module that exports protocols
 * @param wanted label or declared name of the protocol. Default: the only protocol, apart from variants that `with`
 *   makes and those that no variable holds; of several, the one whose variable is named like the file
 * @throws Error whose message says what to do
 */
export async function loadProtocol(file: string, wanted?: string): Promise<LoadedProtocol> {
  const path = resolve(file)
  const text = textOf(path, file)
  const { held, failure } = await evaluate(path, wanted)
  const cells = analyseCells(isNotebook(path) ? codeCellsOf(text) : [{ id: path, text }])
  const isVariant = ({ label }: LoadedProtocol) =>
    cells.some((cell) => factsOf(cell).variables.some(({ name, kind }) => name === label && kind === 'variant'))
  const isWanted = ({ label, protocol }: LoadedProtocol) => wanted === label || wanted === protocol.name
  const meant = held.filter(wanted === undefined ? (each) => held.length === 1 || !isVariant(each) : isWanted)
  if (meant.length === 1) return meant[0]
  const namesake = meant.find(({ label }) => label === basename(path).split('.')[0])
  if (namesake && wanted === undefined) return namesake
  const unheld = failure ? [] : await unheldProtocols(path)
  const chosen = meant.length > 0 ? meant : unheld.filter(({ label }) => wanted === undefined || wanted === label)
  if (chosen.length === 1) return chosen[0]
  const known = [
    ...held.map(({ label, protocol }) => `${label} ("${protocol.name}")`),
    ...unheld.map(({ label }) => `"${label}"`),
  ]
  if (known.length > 0 && (wanted === undefined || chosen.length > 1))
    throw new Error(`Use --protocol to choose a protocol of ${file}: ${listed(known)}.`)
  if (failure) throw failure
  if (known.length > 0) throw new Error(`${file} declares no protocol "${wanted}"; it has ${listed(known)}.`)
  throw new Error(`${file} declares no protocol. Add one, as in const raft = protocol({ ... }).`)
}

/**
 * Runs a file, or the cells that a variable needs.
 *
 * @param used if given, calls such as `check(...)` are evaluated, too, and it receives their protocols
 * @returns the protocols that variables hold, and the first error
 */
async function evaluate(
  path: string,
  variable: string | undefined,
  used?: Set<Protocol>,
): Promise<{ held: LoadedProtocol[]; failure: unknown }> {
  const modules = modulesFor(path, used)
  const found = new Map<string, LoadedProtocol>()
  let failure: unknown
  for (const { source, mayDeclare } of sourcesIn(path, variable)) {
    try {
      for (const [label, protocol] of Object.entries((await modules.load(source)) as Exports)) {
        if (mayDeclare && isProtocol(protocol)) found.set(label, { label, protocol })
      }
    } catch (error) {
      failure ??= error
    }
  }
  return { held: [...found.values()], failure }
}

/** Protocols that cells use although no variable holds them, as in `check(flags(2))`. */
async function unheldProtocols(path: string): Promise<LoadedProtocol[]> {
  if (!isNotebook(path)) return []
  const used = new Set<Protocol>()
  const { held } = await evaluate(path, undefined, used)
  const all = [...held]
  for (const protocol of used) {
    if (held.some((each) => each.protocol === protocol)) continue
    const { name } = protocol
    const namesakes = all.filter((each) => each.protocol.name === name || each.label === name).length
    all.push({ protocol, label: namesakes === 0 ? name : `${name}#${namesakes + 1}` })
  }
  return all.slice(held.length)
}

function textOf(path: string, file: string): string {
  try {
    return readText(readFileSync(path), file)
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    if (code === 'ENOENT') throw new Error(`There is no file ${file}.`)
    if (code === 'EISDIR') throw new Error(`${file} is a folder. Name a notebook or a .ts file in it.`)
    throw new Error(`${file} cannot be read: ${message}`)
  }
}

/** Specifiers of the parts of a file that may declare the protocol or that determine its values, in their order. */
function sourcesIn(path: string, wanted: string | undefined): { source: string; mayDeclare: boolean }[] {
  if (!isNotebook(path)) return [{ source: `./${basename(path)}`, mayDeclare: true }]
  const cells = cellsOfFile(path)
  const declaring = cells.findLast(({ declarations }) => declarations.some(({ name }) => name === wanted))
  // The protocol is used after all cells, so those below its declaration may change it, too.
  const use = { id: 'use', text: wanted ?? '' }
  const changing = declaring ? withChangingCells([...cells, use], [declaring, use], { folder: dirname(path) }) : cells
  const needed = withUsedCells(cells, changing)
  return needed.map(({ id }) => ({
    source: `./${basename(path)}#${id}`,
    mayDeclare: !declaring || id === declaring.id,
  }))
}

function modulesFor(path: string, used: Set<Protocol> | undefined): Modules {
  const record = (subject: unknown) => {
    if (subject !== blank && isProtocol(subject)) used?.add(subject)
    return blank
  }
  const libraries = new Map(librariesWith((_, subject) => record(subject), record))
  libraries.set('protocol-notebook', { ...libraries.get('protocol-notebook'), plot: blank })
  const sources = localSources(async (question) => {
    const isOwnCell = 'source' in question && question.source.startsWith(`${path}#`)
    const result = answerTo(question, path, used !== undefined && isOwnCell)
    if ('error' in result) throw new SourceError(result.error)
    return result.answer
  })
  return new Modules(dirname(path), libraries, libraries, sources)
}

/**
 * A placeholder report. A cell may declare a protocol and then read the report of its check, so every member of the
 * placeholder is a placeholder too.
 */
const blank: object = new Proxy(() => {}, {
  get: (_, key) => {
    if (key === 'then') return undefined
    if (key === Symbol.iterator) return () => [].values()
    return key === Symbol.toPrimitive ? () => '' : blank
  },
  apply: () => blank,
})
