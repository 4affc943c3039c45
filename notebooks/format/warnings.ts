/** Finds probable mistakes in a notebook: code that is not a cell. */
import { marksCell, openingLine, parseBlocks } from './fences.js'

export interface Warning {
  /** Line in the file, from 0. */
  readonly line: number
  /** One or two sentences that say what to do. */
  readonly message: string
  /** True for a misplaced cell that neither imports the library nor checks anything. It fails no run. */
  readonly mayBeExample?: boolean
}

/** @param text the whole file */
export function warningsOf(text: string): Warning[] {
  const { tokens } = parseBlocks(text.replace(/^\uFEFF/, ''))
  const skipped = tokens.flatMap(({ type, level, map, info, content }): Warning[] => {
    if (type !== 'fence' || !map || !isCode.test(info)) return []
    const isMarked = marksCell({ info })
    const mayBeExample = !usesNotebook(content)
    if (isMarked ? level === 0 : mayBeExample) return []
    const wrong = isMarked
      ? 'This cell does not run, because it is inside a list or a quotation. Move it out of there'
      : 'This code does not run, because it is not marked as a cell. Begin it with ```ts protocol'
    return [{ line: map[0], message: `${wrong}, or begin it with \`\`\`text if it is only an example.`, mayBeExample }]
  })
  return [...skipped, ...tokens.flatMap(swallowedCell)]
}

const indented = 'it is indented. Remove the indentation, or begin it with ```text if it is only an example'

/** Why a cell is only text, by the type of the token that contains it. */
const swallowers: Record<string, string | undefined> = {
  html_block: 'it is part of the HTML above. Put an empty line before it',
  fence: 'the code block above is not closed. Close that one',
  code_block: indented,
  inline: indented,
}

/** Finds a cell inside another block. A comment hides it on purpose. */
function swallowedCell({ type, map, markup, content }: Token): Warning[] {
  const [reason, isFence] = [swallowers[type], type === 'fence']
  const isComment = type === 'html_block' && content.trimStart().startsWith('<!--')
  if (!map || !reason || isComment) return []
  const at = content.split('\n').findIndex((line) => {
    const opening = openingLine(line.trimStart())
    return opening && marksCell(opening) && (!isFence || (opening.fence === markup && line.startsWith(markup)))
  })
  if (at < 0) return []
  const mayBeExample = reason === indented && !usesNotebook(content)
  return [
    { line: map[0] + at + (isFence ? 1 : 0), message: `This cell does not run, because ${reason}.`, mayBeExample },
  ]
}

type Token = ReturnType<typeof parseBlocks>['tokens'][number]

/** Language names that users give to the code of cells, also in the braces and attributes of Quarto, MyST and Pandoc. */
const isCode = /^\W*(code[\w-]*\W+|lang\w*\W+)?([cm]?[jt]sx?|typescript|javascript|protocol)(\b|_|protocol)/i

/** Does a code block look like a cell? It then imports the library, or calls a function such as `check`. */
const usesNotebook = (code: string): boolean =>
  /\bfrom\s*(['"])protocol-notebook\1/.test(code) ||
  /^[^\n/'"`]*(?<!function |[.\w$])(check|frontier|simulate|sweep)\(/m.test(code)
