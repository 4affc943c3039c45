/** Compares `--changed-since`, `--watch`, the cache and `--grep` with full runs of random projects. */
import assert from 'node:assert/strict'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { chosenNotebooks } from '../../../../../server/frontends/terminal/chosenNotebooks.js'
import { WatchedFiles } from '../../../../../server/frontends/terminal/dependencies/watchedFiles.js'
import { notebookPaths } from '../../../../../server/frontends/terminal/notebookPaths.js'
import type { RunDocument } from '../../../../../server/frontends/terminal/result.js'
import { effort, longTest, scaledTest } from '../../../../effort.js'
import { runWith } from '../program.js'
import { addWay, notebook, Project, ways } from './project.js'

/** What came out, by the files of the notebooks. */
async function results(cacheFolder: string, ...args: string[]): Promise<Record<string, string[]>> {
  const { out } = await runWith({ cacheFolder }, 'run', '--types', 'ignore', '--json', ...args)
  const { notebooks }: RunDocument = JSON.parse(out)
  return Object.fromEntries(
    notebooks.map(({ file, checks, errors }) => [
      file,
      [...checks.map(({ protocol, verdict }) => `${protocol}: ${verdict}`), ...errors.map(({ name }) => name)],
    ]),
  )
}

const edits = fc.array(fc.record({ way: fc.nat(), edit: fc.nat(), isCommitted: fc.boolean() }), {
  minLength: 2,
  maxLength: 4,
})

longTest('no shortcut misses a notebook whose results an edit has changed', () =>
  fc.assert(
    fc.property(
      fc.shuffledSubarray(Object.keys(ways), { minLength: 2, maxLength: 2 }),
      edits,
      fc.boolean(),
      async (names, steps, isThroughLink) => {
        const project = new Project()
        try {
          const places = names.map((name) => addWay(project, name))
          project.link('../link', 'repository')
          project.commit()
          project.git('checkout', '-b', 'topic')
          const folder = isThroughLink ? join(project.top, 'link/specs') : 'specs'
          const cache = join(project.top, 'cache')
          const watched = new WatchedFiles([], assert.fail)
          const first = await results(cache, folder)
          let before = first
          for (const [index, { way, edit, isCommitted }] of steps.entries()) {
            watched.renew(notebookPaths([folder]))
            const at = places[way % places.length]
            const { edits } = ways[at.name]
            edits[edit % edits.length](at, index + 2)
            if (isCommitted) project.commit()
            const full = await results(cache, '--no-cache', folder)
            const differing = (old: typeof full) =>
              Object.keys(full).filter((file) => `${full[file]}` !== `${old[file]}`)
            const chosen = chosenNotebooks({ files: [folder], changedSince: 'main' })
            for (const file of differing(first)) assert.ok(chosen.includes(file), `--changed-since misses ${file}`)
            const noticed = [...watched.withNewCode(notebookPaths([folder])), ...watched.withNewData([])]
            for (const file of differing(before)) assert.ok(noticed.includes(file), `--watch misses ${file}`)
            assert.deepEqual(await results(cache, folder), full, 'the cache has old results')
            before = full
          }
        } finally {
          project.remove()
        }
      },
    ),
    { numRuns: 15, seed: 1 },
  ),
)

const declarations = `import { createMachine } from 'xstate'
import { check, protocol } from 'protocol-notebook'
import { shared } from './shared.js'
const own = { count: 0, list: [0] }
const nodes = { a: { machine: createMachine({}) } }
const other = protocol({ name: 'Other', nodes })
const bump = (each) => { each.count++ }
const double = (number) => 2 * number`

const statement = fc.constantFrom(
  ...['own.count++', 'own.list.push(1)', 'bump(own)', 'bump(shared)', '[own].forEach(bump)', "import './bump.js'"],
  ...['Object.assign(own, { count: 7 })', '{ const alias = own.list; alias[0]++ }', 'globalThis.count = 5'],
  ...["await import('./bump.js')", '[shared].map((each) => each.count++)', 'console.log(double(own.count))'],
  ...['{ const own = { count: 0 }; own.count++ }', '[...own.list].reverse()'],
  ...Array<string>(6).fill('await check(other)'),
)

const target = `console.log(own, shared, globalThis.count)
await check(protocol({ name: 'Target', nodes, properties: ({ always }) => ({
  [JSON.stringify([own, shared, globalThis.count])]: always(() => true) }) }))`

scaledTest('--grep finds what the whole notebook finds', () =>
  fc.assert(
    fc.property(fc.array(fc.array(statement, { minLength: 1, maxLength: 2 }), { minLength: 4 }), async (cells) => {
      const project = new Project()
      try {
        project.write('shared.ts', 'export const shared = { count: 0 }')
        project.write('bump.ts', "import { shared } from './shared.js'\nshared.count += 10")
        project.write('a.protocol.md', notebook(declarations, ...cells.map((each) => each.join(';\n')), target))
        const found = async (...args: string[]) => {
          const { out } = await runWith({}, 'run', '--types', 'ignore', '--json', ...args, '.')
          const { checks, errors } = (JSON.parse(out) as RunDocument).notebooks[0]
          assert.deepEqual(errors, [])
          return Object.keys(checks.at(-1)?.properties ?? {})
        }
        assert.deepEqual(await found('--grep', 'target'), await found())
      } finally {
        project.remove()
      }
    }),
    { numRuns: effort(1, 20), seed: 1 },
  ),
)
