/** The case studies, in English only: reported bugs of real systems, and reproductions of published results. */
import { type Edition, editionsOf, type GalleryPart, type Listed, type Read } from './gallery.js'

/** The folders below `notebooks`. Each has a table of its own name, such as `papers.json`. */
export const studyFolders = ['case-studies', 'papers'] as const
export type StudyFolder = (typeof studyFolders)[number]

/** Row of a table. Its name differs from those of all lessons, because links name only the file. */
interface Row extends Listed {
  /** Name of the lesson whose picture it has. */
  readonly lesson: string
  /** Time to read it. */
  readonly minutes: number
}

export interface CaseStudy extends Row {
  readonly folder: StudyFolder
  readonly editions: readonly Edition[]
}

export async function readCaseStudies(folder: StudyFolder, read: Read): Promise<GalleryPart<CaseStudy>> {
  const { title, notebooks }: GalleryPart<Row> = JSON.parse(await read(`${folder}.json`))
  const studyOf = async (row: Row): Promise<CaseStudy> => ({
    ...row,
    folder,
    editions: await editionsOf(row.name, [], read),
  })
  return { title, notebooks: await Promise.all(notebooks.map(studyOf)) }
}
