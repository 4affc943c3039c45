/** Which tests need which installations. */
import fs from 'node:fs'
import path from 'node:path'
import { lacking } from '../../../scripts/install.mjs'
import { findOnPath, repository } from '../../../scripts/locations.mjs'
import { nodeProgram } from '../../../scripts/programs.mjs'
import { tools } from '../../../scripts/tools/tools.mjs'
import { codeServer } from '../../../scripts/vscode/install.mjs'
import { newestServer, nodeOfNewestServer } from '../../../scripts/vscode/newest.mjs'
import { chromium } from './chromium.mjs'
import { actionlint, cadical, clients, editorNodeVersions, mermaid, postgres, redis, toolchains } from './install.mjs'
import { wineInstallations } from './wine.mjs'

const newest = [nodeOfNewestServer, newestServer]
/** Only the user can install it. */
const openssl = { isInstalled: () => Boolean(findOnPath('openssl')), obstacles: () => lacking('openssl') }

/**
 * A file has a need if it contains the `call`, or imports a file that does. `onlyLong` marks what only long tests
 * use, although they share files with other tests.
 * @type {Record<string, { installs: import('../../../scripts/install.mjs').Installation[], call?: RegExp, onlyLong?: true }>}
 */
export const needs = {
  development: { installs: [tools.development], call: /toolFile\('development'/ },
  packaging: { installs: [tools.packaging], call: /toolFile\('packaging'/ },
  vscode: {
    installs: process.env.PROTOCOL_NOTEBOOK_NEWEST_VSCODE ? newest : [codeServer],
    call: /vscode\/server\.mjs'/,
  },
  newest: { installs: newest },
  browser: { installs: [chromium], call: /installBrowser\(/ },
  redis: { installs: process.platform === 'win32' ? [] : [redis], call: /installRedis\(/ },
  postgres: { installs: [postgres], call: /installPostgres\(/ },
  clients: { installs: [clients], call: /(installClients|clientsFolder)\(/ },
  mermaid: { installs: [mermaid], call: /installMermaid\(/ },
  cadical: { installs: [cadical], call: /installCadical\(/ },
  wine: { installs: process.platform === 'win32' ? [] : wineInstallations, call: /nodeUnderWine\(/ },
  // They repeat the tests of the installed package, which start a cluster.
  nodes: { installs: [...editorNodeVersions.map(nodeProgram), redis], call: /installNode\(/ },
  toolchains: { installs: [toolchains], call: /installToolchains\(/ },
  openssl: { installs: [openssl], call: /Sync\('openssl'/, onlyLong: true },
  actionlint: { installs: [actionlint], call: /installActionlint\(/ },
}

/**
 * @param {string[]} files sources of tests, from the root of the repository
 * @param {{ isLong?: boolean }} options whether their long tests will run
 * @returns {string[]} arguments for setUp.mjs
 */
export function needsOf(files, { isLong = files.some((file) => file.includes('.long.')) } = {}) {
  const texts = textsWithImports(files)
  return Object.entries(needs)
    .filter(([, { call, onlyLong }]) => (isLong || !onlyLong) && texts.some((text) => call?.test(text)))
    .map(([name]) => name)
}

/** The sources of some test files, and of what they import from `test`. */
export function textsWithImports(files) {
  const reached = new Set(files)
  const texts = []
  for (const file of reached) {
    const text = fs.readFileSync(path.join(repository, file), 'utf8')
    texts.push(text)
    for (const imported of importsOf(file, text)) reached.add(imported)
  }
  return texts
}

/** These name every installation. */
const catalogues = /^test\/support\/host\/(install|needs)\.mjs$/

function importsOf(file, text) {
  return [...text.replace(/^import type [^']*'/gm, '').matchAll(/\b(?:from |import[ (])'(\.[^']*\.[cm]?js)'/g)]
    .map(([, specifier]) =>
      path.posix
        .join(file, '..', specifier)
        .replace(/^out\//, '')
        .replace(/\.js$/, '.ts'),
    )
    .filter((each) => each.startsWith('test/') && !catalogues.test(each) && fs.existsSync(path.join(repository, each)))
}
