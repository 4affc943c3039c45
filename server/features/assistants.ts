/** Forwards the tool calls of AI assistants to their handlers. */
import { type CancellationToken, type Connection, LSPErrorCodes, ResponseError } from 'vscode-languageserver/node'
import { type AssistantCall, askAssistant } from '../wire/editor/messages.js'
import { errorMessage } from '../wire/errors.js'

export function register(
  connection: Connection,
  answer: (call: AssistantCall, signal: AbortSignal) => Promise<object>,
): void {
  connection.onRequest(askAssistant.method, async (call: AssistantCall, token: CancellationToken) => {
    const stop = new AbortController()
    const listening = token.onCancellationRequested(() => stop.abort())
    try {
      return await answer(call, stop.signal)
    } catch (error) {
      // Wrap it in a ResponseError: the LSP library prefixes any other error's message with the request's name.
      throw new ResponseError(LSPErrorCodes.RequestFailed, errorMessage(error))
    } finally {
      listening.dispose()
    }
  })
}
