/** Text for the error of a cell. */

import { documentName, fileAddress, filePath } from '../../server/common/editor/fileAddress.js'
import { type CellError, isNotice } from '../../server/common/report/output.js'
import type { SourceLink, SourcePosition } from '../../server/common/report/sourcePosition.js'

/** The first line of each code cell in the notebook's file, by the URI of the cell, in the order of the cells. */
export type FirstLines = Readonly<Record<string, number>>

/** An error with the line that failed, and its stack frames. Places are HTML links, which VS Code shows in errors. */
export function stackText({ name, message, frames, excerpt = [] }: CellError, firstLines: FirstLines): string {
  const callers = frames.map(({ name: caller, position }) => {
    const link = position && linkTo(position, firstLines)
    return `at ${caller && link ? `${caller} (${link})` : (link ?? caller)}`
  })
  const head = withLinks(isNotice(name) ? message : `${name}: ${message}`, firstLines)
  return [head, ...[...excerpt, ...callers].map((line) => `    ${line}`)].join('\n')
}

/** Names a line of a cell or of a file: `raft.protocol.md:44`. */
export const placeText = (uri: string, line: number, firstLines: FirstLines): string =>
  `${documentName(uri)}:${(firstLines[uri] ?? 0) + line + 1}`

const linkPattern = /<a href="([^"]*)(?:\?line=(\d+)|:(\d+):(\d+))">([^<]*)<\/a>/g

/** The plain text of a {@link stackText}. */
export const withoutLinks = (text: string): string => text.replace(linkPattern, (link) => linksIn(link)[0].place)

/** The links of a {@link stackText}, in their order. */
export const linksIn = (text: string): SourceLink[] =>
  [...text.matchAll(linkPattern)].map(([, target, cellLine, line, column, label]) => ({
    place: unescaped(label),
    at: cellLine
      ? { uri: unescaped(target), line: Number(cellLine), column: 0 }
      : { uri: fileAddress(unescaped(target)), line: Number(line) - 1, column: Number(column) - 1 },
  }))

function linkTo({ uri, line, column }: SourcePosition, firstLines: FirstLines): string {
  const path = filePath(uri)
  // After the fragment of a cell's URI, VS Code reads a line that counts from 0.
  const target = path ? `${path}:${line + 1}:${column + 1}` : `${uri}?line=${line}`
  return `<a href="${escaped(target)}">${escaped(placeText(uri, line, firstLines))}</a>`
}

const escaped = (text: string): string => text.replace(/[&<>"]/g, (letter) => `&#${letter.charCodeAt(0)};`)

const unescaped = (text: string): string =>
  text.replace(/&#(\d+);/g, (_, code: string) => String.fromCharCode(Number(code)))

/** Makes a link of each `file:line` that is in this notebook. */
function withLinks(text: string, firstLines: FirstLines): string {
  const cells = Object.keys(firstLines)
  const file = documentName(cells[0] ?? '').replace(/\W/g, '\\$&')
  return text.replace(new RegExp(`(?<=[ (])${file}:(\\d+)`, 'g'), (place, number: string) => {
    const line = Number(number) - 1
    const uri = cells.findLast((cell) => firstLines[cell] <= line)
    return uri ? linkTo({ uri, line: line - firstLines[uri], column: 0 }, firstLines) : place
  })
}
