/** Links that hold a whole notebook. The text is in the URL's fragment, so no server ever gets it. */
import { deflateSync, inflateSync } from 'node:zlib'
import { unlessThrown } from '../../server/common/util/errors.js'

/** URI path of the links that contain a shared notebook. */
export const sharedPath = '/shared'

/** Length of a link that all systems still open. Windows passes at most 32,767 characters to a program. */
const maxCharacters = 30_000
/** Maximum size of a notebook decompressed from a link, in bytes. */
const maxBytes = 2 ** 20

/**
 * @param scheme of the links that the editor opens, such as `vscode`
 * @returns `undefined` if the notebook is too long for a link
 */
export function linkTo(text: string, scheme: string, extension: string): string | undefined {
  // The zlib format ends with a checksum, so a corrupted link fails instead of opening as a different notebook.
  const content = deflateSync(Buffer.from(text), { level: 9 }).toString('base64url')
  const link = `${scheme}://${extension}${sharedPath}#${content}`
  return link.length > maxCharacters ? undefined : link
}

/**
 * The notebook that a link holds; `undefined` if it holds none.
 *
 * @param given the link, or its fragment. Mail programs put `<` and `>` around a link, and line ends into it.
 */
export function textIn(given: string): string | undefined {
  const [content] = /[\w\s-]+/.exec(given.split(`${sharedPath}#`).at(-1) ?? '') ?? []
  if (!content) return undefined
  return unlessThrown(() => {
    const bytes = inflateSync(Buffer.from(content.replace(/\s/g, ''), 'base64url'), { maxOutputLength: maxBytes })
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes)
  })
}
