/** Finds the notebooks whose results may differ since a commit. */

import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { basename, dirname, join, resolve, sep } from 'node:path'
import { lockFiles } from '../../../runtime/language/project/packageManager.js'
import { isInstalled } from '../../../runtime/language/project/tsconfigs.js'
import { dependenciesOf, manifests } from './dependencies.js'
import { realPathOf } from './realPaths.js'

/**
 * The notebooks that may be affected by changes since the merge base with `since`, including uncommitted changes. A
 * notebook is left out only if Git knows that all it depends on is unchanged.
 *
 * @returns the reason if Git cannot say what has changed
 */
export function changedNotebooks(notebooks: readonly string[], since: string): string[] | string {
  const changes = GitChanges.since(since)
  if (typeof changes === 'string') return changes
  if ([...changes.changed].some(concernsAll)) return [...notebooks]
  return notebooks.filter((notebook) => isConcerned(notebook, changes))
}

/**
 * True for a file whose change affects every notebook: any package manifest or lock file, and VS Code's settings, which
 * configure the lint.
 */
const concernsAll = (path: string): boolean => isManifest(path) || path.endsWith(join(sep, '.vscode/settings.json'))

const isManifest = (path: string): boolean => manifests.includes(basename(path))

function isConcerned(notebook: string, changes: GitChanges): boolean {
  const { files, imports, logs, unknowns } = dependenciesOf(notebook)
  if (unknowns.size > 0 || [...logs].some((log) => !files.get(log))) return true
  const read = new Set([resolve(notebook), ...imports.map(({ found }) => found.path), ...logs])
  const isLocked = [...files.keys()].some((path) => lockFiles.includes(basename(path)) && changes.isTracked(path))
  // Symbolic links on the way to the repository, such as `/tmp` on macOS, need not be tracked by Git.
  const wayIn = realPathOf(notebook).links.filter((link) => !link.startsWith(join(changes.root, sep)))
  return [...files].some(([asked, stamp]) => {
    const { path, links } = realPathOf(asked)
    if ([path, ...links].some((each) => changes.isChanged(each))) return true
    // Git ignores `node_modules`, but a change there also changes a manifest. A link that leads out of `node_modules`
    // is trusted only if a tracked lock file pins its target.
    const isManaged = (each: string) => isInstalled(`${each}${sep}`) && (isLocked || isInstalled(path))
    const isExempt = !read.has(asked) && (isInstalled(path) || isManifest(path))
    if (isExempt || (isInstalled(asked) && !stamp)) return false
    const existing = [...links.filter((link) => !wayIn.includes(link) && !isManaged(link)), ...(stamp ? [path] : [])]
    return !existing.every((each) => changes.isTracked(each))
  })
}

/**
 * Asks Git which files are as they were in a commit, also in submodules.
 * The files that differ from a commit. All paths are absolute, with symbolic links resolved.
 */
class GitChanges {
  /** Files and links that differ from the commit or are new, and folders whose whole content may differ. */
  readonly changed = new Set<string>()
  readonly #tracked = new Set<string>()
  /** The changed paths, case-folded and Unicode-normalised, because some file systems ignore those differences. */
  readonly #folded = new Set<string>()

  private constructor(readonly root: string) {}

  /**
   * Changes since the merge base of `ref` and HEAD, including uncommitted ones.
   * @returns the reason if Git cannot say what has changed
   */
  static since(ref: string): GitChanges | string {
    const top = git(['rev-parse', '--show-toplevel'])?.replace(/\n$/, '')
    if (top === undefined) return 'This folder is in no Git repository, so --changed-since cannot be used.'
    // Reject a ref that begins with a dash, which Git would parse as an option.
    const commit = ref.startsWith('-') ? undefined : git(['merge-base', ref, 'HEAD'])?.trim()
    if (!commit) return `Git knows no common commit with "${ref}". In a pipeline, fetch the whole history first.`
    const changes = new GitChanges(realPathOf(top).path)
    return changes.#add(changes.root, commit, process.env)
      ? changes
      : `Git cannot list the changes since "${ref}". See what git diff ${commit} says.`
  }

  /** True if the file, or a folder above it, has changed. A folder may have been a link or a submodule before. */
  isChanged(path: string): boolean {
    return this.#folded.has(folded(path)) || (dirname(path) !== path && this.isChanged(dirname(path)))
  }

  /** False for files about which Git says nothing: those that it ignores, and those outside of the repository. */
  isTracked(path: string): boolean {
    return this.#tracked.has(path)
  }

  /** Adds the files of a repository. @returns false if Git fails */
  #add(root: string, commit: string, env: NodeJS.ProcessEnv): boolean {
    const list = (...args: string[]) =>
      git(['-C', root, ...args], env)
        ?.split('\0')
        .slice(0, -1)
    const index = list('ls-files', '--stage', '-v', '-z')
    const added = list('ls-files', '--others', '--exclude-standard', '-z')
    const differing = list('diff', '--name-only', '--no-renames', '--ignore-submodules=dirty', '-z', commit, '--')
    if (!index || !added || !differing) return false
    const changed = new Set([...added, ...differing])
    for (const entry of index) {
      const [tag, mode] = entry.split(' ', 2)
      const name = entry.slice(entry.indexOf('\t') + 1)
      if (mode === submoduleMode) {
        const folder = join(root, name)
        const before = git(['-C', root, 'rev-parse', '--verify', '--quiet', `${commit}:${name}`], env)?.trim()
        if (before && existsSync(join(folder, '.git')) && this.#add(folder, before, withoutRepository(env)))
          changed.delete(name)
        else changed.add(name)
      } else if (tag === 'H') this.#tracked.add(join(root, name))
      // Git does not check files marked `assume-unchanged` or `skip-worktree`, so they may have changed unnoticed.
      else this.#folded.add(folded(join(root, name)))
    }
    for (const name of changed) {
      this.changed.add(resolve(root, name))
      this.#folded.add(folded(resolve(root, name)))
    }
    return true
  }
}

const submoduleMode = '160000'

const folded = (path: string): string => path.normalize().toLowerCase()

/**
 * Removes variables such as GIT_DIR. Git sets them in hooks, and in a submodule they would select the outer repository.
 */
function withoutRepository(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const local = git(['rev-parse', '--local-env-vars'])?.split('\n') ?? []
  return Object.fromEntries(Object.entries(env).filter(([name]) => !local.includes(name) || /_CONFIG/.test(name)))
}

/** @returns the output of Git; `undefined` if it fails */
function git(args: readonly string[], env = process.env): string | undefined {
  const { status, stdout } = spawnSync('git', args, { encoding: 'utf8', maxBuffer: 2 ** 28, env })
  return status === 0 ? stdout : undefined
}
