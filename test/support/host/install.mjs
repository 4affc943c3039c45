/** What the tests need in addition to the project's packages. A test that runs without the set-up installs it itself. */
import fs from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { installed, modules } from '../../../scripts/install.mjs'
import { repository } from '../../../scripts/locations.mjs'
import { nodeProgram, program } from '../../../scripts/programs.mjs'

const binOf = (installation) => path.join(installed(installation), 'bin')

export const mermaidFolder = path.join(repository, 'test/support/mermaid')
/** It reads the exported diagrams. */
export const mermaid = modules(mermaidFolder, 'Mermaid', 200)
export const installMermaid = () => installed(mermaid)

/** The Redis that `redis()` imitates, and that a cluster uses as its queue. */
export const redis = program({
  name: 'redis-server',
  version: '7.0.12',
  megabytes: 30,
  debianPackages: ['redis-server', 'redis-tools'],
})
export const installRedis = () => binOf(redis)

export const postgres = program({
  name: 'postgresql',
  version: '15.18',
  megabytes: 150,
  debianPackages: ['^postgresql-[0-9]+$'],
})
export const installPostgres = () => binOf(postgres)

/** The SAT solver that confirms our proofs. */
export const cadical = program({ name: 'cadical', version: '2.1.3', megabytes: 30, debianPackages: ['cadical'] })
export const installCadical = () => path.join(binOf(cadical), 'cadical')

export const clients = modules(path.join(repository, 'test/support/clients'), 'database clients and ORMs', 395)
export const clientsFolder = () => path.dirname(installed(clients))
/** @returns a `require` for them */
export const installClients = () => createRequire(path.join(clientsFolder(), 'package.json'))

export const toolchains = modules(path.join(repository, 'test/system/package/toolchains'), 'Yarn, Bun and Deno', 245)
export const installToolchains = () => installed(toolchains)

/** The versions of Node.js that VS Code brings along, the oldest first. */
export const editorNodeVersions = ['22.22.3', '24.16.0']
/** @returns the folder of the executable */
export const installNode = (version) => binOf(nodeProgram(version))

const actionlintVersion = '1.7.12'
const actionlintFiles = `https://github.com/rhysd/actionlint/releases/download/v${actionlintVersion}/actionlint_${actionlintVersion}`
export const actionlint = program({
  name: 'actionlint',
  version: actionlintVersion,
  megabytes: 12,
  archive: {
    url: `${actionlintFiles}_${process.platform}_${process.arch === 'x64' ? 'amd64' : process.arch}.tar.gz`,
    checksumsUrl: `${actionlintFiles}_checksums.txt`,
  },
})
export const installActionlint = () =>
  ['bin/actionlint', 'actionlint'].map((name) => path.join(installed(actionlint), name)).find(fs.existsSync)
