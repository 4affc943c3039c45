/** Offers the tools for assistants to the language models of VS Code. The language server answers them. */
import {
  Disposable,
  type ExtensionContext,
  LanguageModelTextPart,
  type LanguageModelTool,
  LanguageModelToolResult,
  l10n,
  lm,
  MarkdownString,
  type PreparedToolInvocation,
  workspace,
} from 'vscode'
import { askAssistant, notebookType } from '../../server/common/editor/messages.js'
import type { Server } from '../client.js'
import { textOfNotebook } from '../notebook/serializer.js'
import { unsavedPaths } from '../notebook/unsavedFiles.js'

/** A tool in the manifest. */
interface DeclaredTool {
  readonly name: string
  readonly displayName: string
  readonly tags: readonly string[]
}

/** Parts of the inputs that the user sees before a tool runs. */
interface ShownInput {
  readonly file?: string
  readonly text?: string
  readonly cell?: string
  readonly steps?: readonly string[]
}

export function registerAssistantTools({ extension }: ExtensionContext, server: Server): Disposable {
  const declared: readonly DeclaredTool[] = extension.packageJSON.contributes.languageModelTools
  return Disposable.from(...declared.map((tool) => lm.registerTool(tool.name, answering(tool, server))))
}

const answering = (tool: DeclaredTool, server: Server): LanguageModelTool<ShownInput> => ({
  prepareInvocation: ({ input }) => prepared(tool, input),
  async invoke({ input }, token) {
    const folders = (workspace.workspaceFolders ?? []).map(({ uri }) => uri.fsPath)
    const call = { tool: tool.name, input, folders, unsaved: unsavedTexts() }
    const answer = await server.request(askAssistant, call, token)
    const scripts = tool.tags.includes('runs-code') ? unsavedPaths().filter((path) => /\.[cm]?[jt]sx?$/.test(path)) : []
    const warning = scripts.length > 0 && { unsavedFiles: `An import does not see the edits in ${scripts.join(', ')}.` }
    return new LanguageModelToolResult([new LanguageModelTextPart(JSON.stringify({ ...warning, ...answer }))])
  },
})

/** The user is asked before code runs. In a workspace that is not trusted, the server refuses to run it. */
function prepared({ displayName, tags }: DeclaredTool, input: ShownInput): PreparedToolInvocation {
  const { file, text, cell, steps } = input
  const invocationMessage = file === undefined ? displayName : `${displayName}: ${file}`
  if (!tags.includes('runs-code') || !workspace.isTrusted) return { invocationMessage }
  const message = new MarkdownString(l10n.t('The code of this notebook will run on your computer.'))
  const written = [text, cell, steps?.join('\n')].filter((part) => part !== undefined)
  if (written.length > 0) message.appendCodeblock(written.join('\n\n'), 'typescript')
  return { invocationMessage, confirmationMessages: { title: invocationMessage, message } }
}

/** Texts of notebooks with unsaved edits, by their paths. */
const unsavedTexts = (): { readonly [path: string]: string } =>
  Object.fromEntries(
    workspace.notebookDocuments
      .filter(
        (notebook) => notebook.notebookType === notebookType && notebook.isDirty && notebook.uri.scheme === 'file',
      )
      .map((notebook) => [notebook.uri.fsPath, textOfNotebook(notebook)]),
  )
