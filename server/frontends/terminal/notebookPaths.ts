/** Finds the notebooks that the arguments of a command mean: files, folders and patterns. */
import { existsSync, lstatSync, readdirSync, realpathSync, statSync } from 'node:fs'
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path'
import { globSync, type Path } from 'glob/raw'
import { unlessThrown } from '../../common/util/errors.js'

const allNotebooks = '**/*.protocol.md'

/** True if a path has `*`, `?` or alternatives such as `{raft,paxos}`. */
export const isPattern = (path: string): boolean => /[*?]|\{[^{}]*,[^{}]*\}/.test(path)

/**
 * Paths of the notebooks, in the order of the arguments. A file that exists is never a pattern. An argument that
 * matches no notebook is kept, so that an error is reported for it. So is a folder that cannot be read.
 */
export function notebookPaths(paths: readonly string[]): string[] {
  const found: string[] = []
  const known = new Set<string>()
  for (const path of paths) {
    const inside = !existsSync(path) ? matching(path) : statSync(path).isDirectory() ? filesIn(path, allNotebooks) : []
    // A notebook runs once, even if a folder and a pattern contain it.
    for (const file of inside.length === 0 ? [path] : inside.filter((each) => !known.has(resolve(each)))) {
      found.push(file)
      known.add(resolve(file))
    }
  }
  return found
}

/** All notebooks in a folder and the folders in it, except hidden folders and `node_modules`. */
export const notebooksIn = (folder: string): string[] => filesIn(folder, allNotebooks).filter(mayBeNotebook)

const matching = (path: string): string[] => [...new Set(withoutBraces(path).flatMap((part) => filesOf(part, path)))]

/** @param pattern one result of expanding the braces in `argument` */
function filesOf(pattern: string, argument: string): string[] {
  // A backslash separates folders on every system, so that one script serves all of them.
  const slashed = pattern.replaceAll('\\', '/').replace(/(?<=.)\/+$/, '')
  const name = slashed.split('/').at(-1) ?? ''
  const isFolder = isPattern(argument) && /^[^.*?]+$/.test(name)
  const whole = name === '**' ? `${slashed}/*.protocol.md` : isFolder ? `${slashed}/**/*` : slashed
  // Try brackets literally first: folders such as app/[id] are more common than character classes such as [12].
  const literal = filesIn('', whole.replaceAll('[', '[[]'))
  return literal.length === 0 && whole.includes('[') ? filesIn('', whole) : literal
}

/**
 * Markdown files that match a pattern, and unreadable folders that may have some. Their order is the same on every
 * system, because shards depend on it.
 */
function filesIn(folder: string, pattern: string): string[] {
  const unreadable = new Set<string>()
  function reading<T>(path: string, read: () => T): T {
    try {
      return read()
    } catch (error) {
      if (/^(EACCES|EPERM|EIO)$/.test(Object(error).code)) unreadable.add(path)
      throw error
    }
  }
  const files = globSync(pattern, {
    cwd: resolve(folder),
    absolute: true,
    follow: true,
    nobrace: true,
    noext: true,
    fs: {
      readdirSync: (path, options) => reading(path, () => readdirSync(path, options)),
      lstatSync: (path) => reading(dirname(path), () => lstatSync(path)),
    },
    ignore: { childrenIgnored: skippedBy(pattern) },
  }).filter((file) => /\.(md|markdown)$/.test(file) && mayBeNotebook(file))
  return [...withoutAliases(files), ...unreadable]
    .map((file) => (isAbsolute(folder || pattern) ? file : relative('', file) || '.'))
    .sort(inPortableOrder)
}

/** True for a file, and for a broken link, so that the link is reported instead of silently skipped. */
const mayBeNotebook = (path: string): boolean =>
  unlessThrown(() => statSync(path).isFile()) ?? path.endsWith('.protocol.md')

const packageFolders = ['node_modules', 'bower_components', 'jspm_packages']

const packageDepth = (path: string): number => path.split('/').filter((name) => packageFolders.includes(name)).length

/**
 * Returns a test for folders to skip: package folders that the pattern does not name, and, to break cycles, links to a
 * folder that a shallower link already leads to.
 */
function skippedBy(pattern: string): (folder: Path) => boolean {
  const depths = new Map<Path | undefined, number>()
  return (folder) => {
    if (packageFolders.includes(folder.name) && packageDepth(folder.relativePosix()) > packageDepth(pattern))
      return true
    if (!folder.isSymbolicLink()) return false
    const target = folder.realpathSync()
    if (folder.depth() > (depths.get(target) ?? Number.POSITIVE_INFINITY)) return true
    depths.set(target, folder.depth())
    return false
  }
}

/** Of the paths that lead to one file through links to folders, keeps the shortest. */
function withoutAliases(files: readonly string[]): string[] {
  const longestFirst = [...files].sort(shortestFirst).reverse()
  return [...new Map(longestFirst.map((file) => [join(realpathSync(dirname(file)), basename(file)), file])).values()]
}

const shortestFirst = (one: string, other: string): number =>
  one.split(sep).length - other.split(sep).length || inPortableOrder(one, other)

function inPortableOrder(one: string, other: string): number {
  const [first, second] = [one.replaceAll(sep, '/'), other.replaceAll(sep, '/')]
  return first < second ? -1 : Number(first > second)
}

/** Expands braces, keeping their order: `{b,a}.md` becomes `b.md` and `a.md`. */
function withoutBraces(pattern: string): string[] {
  const [, before = '', inside, after = ''] = /^(.*?)\{([^{}]*,[^{}]*)\}(.*)$/s.exec(pattern) ?? []
  return inside === undefined ? [pattern] : inside.split(',').flatMap((part) => withoutBraces(before + part + after))
}
