/** What each suite builds and runs. */
import { randomInt } from 'node:crypto'
import path from 'node:path'
import { repository } from '../../../scripts/locations.mjs'
import { tsc } from '../../../scripts/nativeCompiler.mjs'
import { faults } from '../../oracles/faults/faults.mjs'
import { files, folderOf, hasWindow, isShared, nameOf, suiteOf } from './files.mjs'
import { longParts } from './longParts.mjs'
import { batchesOf, partsOf, step, subjectPart } from './parts.mjs'

// Each further checker would compute XState's types again, on cores that the other steps need.
const compile = step('compile', 'node', tsc, '-b', '--checkers', '1')
const bundle = step('bundle', 'npm', 'run', '--silent', 'build')
const build = { ...step('build', 'node', 'test/support/host/build.mjs'), needs: ['packaging'] }
/** Also compresses the VSIX, and searches it for secrets. */
const release = { ...build, command: [...build.command, '--release'] }

const linter = (name, tool, ...args) => step(name, path.join(repository, 'node_modules/.bin', tool), ...args)
const style = linter('lint:style', 'biome', 'ci', '--error-on-warnings', '--colors=off')
const imports = linter('lint:imports', 'depcruise', 'extension', 'server', 'protocols', 'notebooks', 'test')
const unused = linter('lint:unused', 'knip')

/** code-server and Redis have no build for Windows. There, the package and the language server are tested alone. */
const isWindows = process.platform === 'win32'
const runnable = isWindows ? files.filter(isShared) : files
const ofWindows = partsOf(
  files.filter((file) => isWindows && folderOf(file) === 'windows'),
  nameOf,
)

function partsOfSuite(suite) {
  const all = runnable.filter((file) => suiteOf(file) === suite)
  const single = all.filter((file) => !isShared(file))
  // What takes longest comes first, so that no core idles at the end.
  const isLarge = (part) => /^(laws|notebooks\/gallery|package)\//.test(part.name)
  const parts = partsOf(single, (file) => (hasWindow(file) ? folderOf(file) : nameOf(file)))
  return [...parts.filter(isLarge), ...batchesOf(all.filter(isShared)), ...parts.filter((part) => !isLarge(part))]
}

/** `npm test` catches every planted fault, so it borrows the tests that faults name in slow files. */
function borrowedTraps() {
  // The faults of the oracles repeat those of the other areas.
  const named = Object.entries(faults).flatMap(([name, fault]) => (name.startsWith('oracles/') ? [] : fault))
  const slow = runnable.filter((file) => suiteOf(file) === 'slow' && named.some(({ trap }) => trap === file))
  // The simulator's take longest, so they begin first.
  return partsOf(slow.toReversed(), (file) => `traps:${nameOf(file)}`).map((part) => {
    const titles = named.flatMap(({ trap, test }) => (trap === part.files[0] ? `--title=${test}` : []))
    return { ...part, command: [...part.command, ...titles] }
  })
}

/** The part's name shows the first seed. */
const freshSeeds = () => subjectPart('fresh-seeds', 'test/oracles/fuzz/freshSeeds.ts', String(randomInt(1, 1e8)))

/**
 * @typedef {import('./parts.mjs').Part} Part
 * @type {Record<string, { builds: Part[], parts: () => Part[] }>}
 */
export const suites = {
  short: { builds: [compile, build], parts: () => [style, ...partsOfSuite('short'), ...borrowedTraps()] },
  slow: {
    builds: [compile, release],
    parts: () => [imports, unused, freshSeeds(), ...partsOfSuite('slow'), ...ofWindows],
  },
  long: { builds: [compile, build], parts: longParts },
  portable: { builds: [compile, bundle], parts: () => [style, ...batchesOf(files.filter(isShared))] },
  faults: {
    builds: [compile, bundle],
    parts: () => Object.keys(faults).map((name) => step(name, 'node', 'test/oracles/faults/plant.mjs', name)),
  },
}
