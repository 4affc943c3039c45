/** The list of the features: their tools, commands and reporters. Each is loaded on demand. */

import { pagePattern } from '../common/exchange/html.js'
import type { ToolName } from '../common/report/tools.js'
import { lint, merge, run, simulate, types } from '../frontends/terminal/arguments/coreRows.js'
import { command } from '../frontends/terminal/arguments/row.js'
import { printingErrors } from '../frontends/terminal/commands.js'
import type { Reporters } from '../frontends/terminal/ending/reporting.js'
import type { ClusterFeature, Tool } from '../runtime/execution/kernel/call.js'
import { matching } from '../runtime/execution/ownFiles.js'
import { mcp } from './assistants/arguments.js'
import { worker } from './cluster/arguments.js'
import { doubt } from './doubt/arguments.js'
import { grade, handout } from './grading/arguments.js'
import { init } from './init/arguments.js'
import { history, validate } from './logs/arguments.js'
import { cluster, node } from './programs/arguments.js'
import { tla } from './tla/arguments.js'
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

/** In the order of the help. It is a function so that the kernel's bundle can leave it out. */
export const listCommands = () => ({
  run: command(run, async ({ watch, grep }) => {
    const start = watch
      ? (await import('../frontends/terminal/run/watchCommand.js')).runAndWatch
      : (await import('../frontends/terminal/run/runCommand.js')).run
    const stages = grep && { namedCells: (await import('./grading/assignment.js')).taskCells }
    return (given, options) => start({ ...given, ...stages }, options)
  }),
  init: command(init, async () => (await import('./init/initCommand.js')).init),
  doubt: command(doubt, async () => (await import('./doubt/doubtCommand.js')).runDoubt),
  simulate: command(simulate, async () => (await import('../frontends/terminal/run/runCommand.js')).simulate),
  validate: command(validate, async () => (await import('./logs/validateCommand.js')).runValidate),
  history: command(history, async () => printingErrors((await import('./logs/historyCommand.js')).history)),
  grade: command(grade, async () => printingErrors((await import('./grading/gradeCommand.js')).grade)),
  handout: command(handout, async () => printingErrors((await import('./grading/handoutCommand.js')).handOut)),
  lint: command(lint, async () => (await import('../frontends/terminal/problemsCommand.js')).findProblems),
  types: command(types, async () => (await import('../frontends/terminal/problemsCommand.js')).findProblems),
  merge: command(merge, async () => (await import('../frontends/terminal/mergeCommand.js')).merge),
  cluster: command(cluster, async () => (await import('./programs/nodes/clusterCommand.js')).runCluster),
  node: command(node, async () => (await import('./programs/nodes/nodeCommand.js')).runNode),
  worker: command(worker, async () => (await import('./cluster/workers/workerCommand.js')).runWorker),
  tla: command(tla, async () => printingErrors((await import('./tla/tlaCommand.js')).writeTla)),
  mcp: command(mcp, async () => (await import('./assistants/mcpCommand.js')).serveAssistants),
})

export const featureReporters = {
  junit: {
    text: async ({ report }) => (await import('./reporters/junit.js')).junitText(report),
    isOwn: matching(/^<\?xml .*\n<testsuites name="protocol-notebook"/),
  },
  github: {
    sharesOutput: true,
    text: async ({ report }) => (await import('./reporters/github.js')).githubText(report),
    summary: async ({ report }, maxBytes) => (await import('./reporters/markdown.js')).markdownText(report, maxBytes),
    isOwn: matching(/^::(error|warning|notice) /),
  },
  markdown: {
    text: async ({ report }) => (await import('./reporters/markdown.js')).markdownText(report),
    isOwn: matching(/^## .*\n\n(.*\n)*?\| \| Notebook \| Errors \|/),
  },
  sarif: {
    text: async ({ report }) => (await import('./reporters/sarif.js')).sarifText(report),
    isOwn: matching(/^{\s*"\$schema":[^\]]*"name": ?"Protocol Notebook"/),
  },
  html: {
    text: async (...given) => (await import('./reporters/html.js')).htmlPage(...given),
    isOwn: matching(pagePattern),
  },
} satisfies Reporters
