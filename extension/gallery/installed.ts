/** The gallery that comes with the extension: its lessons, labs and case studies. */
import { readdir } from 'node:fs/promises'
import { NotebookCellKind, type NotebookDocument, Uri } from 'vscode'
import type { Cell } from '../../notebooks/format/index.js'
import { notebookType } from '../../server/common/editor/messages.js'
import { suffix, withGalleryLinks } from '../examples/fileNames.js'
import { read } from '../examples/files.js'
import { type CaseStudy, readCaseStudies, studyFolders } from './caseStudies.js'
import { type Edition, type Gallery, type GalleryPart, type Original, originalOf, readGallery } from './gallery.js'
import { type Lab, readLabs, studentsText } from './labs.js'

/** An edition of a lesson, a lab or a case study, and how to copy it. */
export interface Example {
  /** What commands and links call it. */
  readonly id: string
  /** Folder of the original. */
  readonly source: Uri
  readonly file: string
  /** Paths of the files that it needs beside it. */
  readonly files: readonly string[]
  /** Path of the copy's folder, below that of all copies. */
  readonly place: readonly string[]
  /** Turns the text of the original into that of the copy. */
  adapt(text: string): string
}

/** A lab may have the same file name as its lesson. */
export const labId = ({ file }: Edition): string => `labs/${file}`

export class InstalledGallery {
  readonly folder: Uri
  readonly #labsFolder: Uri
  readonly #notebooksFolder: Uri
  readonly #address: string
  #gallery: Promise<Gallery> | undefined
  #labs: Promise<GalleryPart<Lab>> | undefined
  #caseStudies: Promise<GalleryPart<CaseStudy>[]> | undefined

  /** @param address base URI of the links that VS Code routes to this extension */
  constructor(extension: Uri, address: string) {
    this.folder = Uri.joinPath(extension, 'notebooks', 'gallery')
    this.#labsFolder = Uri.joinPath(extension, 'notebooks', 'labs')
    this.#notebooksFolder = Uri.joinPath(extension, 'notebooks')
    this.#address = address
  }

  /** Reads the gallery once, because the files of an installed extension do not change. */
  read(): Promise<Gallery> {
    this.#gallery ??= readdir(this.folder.fsPath).then((files) => readGallery(files, (file) => this.textOf(file)))
    return this.#gallery
  }

  labs(): Promise<GalleryPart<Lab>> {
    const folder = this.#labsFolder
    this.#labs ??= readdir(folder.fsPath).then((files) => readLabs(files, (file) => read(Uri.joinPath(folder, file))))
    return this.#labs
  }

  caseStudies(): Promise<GalleryPart<CaseStudy>[]> {
    this.#caseStudies ??= Promise.all(
      studyFolders.map((folder) =>
        readCaseStudies(folder, (file) => read(Uri.joinPath(this.#notebooksFolder, folder, file))),
      ),
    )
    return this.#caseStudies
  }

  textOf(path: string): Promise<string> {
    return read(Uri.joinPath(this.folder, path))
  }

  async example(id: string | undefined): Promise<Example | undefined> {
    const lessons = (await this.read()).flatMap((part) => part.notebooks)
    const examples = [
      ...lessons.flatMap(({ editions, files = [] }) => editions.map(({ file }) => this.#lesson(file, files))),
      ...(await this.labs()).notebooks.flatMap((lab) => lab.editions.map((edition) => this.#lab(lab, edition))),
      ...(await this.caseStudies()).flatMap((part) => part.notebooks.map((study) => this.#caseStudy(study))),
    ]
    return examples.find((each) => each.id === id)
  }

  #lesson(file: string, files: readonly string[]): Example {
    // A notebook with supporting files gets its own folder, because the learner may edit those files.
    const place = files.length > 0 ? [file.slice(0, -suffix.length)] : []
    return { id: file, source: this.folder, file, files, place, adapt: (text) => withGalleryLinks(text, this.#address) }
  }

  #caseStudy({ folder, editions: [{ file }], files = [] }: CaseStudy): Example {
    return { ...this.#lesson(file, files), source: Uri.joinPath(this.#notebooksFolder, folder) }
  }

  #lab(lab: Lab, edition: Edition): Example {
    return {
      id: labId(edition),
      source: this.#labsFolder,
      file: edition.file,
      files: lab.files ?? [],
      // All editions share a folder, so that a student who changes the language keeps the solution.
      place: ['labs', lab.name],
      adapt: (text) => studentsText(lab, text),
    }
  }

  /** Returns the notebook of the gallery of which an open notebook is a copy, if any. */
  async originalOf(notebook: NotebookDocument): Promise<Original | undefined> {
    if (notebook.notebookType !== notebookType) return undefined
    return originalOf(await this.read(), cellsOf(notebook), notebook.uri.path)
  }

  /** Returns the lesson or the case study of which an open notebook is a copy, if any. */
  async exampleOf(notebook: NotebookDocument): Promise<Example | undefined> {
    if (notebook.notebookType !== notebookType) return undefined
    const lesson = await this.originalOf(notebook)
    if (lesson) return this.#lesson(lesson.edition.file, lesson.notebook.files ?? [])
    const study = originalOf(await this.caseStudies(), cellsOf(notebook), notebook.uri.path)
    return study && this.#caseStudy(study.notebook)
  }
}

export const cellsOf = (notebook: NotebookDocument): Cell[] =>
  notebook.getCells().map(({ kind, document }) => ({
    kind: kind === NotebookCellKind.Code ? 'code' : 'text',
    text: document.getText(),
  }))
