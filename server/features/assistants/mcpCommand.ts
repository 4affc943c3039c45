/** The command `mcp`: serves assistants until their client ends. */

import type { CommandLineOptions } from '../../frontends/terminal/commands.js'
import { importerIn } from '../../runtime/execution/bundles.js'
import { TypeService } from '../../runtime/language/types/typeServiceThread.js'
import type { McpCommand } from './arguments.js'
import { Assistant } from './assistant.js'

export async function serveAssistants(
  { memoryLimitBytes }: McpCommand,
  { kernelPath, parts, types, version, signal, errors, packageFolder: root }: CommandLineOptions,
): Promise<0> {
  // The MCP server is a bundle of its own, because no other command needs the SDK.
  const server = new URL('./mcp.js', import.meta.url)
  const { serveMcp } = (await importerIn(root)(server.href)) as typeof import('./mcp.js')
  if (process.stdin.isTTY) errors.write('This command waits for an AI assistant: see docs/agents.md. Ctrl+C ends it.\n')
  const failed = (message: string) => void errors.write(`protocol-notebook: ${message}\n`)
  let service: TypeService | undefined
  const assistant = new Assistant({
    kernelPath,
    memoryLimitBytes,
    parts,
    root,
    types: () => (service ??= new TypeService({ ...types, failed })),
    trusted: () => true,
  })
  await serveMcp(assistant, version, signal)
  await service?.dispose()
  return 0
}
