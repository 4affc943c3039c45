/** Records the shard in a run's JSON document, and checks whether a set of documents adds up to complete runs. */

import { createHash } from 'node:crypto'
import { basename, dirname, join, relative, sep } from 'node:path'
import { listed } from '../../common/util/amounts.js'
import type { RunCommand } from './arguments/coreRows.js'
import { dependenciesOf } from './dependencies/dependencies.js'
import { realPathOf } from './dependencies/realPaths.js'
import { readNotebook } from './notebookFile.js'
import type { RunDocument, RunError, Shards } from './result.js'

/** @param all the notebooks that all shards share */
export function shardsOf(
  { shard, grep, changedSince, update }: RunCommand,
  all: readonly string[],
): Shards | undefined {
  if (!shard) return undefined
  // Use relative paths, because each computer may have the project in a different folder.
  const names = all.map((file) =>
    relative('', join(realPathOf(dirname(file)).path, basename(file))).replaceAll(sep, '/'),
  )
  // Hash the code, so that a stale result cannot pass for that of an edited notebook. Not with `--update`, which edits
  // the notebooks itself.
  const code = update ? [] : all.map(codeIn)
  const selection = createHash('sha256')
    .update(JSON.stringify([names, grep, code]))
    .digest('hex')
    .slice(0, 16)
  const mustMatch = grep !== undefined && changedSince === undefined
  return { numbers: [shard.number], count: shard.count, selection, ...(mustMatch && { grep }) }
}

/** The code of a notebook and of the files that it imports, except those that it writes itself. */
function codeIn(file: string): string[] {
  const notebook = readNotebook(file)
  if (typeof notebook === 'string') return []
  const { modules, written } = dependenciesOf(file, notebook.cells)
  const imported = [...modules].flatMap(([path, text]) => (written.has(path) ? [] : text))
  return [...notebook.cells.map(({ text }) => text), ...imported].map((text) => text.replaceAll('\r\n', '\n'))
}

export interface FileDocument extends RunDocument {
  readonly file: string
}

/** Name of the only error that a later `merge` can resolve, by adding the missing shards. */
export const missingShard = 'MissingShard'

/**
 * @returns `undefined` if every shard of every run is present exactly once. Otherwise the error and, if shards are
 *   merely missing, those that are present.
 */
export function faultOfShards(documents: readonly FileDocument[]): { error: RunError; shards?: Shards } | undefined {
  const wrong = (message: string) => ({ error: { name: 'InputError', message } })
  const runs: Run[] = []
  for (const document of documents) {
    const { file, shards } = document
    if (!shards) continue
    let run = runs.find(({ count, selection }) => count === shards.count && selection === shards.selection)
    if (!run) {
      run = { ...shards, file, files: new Map(), notebooks: [] }
      runs.push(run)
    }
    for (const number of shards.numbers) {
      const other = run.files.get(number)
      if (other) return wrong(`${other} and ${file} both have shard ${number}/${run.count}; name only one of them.`)
      run.files.set(number, file)
    }
    run.notebooks.push(...document.notebooks.map((notebook) => notebook.file))
  }
  // Look for two incompatible runs. Complete runs of different notebooks may be merged, just like unsharded runs.
  const stranger = runs.flatMap((run, index) => runs.slice(0, index).map((other) => [other, run])).find(areAtOdds)
  if (stranger) {
    const [first, other] = stranger
    const why =
      first.count === other.count
        ? 'their runs had other notebooks, other code or another --grep'
        : `one run had ${first.count} shards, the other ${other.count}`
    return wrong(`${first.file} and ${other.file} do not belong together, because ${why}; name the shards of one run.`)
  }
  const [run] = runs
  if (run && !isWhole(run)) {
    const { count, selection, grep } = run
    const numbers = [...run.files.keys()].sort((one, other) => one - other)
    const shards = { numbers, count, selection, ...(grep !== undefined && { grep }) }
    return { error: { name: missingShard, message: missingText(run) }, shards }
  }
  const unmatched = runs.find(({ grep, notebooks }) => grep !== undefined && notebooks.length === 0)
  return unmatched && wrong(`No notebook runs a protocol whose name contains "${unmatched.grep}".`)
}

interface Run extends Omit<Shards, 'numbers'> {
  /** File of the run's first JSON document. */
  readonly file: string
  /** Files of the run's JSON documents, by shard number. */
  readonly files: Map<number, string>
  readonly notebooks: string[]
}

const isWhole = ({ files, count }: Run): boolean => files.size === count

const areAtOdds = ([one, other]: readonly Run[]): boolean =>
  !isWhole(one) || !isWhole(other) || one.notebooks.some((file) => other.notebooks.includes(file))

const maxNamed = 10

function missingText({ files, count }: Run): string {
  const named: string[] = []
  for (let number = 1; number <= count && named.length < maxNamed; number++)
    if (!files.has(number)) named.push(`${number}/${count}`)
  const more = count - files.size - named.length
  return named.length === 1
    ? `Shard ${named[0]} is missing; name its result, too.`
    : `Shards ${listed(more > 0 ? [...named, `${more} more`] : named)} are missing; name their results, too.`
}
