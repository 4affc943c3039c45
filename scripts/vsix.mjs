/** The extension as a package, as users install it. */
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { spawn } from 'cross-spawn'
import { repository } from './locations.mjs'
import { ownPlatform } from './nativeCompiler.mjs'

/** The platform of TypeScript 7 for each target of VS Code. It is linked statically, so it runs on Alpine, too. */
export const platforms = {
  'darwin-arm64': 'darwin-arm64',
  'darwin-x64': 'darwin-x64',
  'linux-arm64': 'linux-arm64',
  'linux-armhf': 'linux-arm',
  'linux-x64': 'linux-x64',
  'alpine-arm64': 'linux-arm64',
  'alpine-x64': 'linux-x64',
  'win32-arm64': 'win32-arm64',
  'win32-x64': 'win32-x64',
}

/** `undefined` on a platform for which VS Code has no name. */
export const ownTarget = Object.keys(platforms).find(
  (target) => platforms[target] === ownPlatform && target.startsWith('alpine') === fs.existsSync('/etc/alpine-release'),
)

/** Path of the package that `npm run package` makes. */
export function vsixFile(target = ownTarget ?? ownPlatform) {
  const { name, version } = JSON.parse(fs.readFileSync(path.join(repository, 'package.json'), 'utf8'))
  return path.join(repository, `${name}-${target}-${version}.vsix`)
}

/** Builds and packages the extension for this machine, and returns the path of the package. */
export async function packageVsix() {
  const child = spawn('npm', ['run', '--silent', 'package', '--', '--local'], {
    cwd: repository,
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const printed = child.stdout.toArray()
  const [status] = await once(child, 'exit')
  if (status !== 0 || !fs.existsSync(vsixFile()))
    throw new Error(`${(await printed).join('')}"npm run package" did not make the extension: see above.`)
  return vsixFile()
}
