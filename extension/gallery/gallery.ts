/** The notebooks of the gallery from its table `gallery.json` and its files: the core path, then the rest by topic. */
import { type Cell, exercisesIn, parseNotebook } from '../../notebooks/format/index.js'
import { suffix } from '../examples/fileNames.js'

/** A text in several languages, by their codes in VS Code. */
interface Translated {
  readonly en: string
  readonly [language: string]: string | undefined
}

/** What the page lists: a lesson, a lab or a case study. */
export interface Listed {
  /** Name of the notebook's file without `.protocol.md`. */
  readonly name: string
  /** Paths of the files that it imports or opens, also indirectly. They are copied with it. */
  readonly files?: readonly string[]
  /** 1: needs nothing but TypeScript. 2: needs one or two notebooks of level 1. 3: needs a notebook of level 2. */
  readonly level: 1 | 2 | 3
  readonly about: Translated
}

/** Row of `gallery.json`. The picture of a lesson is `pictures/NAME.svg`. */
interface Row extends Listed {
  /** Position on the core path, from 1. Such a notebook is listed there, and not under its topic. */
  readonly core?: number
  /** Titles in earlier releases, which learners' copies still have. */
  readonly formerTitles?: Translated
  /** Time to read the notebook and to solve its exercises. */
  readonly minutes: number
}

export interface GalleryPart<Notebook> {
  readonly title: Translated
  readonly notebooks: readonly Notebook[]
}

/** A notebook in one language: the original, or a translation. */
export interface Edition {
  readonly language: string
  readonly file: string
  readonly title: string
}

export interface GalleryNotebook extends Row {
  /** The English edition is the first. */
  readonly editions: readonly Edition[]
  /** Original texts of the cells that are exercises, by the numbers of the exercises. */
  readonly exercises: ReadonlyMap<number, string>
}

export type Gallery = readonly GalleryPart<GalleryNotebook>[]

const tableFile = 'gallery.json'

/** Returns the text of a file in the folder of a table. */
export type Read = (file: string) => Promise<string>

/** @param files names of the files in the folder of the gallery */
export async function readGallery(files: readonly string[], read: Read): Promise<Gallery> {
  const table: readonly GalleryPart<Row>[] = JSON.parse(await read(tableFile))
  const notebookOf = async (row: Row): Promise<GalleryNotebook> => ({
    ...row,
    editions: await editionsOf(row.name, files, read),
    exercises: exercisesIn(parseNotebook(await read(`${row.name}${suffix}`)).cells),
  })
  return Promise.all(
    withCorePath(table).map(async ({ title, notebooks }) => ({
      title,
      notebooks: await Promise.all(notebooks.map(notebookOf)),
    })),
  )
}

/** The editions of a notebook among some files. The English one is the first. */
export function editionsOf(name: string, files: readonly string[], read: Read): Promise<Edition[]> {
  const translations = files.flatMap((file) => {
    const language = file.startsWith(`${name}.`) && /^\.([a-z-]+)\.protocol\.md$/.exec(file.slice(name.length))
    return language ? [{ language: language[1], file }] : []
  })
  const editions = [{ language: 'en', file: `${name}${suffix}` }, ...translations]
  return Promise.all(editions.map(async (edition) => ({ ...edition, title: titleOf(await read(edition.file)) })))
}

function withCorePath(topics: readonly GalleryPart<Row>[]): GalleryPart<Row>[] {
  const path = topics
    .flatMap(({ notebooks }) => notebooks.filter(({ core }) => core))
    .sort((a, b) => Number(a.core) - Number(b.core))
  const rest = topics.map(({ title, notebooks }) => ({ title, notebooks: notebooks.filter(({ core }) => !core) }))
  return [{ title: { en: 'Core path', ko: '핵심 과정' }, notebooks: path }, ...rest].filter(
    ({ notebooks }) => notebooks.length > 0,
  )
}

/** The notebook of the gallery that a copy comes from. */
export interface Original<Notebook = GalleryNotebook> {
  readonly notebook: Notebook
  readonly edition: Edition
}

/** Finds the gallery notebook behind a copy by its title, since copies can be renamed. The file name breaks ties. */
export function originalOf<Notebook extends Pick<GalleryNotebook, 'editions' | 'formerTitles'>>(
  gallery: readonly GalleryPart<Notebook>[],
  cells: readonly Cell[],
  path: string,
): Original<Notebook> | undefined {
  const title = cells.map(({ text }) => titleOf(text)).find((each) => each !== '')
  if (title === undefined) return undefined
  const titled = gallery
    .flatMap((part) => part.notebooks)
    .flatMap((notebook) => notebook.editions.map((edition) => ({ notebook, edition })))
    .filter(({ notebook, edition }) => [edition.title, notebook.formerTitles?.[edition.language]].includes(title))
  return titled.find(({ edition }) => path.endsWith(`/${edition.file}`)) ?? titled[0]
}

/** First heading of a notebook; empty if it has none. */
export const titleOf = (text: string): string => /^# +(.+)$/m.exec(text)?.[1] ?? ''

/** Returns the edition in a language; the English edition if there is none. */
export const editionIn = ({ editions }: { readonly editions: readonly Edition[] }, language: string): Edition =>
  editions.find((each) => each.language === language) ?? editions[0]

export const textIn = (text: Translated, language: string): string => text[language] ?? text.en

/** Returns the languages of all editions. */
export const languagesOf = (gallery: Gallery): string[] => [
  ...new Set(
    gallery.flatMap(({ notebooks }) => notebooks.flatMap(({ editions }) => editions.map((each) => each.language))),
  ),
]
