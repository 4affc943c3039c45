/**
 * Records what a release stores, for the tests in this folder: `node test/system/promises/record.mjs CLONE`. The
 * release has to be built in that clone (`npm run compile && npm run build`). The folder is named after its version and commit.
 * `recordLabs.mjs` has to follow, and `recordCheckpoints.mjs` for the builds `development` and `package`.
 */
import { execFileSync, spawnSync } from 'node:child_process'
import fs from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { gzipSync } from 'node:zlib'
import { scratchFolder } from '../../../scripts/locations.mjs'
import { askClerk } from './fixtures/clerk.mjs'
import { bumpyRide, courier, punctual } from './fixtures/courier.mjs'
import { resultOf } from './fixtures/parcels.mjs'

const clone = path.resolve(process.argv[2])
const load = (file) => import(pathToFileURL(path.join(clone, file)).href)
const manifest = JSON.parse(fs.readFileSync(path.join(clone, 'package.json'), 'utf8'))
const commit = execFileSync('git', ['rev-parse', '--short=8', 'HEAD'], { encoding: 'utf8', cwd: clone }).trim()
const folder = path.join(import.meta.dirname, 'fixtures', `${manifest.version}-${commit}`)
const write = (name, value) =>
  fs.writeFileSync(
    path.join(folder, name),
    typeof value === 'string' ? value : `${JSON.stringify(value, undefined, 1)}\n`,
  )
const kit = await load('out/server/api.js')
const xstate = createRequire(path.join(clone, 'package.json'))('xstate')
fs.rmSync(folder, { recursive: true, force: true })
fs.mkdirSync(folder)

const program = path.join(clone, 'dist/cli.js')
const cli = (...args) => execFileSync(process.execPath, [program, ...args], { encoding: 'utf8', cwd: folder })

// what the command line prints and writes for a notebook
const notebook = 'ping-pong.protocol.md'
fs.copyFileSync(path.join(import.meta.dirname, 'fixtures/0.1.0', notebook), path.join(folder, notebook))
const printed = cli(
  'run',
  '--no-cache',
  '--json',
  '--traces',
  'traces',
  '--format',
  'jsonl,itf,shiviz,otlp,json',
  notebook,
)
write('run.json', `${JSON.stringify(JSON.parse(printed))}\n`)
// Traces name their cells by absolute paths, which would differ from machine to machine.
for (const name of ['run.json', ...fs.readdirSync(path.join(folder, 'traces')).map((name) => `traces/${name}`)])
  write(name, fs.readFileSync(path.join(folder, name), 'utf8').replaceAll(folder, ''))

// the outputs that the editor keeps, with the report of the notebook's check
const { ResultStore } = await load('out/extension/results/resultStore.js')
const { cellsOfFile } = await load('out/server/runtime/execution/compile/importedNotebook.js')
const { codeKeys } = await load('out/server/runtime/execution/freshness.js')
const cells = cellsOfFile(path.join(folder, notebook))
const keys = codeKeys(cells)
const [report] = JSON.parse(printed.replaceAll(folder, '')).notebooks[0].checks
const output = { text: report.verdict, report: { kind: 'check', json: JSON.stringify(report) } }
const kept = cells.map(({ id, text }) => {
  const outputs = text.includes('await check') ? [output] : []
  return { uri: id, text, result: { key: keys.get(id), text, files: [], time: Date.now(), outputs } }
})
new ResultStore(path.join(folder, 'outputs')).save(`/moved/${notebook}`, kept)

/** Records a file, and returns the JSON that a command prints for it outside a project, so with the bundled XState. */
function jsonFor(name, text, ...command) {
  write(name, text)
  const cwd = scratchFolder('protocol-notebook-record')
  fs.writeFileSync(path.join(cwd, name), text)
  const { stdout } = spawnSync(process.execPath, [program, ...command, '--json', name], { encoding: 'utf8', cwd })
  fs.rmSync(cwd, { recursive: true })
  return JSON.parse(stdout.replaceAll(cwd, ''))
}
const fixture = (name) => fs.readFileSync(path.join(import.meta.dirname, 'fixtures', name), 'utf8')

// a notebook that expects its surviving mutants by name
const door = fixture('door.protocol.md')
const jsonOfRun = (name, text) => jsonFor(name, text, 'run', '--no-cache', '--types', 'ignore')
const doubt = (text) => jsonOfRun('door.protocol.md', text)
const { mutants } = doubt(door).notebooks[0].doubts[0]
const survivors = mutants.filter(({ outcome }) => outcome !== 'killed').map(({ name }) => name)
write('doubt.json', doubt(door.replace('expect: []', `expect: ${JSON.stringify(survivors)}`)))

// assumptions as records, and the facts of a proof
write('ballot.json', jsonOfRun('ballot.protocol.md', fixture('ballot.protocol.md')))

write('history.json', jsonFor('history.edn', fixture('history.edn'), 'history', '--model', 'register'))

const protocol = courier(kit, xstate)
await recordSearch(protocol, 'search.gz', 'check.json')
await recordSearch(punctual(protocol), 'liveness-search.gz', 'liveness-check.json')

/** Records the checkpoint of a search that stopped after some states, and the result of the whole search. */
async function recordSearch(protocol, searchFile, resultFile) {
  const checkpoint = path.join(folder, 'search')
  // A limit on states would also bind the check that resumes, so the search advances in short slices of time.
  const advance = () => kit.check(protocol, { checkpoint, seconds: 0.0001, threads: 1 })
  while ((await advance()).statistics.distinct < 500);
  write(searchFile, gzipSync(fs.readFileSync(checkpoint), { level: 9 }).toString('base64'))
  fs.rmSync(checkpoint)
  write(resultFile, resultOf(await kit.check(protocol)))
}

// the traces that `cover` keeps
await kit.cover(protocol, { folder: path.join(folder, 'cover') })

// the durable keys of a machine that runs as a program
askClerk(program, path.join(folder, 'node'), { type: 'add', name: 'Ada' }, { type: 'add', name: 'Bo' })

// a run with its timeline of faults
const { ridden, world, chaos } = bumpyRide(kit, protocol)
const { run } = await kit.simulate(ridden, { scenario: kit.scenario(ridden, { ...world, chaos }), seed: 5 })
write('timeline.json', { seed: 5, timeline: run.timeline })
