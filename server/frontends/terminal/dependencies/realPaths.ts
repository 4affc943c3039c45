/** Follows symbolic links, and remembers them, because a link with another target changes what a path means. */
import { lstatSync, readlinkSync } from 'node:fs'
import { dirname, join, parse, resolve, sep } from 'node:path'
import { unlessThrown } from '../../../common/util/errors.js'

export interface RealPath {
  /** Absolute path without links. There need not be such a file. */
  readonly path: string
  /** Real paths of the links on the way. */
  readonly links: readonly string[]
}

/** Maximum number of symbolic links to follow before assuming a cycle. Linux has the same limit. */
const maxLinks = 40

export function realPathOf(given: string): RealPath {
  const links: string[] = []
  const follow = (folder: string, rest: string): string => {
    const { root } = parse(rest)
    let at = root ? resolve(folder, root) : folder
    for (const name of rest.slice(root.length).split(sep === '/' ? '/' : /[\\/]/)) {
      at = join(at, name)
      const target = links.length < maxLinks ? targetOf(at) : undefined
      if (target === undefined) continue
      links.push(at)
      at = follow(dirname(at), target)
    }
    return at
  }
  return { path: follow('', resolve(given)), links }
}

function targetOf(path: string): string | undefined {
  return unlessThrown(() =>
    lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() ? readlinkSync(path) : undefined,
  )
}
