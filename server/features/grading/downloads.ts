/** Reads the names of files and folders in the downloads of Canvas and Moodle. */

export interface DownloadName {
  /** Name of the student or the group. */
  readonly name: string
  readonly id?: string
  readonly isLate?: boolean
  /** The name under which a file was uploaded; `undefined` for a folder. */
  readonly file?: string
  /** Canvas's id of the file. A later upload has a higher one. */
  readonly upload?: number
}

const canvasFile = String.raw`(?:(?<upload>\d+)_(?<file>.+)|(?<page>(?:text|link)\.html))`

const patterns = [
  // Moodle: `Ada Lovelace_12_assignsubmission_file`, with a final `_` in older versions, or with `_raft.ts` if flat.
  /^(?<name>.+?)(?:_(?<id>\d+))?_assignsubmission_[a-z]+(?:_(?<file>.+)?)?$/,
  // Canvas, with anonymous grading: `LATE_anon_Xy3Zq_9004_raft.ts`.
  new RegExp(String.raw`^(?<late>LATE_)?(?<name>anon)_(?<id>\w{5})_${canvasFile}$`),
  // Canvas: `lovelaceada_LATE_104_9004_raft.ts`.
  new RegExp(String.raw`^(?<name>\S+?)_(?<late>(?:LATE|late)_)?(?<id>\d+)_${canvasFile}$`),
]

/** Canvas removes `_1_` inside a name, but keeps a final `_1`, as in the group `team_1`. */
const numberedName = new RegExp(String.raw`^(?<name>(?:(?!_\d+_)\S)+_\d+)_(?<id>\d+)_${canvasFile}$`)

type Parts = Record<string, string>

const partsOf = (entry: string): Parts | undefined =>
  patterns.map((pattern) => pattern.exec(entry.normalize())?.groups).find(Boolean)

/** Tells the group of `team_1_102_9002_raft.ts` from the student of `kim_102_9002_1_raft.ts`, by both readings. */
function isGroup(plain: Parts, numbered: Parts, siblings: readonly string[]): boolean {
  if (!plain.upload || plain.late) return false
  const uploadsOf = (names: readonly string[]) => names.flatMap((name) => partsOf(name)?.upload ?? [])
  // The ids of an assignment's files are close to each other, and unique.
  const certain = uploadsOf(siblings.filter((name) => !numberedName.test(name)))
  const distance = ({ upload }: Parts) => Math.min(...certain.map((other) => Math.abs(+other - +upload)))
  if (certain.length > 0 && numbered.upload) return distance(numbered) < distance(plain)
  const all = uploadsOf(siblings)
  const isTooShortForId = (digits?: string) => digits !== undefined && digits.length < 3
  return new Set(all).size < all.length || (isTooShortForId(plain.id) && !isTooShortForId(numbered.upload))
}

/**
 * @param siblings the names of all entries of the download
 * @returns `undefined` if the name is not from a download
 */
export function readDownloadName(entry: string, isFolder: boolean, siblings = [entry]): DownloadName | undefined {
  const [plain, numbered] = [partsOf(entry), numberedName.exec(entry.normalize())?.groups]
  const found = plain && numbered && isGroup(plain, numbered, siblings) ? numbered : plain
  if (!found) return undefined
  const { name, id, late, upload, page, file = page } = found
  if (isFolder !== (file === undefined)) return undefined
  return {
    name,
    ...(id && { id }),
    ...(late && { isLate: true }),
    ...(file && { file }),
    ...(upload && { upload: +upload }),
  }
}

/** Canvas numbers a file whose name the student has uploaded before: `raft-1.ts`. */
export const withoutUploadNumber = (name: string): string => name.replace(/-\d+(?=\.[^-]*$)/, '')
