/** The real clients and ORMs of test/support/clients, which are installed at their first use. */
import '../../../server/features/handlers/index.js'
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { projectFolder } from '../../../protocols/drivers/project.js'
import { importerIn } from '../../../server/runtime/execution/bundles.js'

const { clientsFolder: install } = await import(
  new URL('../../../../test/support/host/install.mjs', import.meta.url).href
)

/** The folder from which they are found. From now on, drivers find their packages there, too. */
export function clientsFolder(): string {
  const folder = install()
  Reflect.set(globalThis, projectFolder, folder)
  return folder
}

/** Inside `withDrivers`, the package gets the stand-ins, and keeps them for the rest of the process. */
// biome-ignore lint/suspicious/noExplicitAny: the compiler runs without these packages.
export const importClient = (specifier: string): Promise<any> => importerIn(clientsFolder())(specifier)

/** Writes a project that has these packages, and removes it when the process ends. @returns its folder */
export function projectWith(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-app-'))
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
  symlinkSync(join(clientsFolder(), 'node_modules'), join(folder, 'node_modules'), 'junction')
  for (const [name, text] of Object.entries({ 'package.json': '{ "type": "module" }', ...files })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
  return folder
}
