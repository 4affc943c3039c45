/** Keeps the relative links and images of a notebook's prose working in a file that is written elsewhere. */
import { readFileSync, statSync } from 'node:fs'
import { dirname, extname, isAbsolute, posix, relative, resolve, sep } from 'node:path'
import { unlessThrown } from '../../../common/util/errors.js'
import { isReallyWithin, isWithin, projectFolder, realPath } from '../../../runtime/language/project/projectFolder.js'

/** Paths of a notebook and of its export. An export without a file is read where the notebook is. */
export interface Places {
  readonly notebook: string
  readonly file?: string | undefined
  /** The editor's folder that has the notebook. */
  readonly workspace?: string | undefined
}

/** The folder whose files and names an export may contain: the notebook's project or workspace, whichever is wider. */
export function boundaryOf({ notebook, workspace }: Places): string {
  const project = projectFolder(dirname(resolve(notebook)))
  return workspace !== undefined && isWithin(project, workspace) ? workspace : project
}

const isRelative = (address: string): boolean => !/^(?:[a-z][a-z\d+.-]*:|[/#?]|$)/i.test(address)

/** A name in a path, as the address of a link. A parenthesis could end that address in Markdown. */
export const encoded = (name: string): string => encodeURIComponent(name).replaceAll('(', '%28').replaceAll(')', '%29')

/**
 * The address that leads from the export to where `address` leads from the notebook. It stays as it is if the way there
 * would name the folders above the project.
 */
export function rebased(address: string, places: Places): string {
  const { notebook, file = notebook } = places
  const way = relative(dirname(resolve(file)), dirname(resolve(notebook)))
  // Between two drives of Windows, no way is relative.
  return way && !isAbsolute(way) && isRelative(address) && isWithin(resolve(file), dirname(boundaryOf(places)))
    ? posix.join(...way.split(sep).map(encoded), address)
    : address
}

/** Code, which is skipped; or the start of a link's address, and that address. */
const links =
  /(`+|~{3,})[\s\S]*?\1|(\]\(\s*<?|^ {0,3}\[[^\]^]+\]:[ \t]*<?|<(?:img|a)\s[^>]*?(?:src|href)=")([^\s<>")]+)/gm

/** Code, which is skipped; or a link that works only for a reader who has the extension. */
const editorLinks = /(`+|~{3,})[\s\S]*?\1|\[([^\]]*)\]\(vscode[\w-]*:[^)]*\)/g

export const withRebasedLinks = (prose: string, places: Places): string =>
  prose
    .replace(editorLinks, (all, _, text?: string) => text ?? all)
    .replace(links, (all, _, start?: string, address = '') => (start ? start + rebased(address, places) : all))

const imageTypes: { readonly [ending: string]: string } = {
  '.gif': 'gif',
  '.jpeg': 'jpeg',
  '.jpg': 'jpeg',
  '.png': 'png',
  '.svg': 'svg+xml',
  '.webp': 'webp',
}
const maxImageBytes = 10_000_000

/**
 * An image of the project as a `data:` address; `undefined` for any other address.
 * @param leftOut gets the address if it leads out of the project
 */
export const embedded = (address: string, places: Places, leftOut: Set<string>): string | undefined =>
  unlessThrown(() => {
    if (!isRelative(address)) return undefined
    const name = decodeURIComponent(address.replace(/[?#].*/, ''))
    const path = realPath(resolve(dirname(places.notebook), name))
    if (!isReallyWithin(path, boundaryOf(places))) return void leftOut.add(name)
    const type = imageTypes[extname(path).toLowerCase()]
    const stats = type ? statSync(path) : undefined
    if (!stats?.isFile() || stats.size > maxImageBytes) return undefined
    return `data:image/${type};base64,${readFileSync(path, 'base64')}`
  })
