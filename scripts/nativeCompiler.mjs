/** TypeScript 7 is a native program. Its makers publish a package for each platform. */
import fs from 'node:fs'
import path from 'node:path'
import { unpackNpmPackage } from './archives.mjs'
import { installed, lacking } from './install.mjs'
import { repository } from './locations.mjs'

/** TypeScript 6 has a command of the same name, so `node_modules/.bin/tsc` may be either. */
export const tsc = path.join(repository, 'node_modules/typescript-native/bin/tsc')

export const ownPlatform = `${process.platform}-${process.arch}`

/**
 * Copies the program, and the declarations that it expects beside itself.
 * @param {string} platform in the words of Node.js, such as `win32-x64`
 */
export function copyCompiler(platform, folder) {
  // Cells name their libraries, so they need no `full` one. But a package may refer to any other, such as the DOM's.
  const filter = (file) => !/\.(full\.d\.ts|sig)$/.test(file)
  fs.cpSync(path.join(compilerPackage(platform), 'lib'), folder, { recursive: true, filter })
}

/** @returns the folder of a platform's package. npm installs only this machine's, so another is added on demand. */
export const compilerPackage = (platform) => installed(compilerFor(platform))

/** @returns {import('./install.mjs').Installation} */
export function compilerFor(platform) {
  const name = `@typescript/typescript-${platform}`
  const folder = path.join(repository, 'node_modules', name)
  return {
    what: `TypeScript for ${platform} from npm`,
    folder,
    megabytes: 30,
    isInstalled: () => fs.existsSync(folder),
    obstacles: () => lacking('tar'),
    install() {
      const { packages } = JSON.parse(fs.readFileSync(path.join(repository, 'package-lock.json'), 'utf8'))
      const { version, integrity } = packages[`node_modules/${name}`]
      unpackNpmPackage(`${name}@${version}`, integrity, folder)
    },
  }
}
