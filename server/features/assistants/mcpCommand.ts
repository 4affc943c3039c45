/** The command `mcp`: serves assistants until their client ends. */

import type { CommandLineOptions, McpCommand } from '../../frontends/terminal/commands.js'
import { importerIn } from '../../runtime/execution/bundles.js'
import { TypeService } from '../../runtime/language/types/typeServiceThread.js'

/** Files that only this command needs. */
interface Places {
  /** Module of the MCP server. It is loaded lazily, because no other command needs the SDK. */
  readonly server: URL
  /** Folder with the manual and the pages about rules. */
  readonly root: string
}

export async function serveAssistants(
  { memoryLimitBytes }: McpCommand,
  { kernelPath, parts, types, version, signal, errors }: CommandLineOptions,
  { server, root }: Places,
): Promise<void> {
  const { serveMcp } = (await importerIn(root)(server.href)) as typeof import('./mcp.js')
  const { Assistant } = await import('./assistant.js')
  if (process.stdin.isTTY) errors.write('This command waits for an AI assistant: see docs/agents.md. Ctrl+C ends it.\n')
  const failed = (message: string) => void errors.write(`protocol-notebook: ${message}\n`)
  let service: TypeService | undefined
  const startedTypes = () => {
    service ??= new TypeService({ ...types, failed })
    return service
  }
  const assistant = new Assistant({
    ...{ kernelPath, memoryLimitBytes, parts, root },
    types: startedTypes,
    trusted: () => true,
  })
  await serveMcp(assistant, version, signal)
  await service?.dispose()
}
