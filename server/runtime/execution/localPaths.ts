/** Keeps the paths of this computer out of what is exported, because an export goes to other people. */
import { homedir } from 'node:os'
import { basename, dirname, isAbsolute, relative, resolve } from 'node:path'
import { escapeRegExp } from 'es-toolkit'
import { documentName, fileAddress } from '../../common/editor/fileAddress.js'
import { isSourcePosition } from '../../common/report/sourcePosition.js'
import { projectFolder, realPath } from '../language/project/projectFolder.js'

/**
 * Copies results. In their texts, paths become relative to the notebook's project, or else begin with `~` for the home
 * folder. A position keeps only the name of its document, since nothing in an export can open it.
 */
export function withoutLocalPaths<Results>(results: Results, notebook: string): Results {
  const folder = projectFolder(dirname(resolve(notebook)))
  const [project, home] = [folder, homedir()].map(patternOf)
  const shortened = (text: string) =>
    text.replace(project, (_, slash) => (slash ? '' : basename(folder))).replace(home, (_, slash = '') => `~${slash}`)
  const cleaned = (_: string, value: unknown) => {
    if (typeof value === 'string') return shortened(value)
    const isLocal = isSourcePosition(value) && /^(file|vscode-[\w-]+):/.test(value.uri)
    return isLocal ? { ...value, uri: documentName(value.uri) } : value
  }
  return JSON.parse(JSON.stringify(results, cleaned))
}

/** Matches each spelling of a folder at the start of a path, and captures the slash after it. */
function patternOf(folder: string): RegExp {
  const paths = [folder, realPath(folder)]
  const fromHere = paths.map((path) => relative('', path)).filter((way) => way.startsWith('..') || isAbsolute(way))
  // A single name such as `/app` says nothing about its owner, and may well be a route in a message.
  const telling = [...paths, ...fromHere].filter(
    (path) => (path.match(/[^\\/.:][^\\/:]*(?=[\\/]|$)/g) ?? []).length > 1,
  )
  const spellings = [...paths.map(fileAddress), ...telling].map(escapeRegExp).join('|')
  const flags = process.platform === 'win32' ? 'giu' : 'gu'
  return new RegExp(`(?<![\\p{L}\\p{N}_.])(?:${spellings})(?:([\\\\/])|(?!\\.?[\\p{L}\\p{N}_-]))`, flags)
}
