/** Reads and writes notebook files for VS Code. */
import {
  l10n,
  NotebookCellData,
  NotebookCellKind,
  NotebookData,
  type NotebookDocument,
  type NotebookSerializer,
} from 'vscode'
import {
  type CellOrigin,
  decodeFile,
  type Encoding,
  EncodingError,
  encodeFile,
  type NotebookOrigin,
  parseNotebook,
  serializeNotebook,
} from '../../notebooks/format/index.js'
import { languageId } from '../../server/common/editor/messages.js'
import { unlessThrown } from '../../server/common/util/errors.js'

/**
 * Writes all parts that were not edited exactly as they were. For this, the metadata of cells holds their original text.
 */
export const notebookSerializer: NotebookSerializer = {
  deserializeNotebook: (bytes) => {
    const file = unlessThrown(() => decodeFile(bytes, 'The file'), EncodingError)
    if (file) return notebookData(file.text, file.encoding)
    // Throwing would not protect a file that changes while it is open: VS Code would keep the old cells, and save them.
    return { ...notebookData(undecodable()), metadata: { isUndecodable: true } }
  },
  serializeNotebook: (data) => {
    if (data.metadata?.isUndecodable) throw new Error(undecodable())
    return encodeFile({ text: textOf(data), encoding: encodingOf(data) })
  },
}

const undecodable = (): string =>
  l10n.t('This file is not UTF-8, so it cannot be shown or saved as a notebook. Open it as text, and save it as UTF-8.')

/** Text of the notebook's file, including unsaved edits. */
export function textOfNotebook(notebook: NotebookDocument): string {
  const cells = notebook.getCells().map(({ kind, document, metadata }) => {
    const cell = new NotebookCellData(kind, document.getText(), document.languageId)
    cell.metadata = metadata
    return cell
  })
  return textOf({ cells, metadata: notebook.metadata })
}

function textOf({ cells, metadata }: NotebookData): string {
  return serializeNotebook({
    cells: cells.map(({ kind, value, metadata }) => ({
      kind: kind === NotebookCellKind.Code ? 'code' : 'text',
      text: value,
      ...(typeof metadata?.folded === 'boolean' && { folded: metadata.folded }),
      ...(isCellOrigin(metadata?.origin) && { origin: metadata.origin }),
    })),
    ...(isNotebookOrigin(metadata?.origin) && { origin: metadata.origin }),
  })
}

const encodings: readonly Encoding[] = ['utf-8', 'utf-16le', 'utf-16be']

const encodingOf = ({ metadata }: NotebookData): Encoding =>
  encodings.find((encoding) => encoding === metadata?.encoding) ?? 'utf-8'

/** Notebook for an editor, from the text of a file. */
export function notebookData(text: string, encoding: Encoding = 'utf-8'): NotebookData {
  const { cells, origin } = parseNotebook(text)
  const data = new NotebookData(
    cells.map(({ kind, text, folded, origin }) => {
      const cell =
        kind === 'code'
          ? new NotebookCellData(NotebookCellKind.Code, text, languageId)
          : new NotebookCellData(NotebookCellKind.Markup, text, 'markdown')
      cell.metadata = { origin, ...(folded && { folded }) }
      return cell
    }),
  )
  data.metadata = { origin, encoding }
  return data
}

// Metadata is checked, because cells can be copied from other kinds of notebooks.

function isCellOrigin(value: unknown): value is CellOrigin {
  const { index, line, raw, after } = (value ?? {}) as Partial<Record<keyof CellOrigin, unknown>>
  const isBlank = typeof after === 'string' && /^\s*$/.test(after)
  return typeof index === 'number' && typeof line === 'number' && typeof raw === 'string' && isBlank
}

function isNotebookOrigin(value: unknown): value is NotebookOrigin {
  const { before, lineEnd, count } = (value ?? {}) as Partial<Record<keyof NotebookOrigin, unknown>>
  const isLineEnd = lineEnd === '\n' || lineEnd === '\r\n' || lineEnd === '\r'
  return typeof before === 'string' && /^\s*$/.test(before) && isLineEnd && typeof count === 'number'
}
