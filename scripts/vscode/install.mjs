/** Installs the browser VS Code, which is the build of VS Code inside code-server. */
import fs from 'node:fs'
import path from 'node:path'
import { installed } from '../install.mjs'
import { program } from '../programs.mjs'
import { installNewestServer } from './newest.mjs'

const version = '4.114.0'
/** From conda-forge's recipe, which has no build for Intel Macs. There the release's page gives the checksum. */
const checksums = {
  'linux-amd64': '97e4e828e2252ec261b6cb427eb6f1cd16196aea4ca346d6d2d1a34c9c246d86',
  'linux-arm64': 'ea917040a25881503ad314700b946f76b3bce9110c350b1f1cbbba6b8433ad47',
  'macos-arm64': '9a5616e7d1fded15dd76e00dd80aa31984078f36ef09e95e216d85ab3e8bcbc8',
}
const system = { linux: 'linux', darwin: 'macos' }[process.platform]
const processor = { x64: 'amd64', arm64: 'arm64' }[process.arch]
const releases = 'https://github.com/coder/code-server/releases'
const archive = {
  url: `${releases}/download/v${version}/code-server-${version}-${system}-${processor}.tar.gz`,
  sha256: checksums[`${system}-${processor}`],
  checksumsUrl: `${releases}/expanded_assets/v${version}`,
}

export const codeServer = program({ name: 'code-server', version, megabytes: 435, archive })
if (!system || !processor)
  codeServer.obstacles = () => [
    `There is no browser VS Code for ${process.platform} ${process.arch}. Install VS Code itself.`,
  ]

/** @returns {{ node: string, vscodeFolder: string }} the Node that its native modules are built for, and its files */
export function installServer() {
  if (process.env.PROTOCOL_NOTEBOOK_NEWEST_VSCODE) return installNewestServer()
  const folder = installed(codeServer)
  const isFromConda = fs.existsSync(path.join(folder, 'conda-meta'))
  return {
    node: path.join(folder, isFromConda ? 'bin/node' : 'lib/node'),
    vscodeFolder: path.join(folder, isFromConda ? 'share/code-server/lib/vscode' : 'lib/vscode'),
  }
}
