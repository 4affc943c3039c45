/** Tracks the open files that cells may import, including their unsaved changes. */
import {
  type ClientCapabilities,
  type Connection,
  DidChangeTextDocumentNotification,
  DidCloseTextDocumentNotification,
  DidOpenTextDocumentNotification,
  type DocumentSelector,
  TextDocumentSyncKind,
} from 'vscode-languageserver/node'
import { TextDocument } from 'vscode-languageserver-textdocument'
import type { TypeService } from '../language/types/typeServiceThread.js'
import { filePath } from '../wire/editor/fileAddress.js'
import type { FileTexts } from './fileTexts.js'

/** This server only needs the texts of these files. Another server provides their language features. */
const documentSelector: DocumentSelector = [{ scheme: 'file', pattern: '**/*.{ts,tsx,mts,cts,js,jsx,mjs,cjs,json}' }]

/** @returns a function that asks the editor for the texts. To be called when the editor is ready for requests. */
export function register(
  connection: Connection,
  types: TypeService,
  texts: FileTexts,
  { textDocument }: ClientCapabilities,
): () => void {
  const documents = new Map<string, TextDocument>()
  const update = (uri: string) => {
    const path = filePath(uri)
    if (path === undefined) return
    // TypeScript gets the text first, because listeners of `texts` ask TypeScript about it.
    types.fileEdited(path, documents.get(uri)?.getText())
    texts.set(uri, documents.get(uri))
  }
  connection.onDidOpenTextDocument(({ textDocument: { uri, languageId, version, text } }) => {
    documents.set(uri, TextDocument.create(uri, languageId, version, text))
    update(uri)
  })
  connection.onDidChangeTextDocument(({ textDocument: { uri, version }, contentChanges }) => {
    const document = documents.get(uri)
    if (document) documents.set(uri, TextDocument.update(document, contentChanges, version))
    update(uri)
  })
  connection.onDidCloseTextDocument(({ textDocument: { uri } }) => {
    documents.delete(uri)
    update(uri)
  })
  return () => {
    if (!textDocument?.synchronization?.dynamicRegistration) return
    const { client } = connection
    void client.register(DidOpenTextDocumentNotification.type, { documentSelector })
    void client.register(DidCloseTextDocumentNotification.type, { documentSelector })
    const syncKind = TextDocumentSyncKind.Incremental
    void client.register(DidChangeTextDocumentNotification.type, { documentSelector, syncKind })
  }
}
