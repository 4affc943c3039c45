/** What the features add to a kernel, which loads each on demand. Their commands are listed in `commands.ts`. */
import type { ToolName } from '../common/wire/tools.js'
import type { Tool } from '../runtime/execution/kernel/call.js'
import type { ClusterFeature } from '../runtime/execution/kernel/workers.js'
import './cluster/workers/settings.js' // Not on demand: by then a cell could have changed the environment.

interface KernelFeatures {
  readonly tools: { readonly [Name in ToolName]?: () => Promise<Tool> }
  readonly cluster?: () => Promise<ClusterFeature>
}

export const kernelFeatures: KernelFeatures = {
  tools: {
    doubt: async () => (await import('./doubt/doubt.js')).doubtTool,
    frontier: async () => (await import('./frontier/frontier.js')).frontierTool,
    cover: async () => (await import('./cover/coverToFiles.js')).coverTool,
    drive: async () => (await import('./programs/drive.js')).driveTool,
    conforms: async () => (await import('./logs/tools.js')).conformsTool,
    openLog: async () => (await import('./logs/tools.js')).openLogTool,
    judgeHistory: async () => (await import('./logs/tools.js')).judgeHistoryTool,
  },
  cluster: async () => (await import('./cluster/kernel.js')).cluster,
}
