/** Chooses the notebooks that a command examines. */
import { changedNotebooks } from './dependencies/changedNotebooks.js'
import { notebookPaths } from './notebookPaths.js'

/** Shard `number` (from 1) of `count`, as in `--shard 2/4`. */
export interface Shard {
  readonly number: number
  readonly count: number
}

export interface NotebookChoice {
  /** Notebooks, folders and patterns. */
  readonly files: readonly string[]
  /** A Git revision. Only the notebooks affected by changes since then are examined. Default: all notebooks. */
  readonly changedSince?: string
  /** Part of the notebooks that is examined. Default: all notebooks. */
  readonly shard?: Shard | undefined
}

/**
 * Paths of the notebooks. Each notebook belongs to exactly one shard.
 * @returns the reason if they cannot be chosen
 */
export function chosenNotebooks({ files, changedSince, shard }: NotebookChoice): string[] | string {
  const all = notebookPaths(files)
  const found = changedSince === undefined ? all : changedNotebooks(all, changedSince)
  return typeof found === 'string' ? found : inShard(found, shard)
}

export const inShard = (notebooks: readonly string[], shard: Shard | undefined): string[] =>
  notebooks.filter((_, index) => !shard || index % shard.count === shard.number - 1)
