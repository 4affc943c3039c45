/**
 * Makes the parts of which suites consist.
 *
 * @typedef {object} Part a command that can run beside others
 * @property {string} name
 * @property {string[]} entries the names that select it: one for each test file
 * @property {string[]} command
 * @property {string[]} files the test files that it runs
 * @property {Record<string, string>} [env]
 * @property {string[]} [needs] what has to be installed, apart from what its files import
 * @property {boolean} [hasWindow]
 * @property {import('./groups.mjs').Group} [group] only in the long tests
 * @property {(entries: string[]) => Part} [narrow] the same part with fewer files, if they can run without the others
 */
import path from 'node:path'
import { folderOf, hasWindow, isInBrowser, isInEditor, nameOf } from './files.mjs'

/** @returns {Part} a part without test files */
export const step = (name, ...command) => ({ name, entries: [name], command, files: [] })

function commandFor(files) {
  if (isInEditor(files[0])) return ['node', 'test/support/run/editorTests.mjs', path.basename(folderOf(files[0]))]
  return ['node', `test/support/run/${isInBrowser(files[0]) ? 'browserTests' : 'nodeTests'}.mjs`, ...files]
}

const needsOfWindow = (file) => (nameOf(file).startsWith('editor/') ? ['vscode', 'browser'] : ['browser'])

/** @returns {Part[]} a part for each name that `partOf` gives to the files */
export function partsOf(all, partOf) {
  return [...new Set(all.map(partOf))].map((name) => {
    const files = all.filter((file) => partOf(file) === name)
    const window = hasWindow(files[0]) && { hasWindow: true, needs: needsOfWindow(files[0]) }
    return { name, entries: files.map(nameOf), command: commandFor(files), files, ...window }
  })
}

/**
 * Loading and warming up the engines takes longer than most files, so those of these folders share a process. Some
 * analyses scan the heap, so their tests stay apart from those that load TypeScript.
 */
const sharingFolders =
  /^test\/(server\/engine\/(checker|confinement)|server\/(engine|frontends|runtime|strategies)|server|oracles|protocols)\//

export function batchesOf(files) {
  const narrow = (entries) => batchesOf(files.filter((file) => entries.includes(nameOf(file))))[0]
  return partsOf(files, (file) => sharingFolders.exec(file)?.[1] ?? 'others').map((part) => ({ ...part, narrow }))
}

/** @returns {Part} a part that runs a test file for one subject, such as a notebook */
export function subjectPart(prefix, file, subject) {
  const name = `${prefix}:${subject}`
  return {
    name,
    entries: [name],
    command: commandFor([file]),
    files: [file],
    env: { PROTOCOL_NOTEBOOK_SUBJECT: subject },
  }
}
