/** Prepares the folder that `npm start` opens. */
import fs from 'node:fs'
import path from 'node:path'
import { importSource } from './importSource.mjs'
import { repository } from './locations.mjs'

const notebook = 'raft.protocol.md'

/**
 * Copies Raft to the place where the gallery keeps its copy, unless it is there already.
 * @param {string} uriScheme of the VS Code that will open the links to other notebooks of the gallery
 * @returns {Promise<string>} path of the notebook
 */
export async function copyRaft(folder, uriScheme) {
  const copy = path.join(folder, 'protocol-gallery', notebook)
  if (fs.existsSync(copy)) return copy
  const { withGalleryLinks } = await importSource('extension/examples/fileNames.ts')
  const text = fs.readFileSync(path.join(repository, 'notebooks', 'gallery', notebook), 'utf8')
  fs.mkdirSync(path.dirname(copy), { recursive: true })
  fs.writeFileSync(copy, withGalleryLinks(text, `${uriScheme}://protocol-notebook.protocol-notebook`))
  return copy
}
