/** Marks an exported Markdown document, because its name may just as well be that of handwritten notes. */
import { parse } from 'node:path'
import { escapeRegExp } from 'es-toolkit'
import { sealed, unedited } from '../../../runtime/execution/ownFiles.js'
import { encoded } from './links.js'

export const markedDocument = (text: string): string => sealed(`${text.trimEnd()}\n\n`, (words) => `<!-- ${words} -->`)

/** Without a mark, a document is known by a result with a picture from the document's own folder. */
export const isDocument = unedited((text, file) => {
  const folder = escapeRegExp(encoded(pictureFolderName(file)))
  return new RegExp(`^> !\\[.*\\]\\(${folder}/[^/]+-[0-9a-f]{8}\\.svg\\)$`, 'm').test(text)
})

export const pictureFolderName = (document: string): string => `${parse(document).name}_files`
