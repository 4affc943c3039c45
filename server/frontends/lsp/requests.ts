/** Answers the requests that this extension adds to the Language Server Protocol. */
import { type CancellationToken, type Connection, LSPErrorCodes, ResponseError } from 'vscode-languageserver'
import type { RequestOf } from '../../common/editor/messages.js'
import { errorMessage } from '../../common/util/errors.js'

/** Registers the handler of a request. The request's declaration gives the types of its data and of its answer. */
export function answer<Params, Result>(
  connection: Connection,
  { method }: RequestOf<Params, Result>,
  handler: (params: Params, signal: AbortSignal) => NoInfer<Result | Promise<Result>>,
): void {
  connection.onRequest(method, async (params: Params, token: CancellationToken): Promise<unknown> => {
    try {
      return await handler(params, signalOf(token))
    } catch (error) {
      if (error instanceof ResponseError) throw error
      // Wrap it in a ResponseError: the LSP library prefixes any other error's message with the request's name.
      throw new ResponseError(LSPErrorCodes.RequestFailed, errorMessage(error))
    }
  })
}

/** A signal that aborts when the editor cancels its request. */
export function signalOf(token: CancellationToken): AbortSignal {
  const controller = new AbortController()
  token.onCancellationRequested(() => controller.abort())
  return controller.signal
}
