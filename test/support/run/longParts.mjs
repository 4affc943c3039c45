/** The parts of the long tests. */
import fs from 'node:fs'
import path from 'node:path'
import { repository } from '../../../scripts/locations.mjs'
import { files, folderOf, hasLongTests, hasWindow, isInEditor, isShared, nameOf, suiteOf } from './files.mjs'
import { groupOf } from './groups.mjs'
import { batchesOf, partsOf, subjectPart } from './parts.mjs'

/** The files of these folders are batched by their initials. Scenes thus share a VS Code, which is slow to start. */
const initialsByFolder = {
  'notebooks/gallery/lessons': ['a-c', 'd-h', 'i-o', 'p-q', 'r', 's-z'],
  'editor/scenes': ['a-d', 'e-h', 'i-r', 's-z'],
}

/** The process that a file's long tests share with others, if any. */
function batchOf(file) {
  // Its reader has a fresh installation and an empty folder.
  if (nameOf(file) === 'editor/scenes/tutorial.long') return undefined
  const initials = initialsByFolder[folderOf(file)]?.find((range) => path.posix.basename(file)[0] <= range.at(-1))
  if (initials) return `${folderOf(file)}:${initials}`
  // The long tests of the search are too many for one part.
  return isShared(file) ? /^server\/(cluster|(engine\/search|\w+)\/\w+)(?=\/)/.exec(nameOf(file))?.[0] : undefined
}

const grouped = (part) => ({ ...part, group: groupOf(part.files[0]) })
const long = (part) => grouped({ ...part, env: { ...part.env, PROTOCOL_NOTEBOOK_LONG: '1' } })

function batches(sharing) {
  const narrow = (entries) => batches(sharing.filter((file) => entries.includes(nameOf(file))))[0]
  // The journal must not take some files of a part for all of them.
  const select = (part, entries) =>
    entries.length === part.entries.length ? part : { ...narrow(entries), name: entries.join(' ') }
  return partsOf(sharing, batchOf)
    .map(long)
    .map((part) => ({ ...part, narrow: (entries) => select(part, entries) }))
}

function windowsPart(batch) {
  const part = subjectPart('windows', 'test/system/windows/portable.mjs', batch.name)
  return { ...part, files: [...part.files, ...batch.files] }
}

/** What the shorter suites do in VS Code, in the newest one. */
function newestEditorParts() {
  const inEditor = files.filter(
    (file) => hasWindow(file) && nameOf(file).startsWith('editor/') && suiteOf(file) !== 'long',
  )
  const env = { PROTOCOL_NOTEBOOK_NEWEST_VSCODE: '1' }
  return partsOf(inEditor, (file) => `newest:${folderOf(file)}`).map((part) =>
    grouped({ ...part, entries: [part.name], env, needs: ['newest', 'browser'] }),
  )
}

const gallery = path.join(repository, 'test', 'notebooks', 'gallery')

/** The notebooks that have pinned results in a folder. The lists in TypeScript would need the compiler to have run. */
const pinnedIn = (folder) =>
  fs.readdirSync(path.join(gallery, folder)).flatMap((file) => (file.endsWith('.txt') ? path.parse(file).name : []))

export function longParts() {
  // `npm test` runs the lessons whose work is counted.
  const counted = JSON.parse(fs.readFileSync(path.join(gallery, 'results', 'ceilings.json'), 'utf8'))
  const large = pinnedIn('results').filter((name) => !(name in counted))
  // The tests inside VS Code start as one suite.
  const single = files.filter((file) => (hasLongTests(file) && !batchOf(file)) || folderOf(file) === 'editor/trusted')
  const parts = partsOf(single, (file) => (isInEditor(file) ? folderOf(file) : nameOf(file)))
  return [
    ...batches(files.filter((file) => hasLongTests(file) && batchOf(file))),
    ...pinnedIn('doubts/accepted').map((name) =>
      grouped(subjectPart('doubts', 'test/notebooks/gallery/doubts/run.ts', name)),
    ),
    ...parts.map((part) => long({ ...part, entries: [part.name] })),
    ...large.map((name) => long(subjectPart('gallery', 'test/notebooks/gallery/runs.test.ts', name))),
    ...pinnedIn('results').map((name) =>
      long(subjectPart('spelling', 'test/oracles/spelling/spelling.long.test.ts', name)),
    ),
    ...batchesOf(files.filter(isShared)).map(windowsPart).map(long),
    ...newestEditorParts(),
  ]
}
