/** Makes edits for the editor. */
import {
  type ClientCapabilities,
  type CodeAction,
  LSPErrorCodes,
  ResponseError,
  type TextEdit,
  type WorkspaceEdit,
} from 'vscode-languageserver/node'
import { documentName } from '../../common/editor/fileAddress.js'
import { rangeOfText } from '../../runtime/language/answers/places.js'
import type { Edit } from '../../runtime/language/lint/rule.js'
import type { MachineIndex } from '../../runtime/language/machines/machineIndex.js'
import { codeOf } from '../../runtime/language/notebookFile.js'
import type { Changes, DocumentChanges } from '../../runtime/language/questions.js'
import type { Machines } from './machines.js'

/** An edit of cells and files, or the reason why it is refused, in words. */
export type Edited = { readonly edit: WorkspaceEdit } | { readonly refusal: string }

/** Edits that may be wrong, and what they would change. */
interface Doubtful {
  readonly label: string
  readonly edits: readonly Edit[]
}

/** Edits of the texts in the index of a notebook. */
export interface NotebookEdits {
  readonly notebook: string
  readonly edits: readonly Edit[]
}

const annotationId = 'doubtful'

/** Makes edits that contain the version of each text. Refuses edits of a text that has changed since. */
export class WorkspaceEdits {
  readonly #machines: Machines
  readonly #isVersioned: boolean
  readonly #canConfirm: boolean
  readonly #tell: (message: string) => void

  /** @param tell shows a message to the user */
  constructor(machines: Machines, { workspace }: ClientCapabilities, tell: (message: string) => void) {
    this.#tell = tell
    this.#machines = machines
    this.#isVersioned = workspace?.workspaceEdit?.documentChanges === true
    this.#canConfirm = this.#isVersioned && workspace?.workspaceEdit?.changeAnnotationSupport !== undefined
  }

  /**
   * @param edits edits of texts in the index
   * @param doubtful the user confirms each of these. If the editor cannot ask, they are left out, and the user is told.
   */
  ofIndex({ files }: MachineIndex, edits: readonly Edit[], doubtful: Doubtful = { label: '', edits: [] }): Edited {
    const asked = new Set(this.#canConfirm ? doubtful.edits : [])
    const edited = this.of(changesOf(files, [...edits, ...asked], asked))
    const { label } = doubtful
    if ('refusal' in edited || doubtful.edits.length === 0) return edited
    if (this.#canConfirm)
      return { edit: { ...edited.edit, changeAnnotations: { [annotationId]: { label, needsConfirmation: true } } } }
    const lines = doubtful.edits.map(({ source, start }) => {
      const text = files.get(source)?.text ?? ''
      return `\`${text.split('\n')[rangeOfText(text, { start, length: 0 }).start.line].trim()}\``
    })
    this.#tell(`${label}, and not changed: ${[...new Set(lines)].join(', ')}`)
    return edited
  }

  ofNotebooks(all: readonly NotebookEdits[]): Edited {
    const changes = all.map(({ notebook, edits }) => changesOf(this.#machines.of(notebook).index.files, edits))
    return this.of(
      Object.assign({}, ...changes),
      all.map(({ notebook }) => notebook),
    )
  }

  /** @param closed notebooks whose files may be edited */
  of(changes: Changes, closed: readonly string[] = []): Edited {
    const { files, notebooks } = this.#machines
    const edited: { uri: string; version: number | null; edits: TextEdit[] }[] = []
    for (const [source, { text, changes: each }] of Object.entries(changes)) {
      const document = this.#machines.documentOf(source)
      const isOpen = notebooks.findCell(source) !== undefined || files.isEdited(source)
      const name = documentName(source)
      const isNotebook = closed.includes(source)
      const refusal = isNotebook ? undefined : this.#machines.refusalOf(source)
      if (refusal !== undefined) return { refusal }
      if (!document || (isNotebook ? codeOf(document.getText()) : document.getText()) !== text) {
        // The file watcher may not have reported the change yet. Report it here, or the retry would fail, too.
        if (!isOpen) files.changedOnDisk()
        return { refusal: `${name} has changed in the meantime. Try again.` }
      }
      // U+FFFD suggests that the file is not UTF-8, in which case our offsets would not match the editor's.
      if (!isOpen && document.getText().includes('\uFFFD'))
        return { refusal: `${name} is not in UTF-8. Open it, and try again.` }
      // In LSP, the version `null` means the file's content on disk.
      edited.push({ uri: document.uri, version: isOpen ? document.version : null, edits: each })
    }
    const edit: WorkspaceEdit = this.#isVersioned
      ? { documentChanges: edited.map(({ uri, version, edits }) => ({ textDocument: { uri, version }, edits })) }
      : { changes: Object.fromEntries(edited.map(({ uri, edits }) => [uri, edits])) }
    return { edit }
  }
}

/** @param asked the edits that the user confirms */
function changesOf(files: MachineIndex['files'], edits: readonly Edit[], asked?: ReadonlySet<Edit>): Changes {
  const changes: { [uri: string]: DocumentChanges } = {}
  for (const edit of edits) {
    const { source, start, end, text: newText } = edit
    const text = files.get(source)?.text ?? ''
    const known = (changes[source] ??= { text, changes: [] })
    const range = rangeOfText(text, { start, length: end - start })
    known.changes.push({ range, newText, ...(asked?.has(edit) && { annotationId }) })
  }
  return changes
}

/** Fields of a code action for an edit or for the reason of its refusal. */
export const editOrReason = (edited: Edited): Pick<CodeAction, 'edit' | 'disabled'> =>
  'refusal' in edited ? { disabled: { reason: edited.refusal } } : edited

/** @throws ResponseError with the refusal, which the editor shows */
export function unlessRefused<T extends object>(answer: T | { readonly refusal: string }): T {
  if ('refusal' in answer) throw new ResponseError(LSPErrorCodes.RequestFailed, answer.refusal)
  return answer
}
