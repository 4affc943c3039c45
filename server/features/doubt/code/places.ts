/** Maps positions in running scripts to the author's sources. */
import { protocol } from '../../../../protocols/model/index.js'
import { closureOf, urlOf } from '../../../engine/code/inspector.js'
import { type ScriptPosition, stackAt } from '../../../engine/code/scripts.js'
import { placeOf } from '../../../engine/traces/index.js'

export type Place = ReturnType<typeof placeOf>

export const placeAt = (position: ScriptPosition): Place => placeOf(stackAt(position))

/** URL of our bundle, or of the library's folder if it is not bundled. */
let library: string | undefined

export function isAuthors(position: ScriptPosition): boolean {
  library ??= urlOf(closureOf(protocol).script!).replace(/(?<=\/model\/)protocol\.js$/, '')
  const ours = ['model', 'library/async', 'library/stores'].map((folder) => library!.replace(/model(?=\/$)/, folder))
  return position.url !== '' && !ours.some((url) => position.url.startsWith(url)) && placeAt(position) !== undefined
}
