/**
 * What each suite runs. Tests are found by their file names, and the compiler has to have run.
 *
 * @typedef {object} Part a command that can run beside others
 * @property {string} name
 * @property {string[]} entries the names that select it: one for each test file
 * @property {string[]} command
 * @property {Record<string, string>} [env]
 * @property {boolean} [hasWindow]
 * @property {(entries: string[]) => Part} [narrow] the same part with fewer files, if they can run without the others
 */
import fs from 'node:fs'
import path from 'node:path'
import { globSync } from 'glob'
import { repository } from '../../../scripts/locations.mjs'
import { tsc } from '../../../scripts/nativeCompiler.mjs'
import { vsixFile } from '../../../scripts/vsix.mjs'
import { faults } from '../../oracles/faults/faults.mjs'
import { optimisingLater } from './command.mjs'

const step = (name, ...command) => ({ name, entries: [name], command, env: optimisingLater })
const tool = ['node', 'scripts/tools/run.mjs']

export const setUp = {
  // Each further checker would compute XState's types again, on cores that the other steps need.
  compile: step('compile', 'node', tsc, '-b', '--checkers', '1'),
  package: step('vsix', 'npm', 'run', '--silent', 'package'),
  library: step('library', 'npm', 'run', '--silent', 'prepack'),
  programs: step('programs', 'node', 'test/support/host/setUp.mjs'),
  bundle: step('bundle', 'npm', 'run', '--silent', 'build'),
}

const style = step('lint:style', ...tool, 'biome', 'ci', '--error-on-warnings', '--colors=off')
const imports = step('lint:imports', ...tool, 'depcruise', 'extension', 'server', 'protocols', 'notebooks', 'test')
const unused = step('lint:unused', ...tool, 'knip')

const files = globSync('test/**/*.test.{ts,mjs}', {
  cwd: repository,
  posix: true,
  ignore: ['**/node_modules/**', '**/fixtures/**'],
}).sort()

const galleryRuns = 'test/notebooks/gallery/runs.slow.test.ts'
const isInEditor = (file) => /^test\/system\/editor\/(trusted|restricted)\//.test(file)
const isInBrowser = (file) => /^test\/(system\/editor\/scenes|notebooks\/renderer\/pages)\//.test(file)
const hasWindow = (file) => isInEditor(file) || isInBrowser(file)
const isLongFile = (file) => file.includes('.long.test.')
const isQuickFile = (file) => !hasWindow(file) && !/\.(slow|long)\.test\./.test(file)
const hasLongTests = (file) =>
  isLongFile(file) ||
  /\b(longTest|scaledTest|isLong)\b|\beffort\(/.test(fs.readFileSync(path.join(repository, file), 'utf8'))

/** Names leave out the folders that only group others: `npm test -- laws`. */
const nameOf = (file) => file.replace(/^test\/((oracles|system|support)\/)?|\.test\.\w+$/g, '')
const folderOf = (file) => nameOf(path.posix.dirname(file))

function commandFor(files) {
  if (isInEditor(files[0]))
    return ['node', 'test/support/run/editorTests.mjs', path.basename(folderOf(files[0])), vsixFile()]
  return ['node', `test/support/run/${isInBrowser(files[0]) ? 'browserTests' : 'nodeTests'}.mjs`, ...files]
}

/** @returns {Part[]} a part for each name that `partOf` gives to the files */
function partsOf(files, partOf) {
  return [...new Set(files.map(partOf))].map((name) => {
    const own = files.filter((file) => partOf(file) === name)
    return { name, entries: own.map(nameOf), command: commandFor(own), hasWindow: hasWindow(own[0]) }
  })
}

/** Loading and warming up the engines takes longer than most quick files, so those of these folders share a process. */
const sharingFolders =
  /^(server\/\w+\/(checker|confinement|execution|language|lsp|search|semantics|terminal)|server\/(audits|features|strategies)|server|notebooks)(?=\/)/

export function quickParts(quick = files.filter(isQuickFile)) {
  const narrow = (entries) => quickParts(quick.filter((file) => entries.includes(nameOf(file))))[0]
  const parts = partsOf(quick, (file) => sharingFolders.exec(nameOf(file))?.[0] ?? 'others')
  return parts.map((part) => ({ ...part, narrow }))
}

function shortParts() {
  const costly = files.filter((file) => !isQuickFile(file) && !isLongFile(file))
  const slow = costly.filter((file) => !hasWindow(file))
  const windows = partsOf(costly.filter(hasWindow), folderOf)
  // The large batches come first, so that no core idles at the end.
  return [...quickParts(), imports, style, unused, ...partsOf(slow, nameOf), ...windows]
}

/** code-server and Redis have no build for Windows. There `npm test` uses the package and the language server alone. */
const shortPartsOnWindows = () => [
  ...[style, imports, unused, ...quickParts()],
  ...partsOf(
    files.filter((file) => folderOf(file) === 'windows'),
    nameOf,
  ),
]

/** Runs a test file once for each subject, such as a notebook. */
const subjectParts = (prefix, file, subjects) =>
  subjects.map((subject) => {
    const name = `${prefix}:${subject}`
    return { name, entries: [name], command: commandFor([file]), env: { PROTOCOL_NOTEBOOK_SUBJECT: subject } }
  })

const compiled = (file) => import(new URL(`../../../out/test/${file}`, import.meta.url))

const longEnv = { PROTOCOL_NOTEBOOK_LONG: '1' }

/** The files of these folders are batched by their initials. Scenes thus share a VS Code, which is slow to start. */
const initialsByFolder = {
  'notebooks/gallery/lessons': ['a-c', 'd-h', 'i-o', 'p-q', 'r', 's-z'],
  'editor/scenes': ['a-d', 'e-h', 'i-r', 's-z'],
}

/** The process that a file's long tests share with others, for the same reason as quick files. */
function longBatchOf(file) {
  // Its reader has a fresh installation and an empty folder.
  if (nameOf(file) === 'editor/scenes/tutorial.long') return undefined
  const initials = initialsByFolder[folderOf(file)]?.find((range) => path.posix.basename(file)[0] <= range.at(-1))
  if (initials) return `${folderOf(file)}:${initials}`
  // The long tests of the search are too many for one part.
  return isQuickFile(file) ? /^server\/(cluster|(engine\/search|\w+)\/\w+)(?=\/)/.exec(nameOf(file))?.[0] : undefined
}

function longBatches(sharing) {
  const narrow = (entries) => longBatches(sharing.filter((file) => entries.includes(nameOf(file))))[0]
  const parts = partsOf(sharing, longBatchOf)
  // The journal must not take some files of a part for all of them.
  const select = (part, entries) =>
    entries.length === part.entries.length ? part : { ...narrow(entries), name: entries.join(' ') }
  return parts
    .map((part) => ({ ...part, env: longEnv }))
    .map((part) => ({ ...part, narrow: (entries) => select(part, entries) }))
}

async function longParts() {
  const { originals, small } = await compiled('notebooks/gallery/notebooks.js')
  const large = originals.filter((name) => !small.includes(name))
  // The tests inside VS Code start as one suite.
  const long = files.filter((file) => (hasLongTests(file) && !longBatchOf(file)) || folderOf(file) === 'editor/trusted')
  const parts = partsOf(long, (file) => (isInEditor(file) ? folderOf(file) : nameOf(file)))
  const batches = quickParts().map(({ name }) => name)
  const onWindows = subjectParts('windows', 'test/system/windows/quick.mjs', batches)
  const single = [...parts, ...subjectParts('gallery', galleryRuns, large), ...onWindows].map((part) => ({
    ...part,
    entries: [part.name],
    env: { ...part.env, ...longEnv },
  }))
  const batched = longBatches(files.filter((file) => hasLongTests(file) && longBatchOf(file)))
  return [...batched, ...(await doubtParts()), ...single, ...newestEditorParts()]
}

/** What `npm test` does in VS Code, in the newest one. */
const newestEditorParts = () =>
  shortParts()
    .filter(({ name, hasWindow }) => hasWindow && name.startsWith('editor/'))
    .map((part) => {
      const name = `newest:${part.name}`
      return { ...part, name, entries: [name], env: { PROTOCOL_NOTEBOOK_NEWEST_VSCODE: '1' } }
    })

async function doubtParts() {
  const { subjects } = await compiled('notebooks/gallery/doubts/subjects.js')
  return subjectParts('doubts', 'test/notebooks/gallery/doubts/run.ts', Object.keys(subjects))
}

const faultParts = () => Object.keys(faults).map((name) => step(name, 'node', 'test/oracles/faults/plant.mjs', name))

/** @type {Record<string, () => Part[] | Promise<Part[]>>} */
export const suites = {
  quick: () => [style, ...quickParts()],
  short: process.platform === 'win32' ? shortPartsOnWindows : shortParts,
  long: longParts,
  faults: faultParts,
}
