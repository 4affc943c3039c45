/** The case studies and the reproduced results, as the extension reads them. */
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { type CaseStudy, readCaseStudies, type StudyFolder } from '../../../extension/gallery/caseStudies.js'
import type { GalleryPart } from '../../../extension/gallery/gallery.js'

export const pathOf = (folder: StudyFolder): string =>
  fileURLToPath(new URL(`../../../../notebooks/${folder}`, import.meta.url))

const partIn = (folder: StudyFolder) => readCaseStudies(folder, (file) => readFile(join(pathOf(folder), file), 'utf8'))

export const studies: GalleryPart<CaseStudy> = await partIn('case-studies')
export const papers: GalleryPart<CaseStudy> = await partIn('papers')

export const studyFile = (name: string, folder: StudyFolder = 'case-studies'): string =>
  join(pathOf(folder), `${name}.protocol.md`)
