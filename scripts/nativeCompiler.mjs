/** TypeScript 7 is a native program. Its makers publish a package for each platform. */
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { installOnce, run } from './install.mjs'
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
export function compilerPackage(platform) {
  const name = `@typescript/typescript-${platform}`
  const folder = path.join(repository, 'node_modules', name)
  installOnce(
    folder,
    () => fs.existsSync(folder),
    () => download(name, folder),
  )
  return folder
}

function download(name, folder) {
  const { packages } = JSON.parse(fs.readFileSync(path.join(repository, 'package-lock.json'), 'utf8'))
  const { version, integrity } = packages[`node_modules/${name}`]
  const scratch = fs.mkdtempSync(`${folder}-`)
  try {
    run('npm', ['pack', `${name}@${version}`, '--prefer-offline', '--loglevel=error'], scratch)
    const [archive] = fs.readdirSync(scratch)
    const digest = createHash('sha512')
      .update(fs.readFileSync(path.join(scratch, archive)))
      .digest('base64')
    if (`sha512-${digest}` !== integrity) throw new Error(`${archive} does not have the checksum in package-lock.json`)
    run('tar', ['-xzf', archive], scratch)
    fs.renameSync(path.join(scratch, 'package'), folder)
  } finally {
    fs.rmSync(scratch, { recursive: true })
  }
}
