/** Offers the tools over the Model Context Protocol, on the standard streams. */
import { McpServer } from '@modelcontextprotocol/sdk/server/mcp.js'
import { StdioServerTransport } from '@modelcontextprotocol/sdk/server/stdio.js'
import { filePath } from '../../common/editor/fileAddress.js'
import type { Assistant } from './assistant.js'
import { type Tool, type ToolInputs, type ToolName, tools } from './tools.js'

const instructions = `Protocol notebooks (*.protocol.md) hold distributed protocols as XState machines in TypeScript.
To find out why a protocol goes wrong: outline_protocol, then check_protocol; its answer has the reason, the steps and their lines.
Before you write or correct one, read look_up_protocol_manual with "skill" for the procedure, and with "modelling".`

/**
 * Serves until the client closes the input, or until the signal aborts. Then nothing runs any more.
 * @param version version of the package
 */
export async function serveMcp(assistant: Assistant, version: string, signal: AbortSignal): Promise<void> {
  const server = new McpServer({ name: 'protocol-notebook', version }, { instructions })
  /** Calls that are not answered yet. */
  const running = new Set<Promise<object>>()
  const folders = async (): Promise<string[]> => {
    if (!server.server.getClientCapabilities()?.roots) return [process.cwd()]
    const { roots } = await server.server.listRoots().catch(() => ({ roots: [] }))
    const found = roots.flatMap(({ uri }) => filePath(uri) ?? [])
    return found.length > 0 ? found : [process.cwd()]
  }
  for (const name of Object.keys(tools) as ToolName[]) {
    const { title, description, input: inputSchema, runsCode }: Tool = tools[name]
    // Clients use these hints to decide whether to ask the user first. A tool that runs code can do whatever the user
    // can.
    const annotations = { readOnlyHint: !runsCode, destructiveHint: runsCode, openWorldHint: runsCode }
    server.registerTool(name, { title, description, inputSchema, annotations }, async (input, extra) => {
      const token = extra._meta?.progressToken
      let progress = 0
      const report = (message: string) => {
        if (token === undefined) return
        const params = { progressToken: token, progress: ++progress, message }
        void extra.sendNotification({ method: 'notifications/progress', params }).catch(() => {})
      }
      const context = { workspace: { folders: await folders() }, signal: extra.signal, report }
      const answering = assistant.answer(name, input as ToolInputs[ToolName], context)
      running.add(answering)
      const answer = await answering.finally(() => running.delete(answering))
      // Send the answer both as text and as structured content, because some clients show their model only one of them.
      return { content: [{ type: 'text', text: JSON.stringify(answer) }], structuredContent: { ...answer } }
    })
  }
  const closed = new Promise<void>((resolve) => {
    server.server.onclose = resolve
  })
  const close = () => void server.close()
  process.stdin.once('end', close)
  signal.addEventListener('abort', close, { once: true })
  await server.connect(new StdioServerTransport())
  await closed
  // Closing the connection has aborted the running calls. Wait for them to finish.
  await Promise.allSettled(running)
}
