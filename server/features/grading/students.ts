/** Finds the students in a folder or an archive of submissions, and what each has handed in. */
import { basename, join, resolve } from 'node:path'
import { errorMessage } from '../../common/util/errors.js'
import { archiveEnding, classLimits, unpack } from './archives.js'
import type { Wanted } from './candidates.js'
import { readDownloadName } from './downloads.js'
import { entriesOf, type Ignored, kindOf, linkReason } from './folders.js'

export interface Student {
  readonly name: string
  /** From the download of Canvas or Moodle. */
  readonly id?: string
  readonly isLate?: boolean
  readonly entries: readonly Entry[]
}

/** A file or a folder of a student. */
export interface Entry {
  readonly path: string
  /** The student's own name for a file whose name a download has changed. */
  readonly file?: string
  /** Canvas's id of the file. */
  readonly upload?: number
}

export interface Roster {
  readonly students: readonly Student[]
  /** Files that belong to no student. */
  readonly ignored: readonly Ignored[]
}

export interface Folders {
  /** Folder of the results, which is no submission. */
  readonly results: string
  /** Folder into which archives are unpacked. */
  readonly scratch: string
}

/**
 * @param place a folder or an archive with an entry for each student, or the file of one student
 * @throws Error if there is no student
 */
export async function studentsIn(place: string, wanted: Wanted, folders: Folders): Promise<Roster> {
  const isOwnArchive = readDownloadName(basename(place), false) !== undefined
  if (kindOf(place) !== 'folder' && (isOwnArchive || !archiveEnding.test(place))) return oneStudent(place)
  const roster =
    kindOf(place) === 'folder'
      ? rosterOf(
          entriesOf(place).filter((path) => resolve(path) !== resolve(folders.results)),
          wanted,
        )
      : await rosterOfArchive(place, wanted, join(folders.scratch, 'class'))
  if (roster.students.length > 0) return roster
  throw new Error(`${place} has no submission. Give each student a folder in it, with the file ${wanted.name}.`)
}

/** @param place the file, the archive or the folder of one student */
export function oneStudent(place: string): Roster {
  if (!kindOf(place)) throw new Error(`There is no folder or file ${place}.`)
  const path = resolve(place)
  return { students: [downloaded(path) ?? { name: nameOf(path), entries: [{ path }] }], ignored: [] }
}

async function rosterOfArchive(archive: string, wanted: Wanted, folder: string): Promise<Roster> {
  const alone = oneStudent(archive)
  const leftOut = await unpack(archive, folder, classLimits).catch((error) => {
    throw new Error(`${archive} cannot be read: ${errorMessage(error)}.`)
  })
  let entries = entriesOf(folder)
  while (entries.length === 1 && kindOf(entries[0]) === 'folder' && !downloaded(entries[0]))
    entries = entriesOf(entries[0])
  const { students, ignored } = rosterOf(entries, wanted)
  const isProject = entries.some((path) => wanted.isKnownName(basename(path)) || basename(path) === 'package.json')
  const isClass = entries.some((path) => downloaded(path)) || (students.length > 1 && !isProject)
  return isClass ? { students, ignored: [...leftOut, ...ignored] } : alone
}

function rosterOf(entries: readonly string[], wanted: Wanted): Roster {
  const students = new Map<string, Student>()
  const ignored: Ignored[] = []
  const names = entries.map((path) => nameOf(path).toLowerCase())
  // A file keeps its ending if nothing else distinguishes it from another entry.
  const uniqueName = (path: string, index: number) =>
    isRepeated(names[index], names) ? basename(path).normalize() : nameOf(path)
  const siblings = entries.map((path) => basename(path))
  const parts = entries.map((path) => downloaded(path, siblings))
  const uploads = parts.flatMap((part) => part?.entries[0].upload ?? [])
  // The ids of Canvas's files are unique. So names such as `lab_1_2026_kim.ts` only look like its names.
  // So does `lab_1_2026_3001_kim.ts`, if the whole class would be one group without any file of the assignment.
  const isOneGroup =
    new Set(parts.flatMap((part) => part?.id ?? [])).size === 1 &&
    parts.every((part) => !part || (/_\d+$/.test(part.name) && !wanted.isKnownName(part.entries[0].file ?? '')))
  const isLookalike = ({ upload }: Entry) => isRepeated(upload, uploads) || (isOneGroup && uploads.length > 1)
  for (const [index, path] of entries.entries()) {
    const part = parts[index]
    if (part && !isLookalike(part.entries[0])) {
      const key = `${part.name}/${part.id}`
      students.set(key, { ...part, entries: [...(students.get(key)?.entries ?? []), ...part.entries] })
    } else if (kindOf(path) === 'folder' || archiveEnding.test(path) || wanted.isWork(path))
      students.set(path, { name: uniqueName(path, index), entries: [{ path: resolve(path) }] })
    else ignored.push({ file: basename(path), reason: kindOf(path) ? 'no submission' : linkReason })
  }
  const order = (student: Student) => `${student.name} ${student.id ?? ''}`
  const { compare } = new Intl.Collator('en', { numeric: true })
  return { students: [...students.values()].sort((one, other) => compare(order(one), order(other))), ignored }
}

const isRepeated = <T>(value: T, all: readonly T[]): boolean => all.indexOf(value) < all.lastIndexOf(value)

/** The student of an entry in a download, with that entry alone. */
function downloaded(path: string, siblings?: string[]): Student | undefined {
  const found = readDownloadName(basename(path), kindOf(path) === 'folder', siblings)
  if (!found) return undefined
  const { file, upload, ...student } = found
  return { ...student, entries: [{ path: resolve(path), ...(file && { file }), ...(upload && { upload }) }] }
}

function nameOf(path: string): string {
  const name = basename(path).normalize()
  return kindOf(path) === 'folder' ? name : name.replace(/((\.ko)?\.protocol\.md|\.tar\.\w+|\.\w+)(\.txt)?$/i, '')
}
