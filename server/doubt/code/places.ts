/** Maps positions in running scripts to the author's sources. */
// biome-ignore lint/style/noRestrictedImports: these URLs come from Node's inspector
import { fileURLToPath } from 'node:url'
import { protocol } from '../../../protocols/model/index.js'
import { closureOf, urlOf } from '../../code/inspector.js'
import { type ScriptPosition, stackFrameAt } from '../../code/scripts.js'
import { placeOf } from '../../traces/index.js'

export type Place = ReturnType<typeof placeOf>

export function placeAt({ url, line, column }: ScriptPosition): Place {
  // The inspector turns the paths of scripts into URLs.
  const names = url.startsWith('file:///') ? [fileURLToPath(url.replaceAll('#', '%23')), url] : [url]
  for (const filename of names) {
    const place = placeOf(stackFrameAt({ url: filename, line, column }))
    if (place) return place
  }
  return undefined
}

/** URL of our bundle, or of the library's folder if it is not bundled. */
let library: string | undefined

export function isAuthors(position: ScriptPosition): boolean {
  library ??= urlOf(closureOf(protocol).script!).replace(/(?<=\/model\/)protocol\.js$/, '')
  return position.url !== '' && !position.url.startsWith(library) && placeAt(position) !== undefined
}
