/** Opens what one student has handed in: unpacks it, and finds the file to judge. */
import { randomUUID } from 'node:crypto'
import { copyFileSync, existsSync, realpathSync, renameSync } from 'node:fs'
import { basename, dirname, join, relative, sep } from 'node:path'
import { listed } from '../../common/util/amounts.js'
import { errorMessage } from '../../common/util/errors.js'
import { dependenciesOf } from '../../frontends/terminal/dependencies/dependencies.js'
import { makeFolder } from '../../runtime/execution/files.js'
import { archiveEnding, noUsage, studentLimits, unpack } from './archives.js'
import { type Assignment, cellsImporting } from './assignment.js'
import { codeEnding, type HandedIn, type Wanted, withoutTxt } from './candidates.js'
import { withoutUploadNumber } from './downloads.js'
import { type Ignored, kindOf, linkReason, pathsBelow, rivalReason } from './folders.js'
import type { Entry, Student } from './students.js'

export type Work =
  | { readonly path: string; readonly isStarter?: boolean }
  /** Why there is no file to judge. */
  | { readonly lack: string }

export interface Submission {
  readonly work: Work
  /** The file that is judged, by the path that the student knows. */
  readonly file?: string
  readonly ignored: readonly Ignored[]
}

/** @param scratch an unused path, for a folder with the student's unpacked and renamed files */
export async function submissionOf(
  student: Student,
  assignment: Assignment,
  wanted: Wanted,
  scratch: string,
): Promise<Submission> {
  try {
    return choose(await contentsOf(student, scratch), assignment, wanted, scratch)
  } catch (error) {
    return { work: { lack: `The files cannot be read: ${errorMessage(error)}` }, ignored: [] }
  }
}

interface Contents {
  readonly files: HandedIn[]
  readonly ignored: Ignored[]
  /** A sentence for each archive that cannot be read. */
  readonly faults: string[]
}

const maxArchiveDepth = 3

async function contentsOf({ entries }: Student, scratch: string): Promise<Contents> {
  const contents: Contents = { files: [], ignored: [], faults: [] }
  const add = async (file: HandedIn, depth = 0, used = noUsage()): Promise<void> => {
    const { name, path } = file
    if (kindOf(path) !== 'file') contents.ignored.push({ file: name, reason: linkReason })
    else if (!archiveEnding.test(name)) contents.files.push(file)
    else {
      const folder = join(scratch, name)
      try {
        if (depth === maxArchiveDepth) throw new Error(`it is inside ${depth} other archives`)
        // An inner archive makes way for the folder of its contents.
        const archive = depth > 0 ? join(scratch, `.${randomUUID()}`) : path
        if (depth > 0) renameSync(path, archive)
        for (const each of await unpack(archive, folder, studentLimits, used))
          contents.ignored.push({ ...each, file: `${name}/${each.file}` })
        for (const each of filesOf({ path: folder }))
          await add({ ...each, name: `${name}/${each.name}` }, depth + 1, used)
      } catch (error) {
        contents.ignored.push({ file: name, reason: 'unreadable' })
        contents.faults.push(`${name} cannot be read: ${errorMessage(error)}.`)
      }
    }
  }
  for (const file of entries.flatMap(filesOf)) await add(file)
  return contents
}

function filesOf({ path, file, upload }: Entry): HandedIn[] {
  if (kindOf(path) !== 'folder') return [{ name: file ?? basename(path).normalize(), path, ...(upload && { upload }) }]
  return pathsBelow(path).map((each) => ({ name: relative(path, each).replaceAll(sep, '/').normalize(), path: each }))
}

function choose(contents: Contents, assignment: Assignment, wanted: Wanted, scratch: string): Submission {
  const { files, ignored, faults } = contents
  const unused = (file: HandedIn) => ({ file: file.name, reason: wanted.isHandedOut(file) ? 'handed out' : 'not used' })
  const candidates = wanted.candidatesIn(files)
  if (candidates.length !== 1) {
    const lack =
      candidates.length > 1
        ? `Keep only one of ${listed(candidates.map(({ name }) => name))}.`
        : (faults[0] ?? `There is no file ${wanted.name}.`)
    return { work: { lack }, ignored: [...ignored, ...files.map(unused)] }
  }
  const [chosen] = candidates
  const paths = assignment.specifier ? importablePaths(files, chosen, scratch) : new Map([[chosen, [chosen.path]]])
  const [path] = paths.get(chosen)!
  const { imports } = dependenciesOf(assignment.file, cellsImporting(assignment, path))
  const imported = new Set(imports.map(({ found }) => realpathSync(found.path)))
  const isUsed = (file: HandedIn) =>
    file === chosen || paths.get(file)?.some((each) => imported.has(realpathSync(each)))
  const others = files.filter((file) => !isUsed(file))
  const rivals = others.filter((file) => wanted.isRival(file, chosen))
  return {
    work: { path, isStarter: wanted.isStarter(chosen) },
    file: chosen.name,
    ignored: [
      ...rivals.map(({ name }) => ({ file: name, reason: rivalReason })),
      ...ignored,
      ...others.filter((file) => !rivals.includes(file)).map(unused),
    ],
  }
}

/**
 * The paths under which each file can be imported. If a download or an editor has changed names, the files are copied
 * under the names that their imports use.
 */
function importablePaths(files: readonly HandedIn[], chosen: HandedIn, scratch: string): Map<HandedIn, string[]> {
  const isImportable = (name: string) => codeEnding.test(name) || name.endsWith('.json')
  const namesOf = (file: HandedIn): string[] => {
    const name = withoutTxt(file.name).replace(/\.\w+$/, (ending) => ending.toLowerCase())
    if (!isImportable(name)) return file === chosen ? [`${name}.ts`] : []
    return file.upload ? [name, withoutUploadNumber(name)] : [name]
  }
  const isInPlace = (file: HandedIn) =>
    namesOf(file).every((name) => basename(name) === basename(file.path).normalize())
  if (files.every(isInPlace)) return new Map(files.map((file) => [file, [file.path]]))
  // Where two files want one name, the chosen one gets it, or else the later upload.
  const others = files.filter((file) => file !== chosen).sort((one, other) => (other.upload ?? 0) - (one.upload ?? 0))
  const copy = (file: HandedIn, name: string): string[] => {
    const path = join(scratch, name)
    if (path === file.path) return [path]
    if (file !== chosen && existsSync(path)) return []
    makeFolder(dirname(path))
    copyFileSync(file.path, path)
    return [path]
  }
  return new Map([chosen, ...others].map((file) => [file, namesOf(file).flatMap((name) => copy(file, name))]))
}
