/** TypeScript 7 is a native program. Its makers publish a package for each platform. */
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { pipeline } from 'node:stream/promises'
import { createGunzip } from 'node:zlib'
import { unpackTar } from 'modern-tar/fs'
import { run } from './install.mjs'
import { repository, scratchFolder } from './locations.mjs'

/** TypeScript 6 has a command of the same name, so `node_modules/.bin/tsc` may be either. */
export const tsc = path.join(repository, 'node_modules/typescript-native/bin/tsc')

export const ownPlatform = `${process.platform}-${process.arch}`

/**
 * Copies the program, and the declarations that it expects beside itself.
 * @param {string} platform in the words of Node.js, such as `win32-x64`
 */
export async function copyCompiler(platform, folder) {
  const name = `@typescript/typescript-${platform}`
  const installed = path.join(repository, 'node_modules', name)
  const lib = path.join(fs.existsSync(installed) ? installed : await download(name), 'lib')
  // Cells name their libraries, so they need no `full` one. But a package may refer to any other, such as the DOM's.
  fs.cpSync(lib, folder, { recursive: true, filter: (file) => !/\.(full\.d\.ts|sig)$/.test(file) })
}

/** @returns a temporary folder with the package, exactly as the lock file has it */
async function download(name) {
  const { packages } = JSON.parse(fs.readFileSync(path.join(repository, 'package-lock.json'), 'utf8'))
  const { version, integrity } = packages[`node_modules/${name}`]
  const folder = scratchFolder('protocol-notebook-compiler')
  process.once('exit', () => fs.rmSync(folder, { recursive: true, force: true }))
  run('npm', ['pack', `${name}@${version}`, '--prefer-offline', '--loglevel=error'], folder)
  const archive = fs.readFileSync(path.join(folder, fs.readdirSync(folder)[0]))
  if (`sha512-${createHash('sha512').update(archive).digest('base64')}` !== integrity)
    throw new Error(`The download of ${name} does not have the checksum in package-lock.json`)
  await pipeline([archive], createGunzip(), unpackTar(folder))
  return path.join(folder, 'package')
}
