/** Writes a notebook that is open in the editor to a file, with the results that it shows. It evaluates nothing. */
import { readFileSync } from 'node:fs'
import { basename } from 'node:path'
import type { NotebookExport } from '../../../common/editor/notebookExport.js'
import { writeWhole } from '../../../runtime/execution/files.js'
import type { Drawing } from '../../../runtime/execution/traceFiles.js'
import { Inputs } from '../dependencies/inputs.js'
import { readNotebook } from '../notebookFile.js'
import { forExport } from './cells.js'
import { chartsIn } from './charts.js'
import { documentOf } from './document.js'
import { markedDocument } from './documentMark.js'
import { loadPage } from './loadPage.js'

/**
 * @returns the images that are left out, because they are outside the project
 * @throws Error if the file is a notebook or one of this notebook's inputs, or cannot be written
 */
export async function writeExport(given: NotebookExport, drawing: Drawing): Promise<string[]> {
  const { format, notebook, file } = given
  if (file === notebook || /\.protocol\.md$/i.test(file) || typeof readNotebook(file) !== 'string')
    throw new Error(`${basename(file)} is the name of a notebook. Choose another name.`)
  if (new Inputs([notebook]).has(file)) throw new Error(`The notebook reads ${basename(file)}. Choose another name.`)
  const asked = { ...given, cells: forExport(given.cells, given) }
  if (format === 'html') return writePage(asked, drawing)
  writeWhole(file, markedDocument(await documentOf([asked], file, drawing)))
  return []
}

async function writePage(asked: NotebookExport, { viewerPath, layout }: Drawing): Promise<string[]> {
  const { cells, notebook, file } = asked
  const outputs = cells.flatMap((cell) => cell.outputs)
  const Page = loadPage(viewerPath)
  const page = new Page(readFileSync(viewerPath, 'utf8'), await chartsIn(outputs, layout))
  const heading = cells[0]?.kind === 'text' ? /^# (.+)/.exec(cells[0].text)?.[1] : undefined
  writeWhole(file, page.text(heading ?? basename(notebook), page.cellsText(cells, asked)))
  return [...page.leftOut]
}
