/** Tracks the open files that cells may import, including their unsaved changes, and asks for their requests. */

import {
  CodeActionKind,
  CodeActionRequest,
  CodeLensRequest,
  CompletionRequest,
  DefinitionRequest,
  DidChangeTextDocumentNotification,
  DidCloseTextDocumentNotification,
  DidOpenTextDocumentNotification,
  type DocumentSelector,
  HoverRequest,
  TextDocumentSyncKind,
} from 'vscode-languageserver/node'
import { TextDocument } from 'vscode-languageserver-textdocument'
import { filePath } from '../../common/editor/fileAddress.js'
import { importersOfFile, notebooksOnDisk } from '../../common/editor/importedFiles.js'
import { importersOf } from '../../runtime/language/importers.js'
import { answer } from './requests.js'
import type { Server } from './server.js'

const documentSelector: DocumentSelector = [{ scheme: 'file', pattern: '**/*.{ts,tsx,mts,cts,js,jsx,mjs,cjs,json}' }]

/**
 * These files have the editor's own TypeScript, so only the contributors answer. The selector names languages as that
 * one does, because VS Code takes completions only from the providers whose selectors fit best.
 */
const code: DocumentSelector = ['typescript', 'typescriptreact', 'javascript', 'javascriptreact'].map((language) => ({
  scheme: 'file',
  language,
}))

/** @returns a function that asks the editor for the texts. To be called when the editor is ready for requests. */
export function register({ connection, capabilities, types, texts, machines: { importers } }: Server): () => void {
  answer(connection, importersOfFile, ({ path }) => importersOf(path))
  const documents = new Map<string, TextDocument>()
  const update = (uri: string) => {
    const path = filePath(uri)
    if (path === undefined) return
    // TypeScript gets the text first, because listeners of `texts` ask TypeScript about it.
    types.fileEdited(path, documents.get(uri)?.getText())
    texts.set(uri, documents.get(uri))
    importers.fileEdited(path, documents.get(uri)?.getText())
  }
  connection.onNotification(notebooksOnDisk.method, ({ uris }: { uris: string[] }) => importers.notebooksChanged(uris))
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
    if (!capabilities.textDocument?.synchronization?.dynamicRegistration) return
    const { client } = connection
    void client.register(DidOpenTextDocumentNotification.type, { documentSelector })
    void client.register(DidCloseTextDocumentNotification.type, { documentSelector })
    const syncKind = TextDocumentSyncKind.Incremental
    void client.register(DidChangeTextDocumentNotification.type, { documentSelector, syncKind })
    void client.register(CompletionRequest.type, { documentSelector: code, triggerCharacters: ['.', '"', "'", '#'] })
    void client.register(HoverRequest.type, { documentSelector: code })
    void client.register(DefinitionRequest.type, { documentSelector: code })
    void client.register(CodeActionRequest.type, { documentSelector: code, codeActionKinds: [CodeActionKind.QuickFix] })
    void client.register(CodeLensRequest.type, { documentSelector: code })
  }
}
