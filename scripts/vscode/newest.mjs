/** Installs the newest browser VS Code, for the long tests. It comes from npm, because conda-forge lags behind. */
import path from 'node:path'
import { unpackNpmPackage } from '../archives.mjs'
import { installed, lacking, run } from '../install.mjs'
import { inPrograms, nodeProgram } from '../programs.mjs'

const version = '4.139.1'
/** From `npm view code-server@VERSION dist.integrity`. */
const integrity = 'sha512-fUYvJVdz4ZoVJfakGiGWXFMpF8K1ObsrpGvX17ZxNpKOzdNHs7lANT670JTr4ZhA8DnWqyvvmFG/d3HV9Yy6ew=='
/** The package has no lock file that npm reads, so a date pins its dependencies. */
const publishedBefore = '2027-01-01'
const vscode = 'package/lib/vscode'

export const nodeOfNewestServer = nodeProgram('24.16.0')

export const newestServer = inPrograms(`code-server-${version}-npm`, {
  what: 'the newest code-server from npm',
  megabytes: 600,
  obstacles: () => lacking('tar'),
  install(folder) {
    unpackNpmPackage(`code-server@${version}`, integrity, path.join(folder, 'package'))
    // The scripts would compile native modules, such as Kerberos, that no test needs.
    const flags = ['--ignore-scripts', '--omit=dev', '--legacy-peer-deps', `--before=${publishedBefore}`]
    const quiet = ['--no-audit', '--no-fund', '--loglevel=error']
    for (const part of [vscode, `${vscode}/extensions`])
      run('npm', ['install', '--prefer-offline', ...flags, ...quiet], path.join(folder, part))
  },
})

export const installNewestServer = () => ({
  node: path.join(installed(nodeOfNewestServer), 'bin/node'),
  vscodeFolder: path.join(installed(newestServer), vscode),
})
