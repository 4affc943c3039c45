/** Loads `protocol-notebook/drivers` into a kernel. It is a bundle of its own, so that other notebooks do not pay for it. */
import { existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { compileFunction } from 'node:vm'
import { projectFolder } from '../../../../protocols/drivers/project.js'
import { driversScript } from '../../../engine/code/scripts.js'
import { importerIn } from '../bundles.js'
import { type Exports, viewOf } from './packages.js'

let drivers: Exports | undefined

/**
 * @param own the kernel's libraries, which the bundle gets in place of the installed ones
 * @param folder where the project's packages are found
 */
export async function loadDrivers(own: ReadonlyMap<string, Exports>, folder: string): Promise<Exports> {
  Reflect.set(globalThis, projectFolder, folder)
  if (drivers) return drivers
  const filename = join(import.meta.dirname, 'drivers.cjs')
  // The kernel of a checkout may run from its compiled modules.
  if (!existsSync(filename))
    return viewOf(await importerIn(import.meta.dirname)('../../../../protocols/drivers/index.js'))
  const module = { exports: {} }
  const require = (specifier: string): unknown =>
    own.get(specifier === './api.cjs' ? 'protocol-notebook' : specifier) ?? createRequire(filename)(specifier)
  const names = { module, exports: module.exports, require, __filename: filename, __dirname: dirname(filename) }
  compileFunction(readFileSync(filename, 'utf8'), Object.keys(names), { filename: driversScript() })(
    ...Object.values(names),
  )
  drivers = module.exports
  return drivers
}
