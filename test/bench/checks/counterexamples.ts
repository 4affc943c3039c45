/** How soon the default check shows a counterexample, over all known bugs and case studies. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { mean } from 'es-toolkit'
import { build as bundle, type Plugin } from 'esbuild'
import { parseNotebook } from '../../../notebooks/format/index.js'
import { realBugs } from '../../models/bugs/bugs.js'
import { studies, studyFile } from '../../notebooks/case-studies/studies.js'
import { builds, isSelected, otherBuild, settings } from './arguments.js'
import type { Sighting } from './firstCounterexample.js'
import { mistakes } from './gallery.js'
import { printHeader, printRow } from './table.js'

const { seeds = 1, seconds = 20 } = settings
const script = fileURLToPath(new URL('firstCounterexample.js', import.meta.url))

/** A module that exports a `Subject`. */
interface Row {
  readonly name: string
  readonly contents: string
  readonly resolveDir: string
}

const bugRow = (name: string, declaration: string): Row => ({
  name,
  contents: `${declaration}\nexport const subject = { protocol: bug.buggy, only: [bug.property] }`,
  resolveDir: join(builds[0], 'test/models/bugs'),
})

function studyRow(name: string): Row {
  const cells = parseNotebook(readFileSync(studyFile(name), 'utf8')).cells.filter(({ kind }) => kind === 'code')
  const [declarations] = cells
    .map(({ text }) => text)
    .join('\n')
    .split(/^await /m)
  const contents = `${declarations}\nexport const subject = { protocol: design(false) }`
  return { name, contents, resolveDir: dirname(studyFile(name)) }
}

const rows = [
  ...realBugs.map(({ name }, at) => bugRow(name, `import { realBugs } from './bugs.js'\nconst bug = realBugs[${at}]`)),
  ...mistakes.map(({ name }, at) =>
    bugRow(
      name,
      `import { mistakes } from './galleryRaft.js'
      const { fixed, machine, property } = mistakes[${at}]
      const bug = { property, buggy: fixed.with({ nodes: { server: { machine } } }) }`,
    ),
  ),
  ...studies.notebooks.map(({ name }) => studyRow(name)),
]

const apiOf = (build: string): string => join(build, 'dist/api.cjs')

const linkedTo = (api: string): Plugin => ({
  name: 'library',
  setup({ onResolve }) {
    const library = /^protocol-notebook$|protocols\/(model|library)\/index\.js$/
    onResolve({ filter: library }, () => ({ path: api, external: true }))
    onResolve({ filter: /^xstate$/ }, ({ path }) => ({ path: createRequire(api).resolve(path), external: true }))
  },
})

async function sightingOf({ contents, resolveDir }: Row, build: string, seed: number): Promise<Sighting> {
  const folder = mkdtempSync(join(tmpdir(), 'counterexample-'))
  try {
    const outfile = join(folder, 'subject.cjs')
    const stdin = { contents, resolveDir, loader: 'ts' } as const
    await bundle({ stdin, outfile, bundle: true, platform: 'node', plugins: [linkedTo(apiOf(build))] })
    const args = [script, apiOf(build), outfile, seconds, seed].map(String)
    return JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' }))
  } finally {
    rmSync(folder, { recursive: true })
  }
}

const geometricMean = (all: readonly Sighting[]): number => Math.exp(mean(all.map((each) => Math.log(each.seconds))))

function printSightings(name: string, byBuild: readonly (readonly Sighting[])[]): void {
  const [own, other] = byBuild.map(geometricMean)
  const cellsOf = (all: readonly Sighting[]) => [
    `${all.filter(({ isFound }) => isFound).length} of ${all.length}`,
    `${geometricMean(all).toFixed(2)} s`,
  ]
  printRow([name, ...byBuild.flatMap(cellsOf), ...(other ? [(own / other).toFixed(2)] : [])])
}

printHeader(`Time to the counterexample: CPU time on one thread. A miss counts as its ${seconds} s.`, [
  'bug',
  'found',
  'time',
  ...(otherBuild ? [`found by ${otherBuild}`, 'its time', 'ratio'] : []),
])
const all = builds.map((): Sighting[] => [])
for (const row of rows.filter(({ name }) => isSelected(name))) {
  const byBuild = builds.map((): Sighting[] => [])
  for (let seed = 1; seed <= seeds; seed++)
    for (const [at, build] of builds.entries()) byBuild[at].push(await sightingOf(row, build, seed))
  printSightings(`\`${row.name}\``, byBuild)
  for (const [at, sightings] of byBuild.entries()) all[at].push(...sightings)
}
printSightings('geometric mean', all)
