/** Finds TypeScript 7, which is a native program. */
import { spawnSync } from 'node:child_process'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads'
import { once } from 'es-toolkit'
import { unlessThrown } from '../../../common/util/errors.js'

const platform = `${process.platform}-${process.arch}`

/** Keys of the environment data that later threads inherit. */
const foundCompiler = 'protocol-notebook:compiler'
export const checksOnce = 'protocol-notebook:checksOnce'

export const typesAreOff =
  `Types are off, because TypeScript for ${platform} is missing or cannot start. ` +
  'Install the VSIX for this platform, or the npm package with its optional dependencies.'

/**
 * A build has the program beside its bundles. npm's package leaves it out, and depends on that of its makers.
 * @returns `undefined` if neither can be executed
 */
export const compilerPath = once((): string | undefined => {
  if (getEnvironmentData(foundCompiler)) return getEnvironmentData(foundCompiler) as string
  const name = process.platform === 'win32' ? 'tsc.exe' : 'tsc'
  const manifest = `@typescript/typescript-${platform}/package.json`
  const installed = unlessThrown(() => join(createRequire(import.meta.url).resolve(manifest), '../lib', name))
  const found = [join(import.meta.dirname, 'compiler', name), installed].find(
    (path) => path && spawnSync(path, ['--version'], { stdio: 'ignore', windowsHide: true }).status === 0,
  )
  if (found) setEnvironmentData(foundCompiler, found)
  return found
})
