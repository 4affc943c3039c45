/** The labs from their table `labs.json` and their files. A student's copy is the one that `handout` writes. */
import { exercisesIn, forStudents, parseNotebook } from '../../notebooks/format/index.js'
import { type Edition, editionsOf, type GalleryPart, type Listed, type Read } from './gallery.js'

/** Row of `labs.json`. */
interface Row extends Listed {
  /** Name of the lesson that it builds on, and whose picture it has. */
  readonly lesson: string
}

export interface Lab extends Row {
  readonly editions: readonly Edition[]
  readonly stages: number
}

/** @param files names of the files in the folder of the labs */
export async function readLabs(files: readonly string[], read: Read): Promise<GalleryPart<Lab>> {
  const { title, notebooks }: GalleryPart<Row> = JSON.parse(await read('labs.json'))
  const labOf = async (row: Row): Promise<Lab> => {
    const editions = await editionsOf(row.name, files, read)
    return { ...row, editions, stages: exercisesIn(parseNotebook(await read(editions[0].file)).cells).size }
  }
  return { title, notebooks: await Promise.all(notebooks.map(labOf)) }
}

/** The text of a student's copy of a lab's notebook. */
export const studentsText = ({ files = [] }: Lab, text: string): string =>
  forStudents(text, (link) => files.includes(link))
