/** Finds out how the packages of a project are installed. */
import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'

/** Files that say which packages are installed, each with the command that adds a package. */
const addCommands = {
  'yarn.lock': 'yarn add',
  'pnpm-lock.yaml': 'pnpm add',
  'bun.lock': 'bun add',
  'bun.lockb': 'bun add',
  'package-lock.json': 'npm install',
  'npm-shrinkwrap.json': 'npm install',
}

export const lockFiles: readonly string[] = Object.keys(addCommands)

export const foldersFrom = (folder: string): string[] =>
  dirname(folder) === folder ? [folder] : [folder, ...foldersFrom(dirname(folder))]

/** The nearest folder with a lock file, from `folder` upwards. */
export const installationRoot = (folder: string): string | undefined =>
  foldersFrom(folder).find((each) => lockFiles.some((name) => existsSync(join(each, name))))

/** The command that adds a package to the project of a folder. */
export function addCommand(folder: string): string {
  const root = installationRoot(folder) ?? folder
  return Object.entries(addCommands).find(([name]) => existsSync(join(root, name)))?.[1] ?? 'npm install'
}
