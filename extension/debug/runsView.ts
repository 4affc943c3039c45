/**
 * The view "Trace" of a debug session: lists the steps of the trace and of each branch. A click on a step goes there.
 */
import {
  commands,
  Disposable,
  debug,
  EventEmitter,
  l10n,
  ThemeColor,
  ThemeIcon,
  type TreeDataProvider,
  TreeItem,
  TreeItemCollapsibleState,
  type TreeView,
  window,
} from 'vscode'
import { getOrMake } from '../../server/common/wire/collections.js'
import { type DebugRuns, debugRequests, debugType, movedEvent } from '../../server/common/wire/editor/debugSession.js'
import { stepCount } from '../traces/stepCount.js'

/** A run or one of its steps; step 0 is the start. */
export interface Line {
  readonly run: number
  readonly step?: number
}

class Runs implements TreeDataProvider<Line> {
  readonly #changed = new EventEmitter<void>()
  readonly onDidChangeTreeData = this.#changed.event
  #known: DebugRuns | undefined
  /** One object for each line, so that the view remembers which lines are open. */
  readonly #lines = new Map<string, Line>()

  show(runs: DebugRuns | undefined): void {
    this.#known = runs
    if (!runs) this.#lines.clear()
    this.#changed.fire()
  }

  get present(): Line | undefined {
    return this.#known && this.#line(this.#known.run, this.#known.step)
  }

  getChildren(line?: Line): Line[] {
    const { runs = [] } = this.#known ?? {}
    if (!line) return runs.map((_, run) => this.#line(run))
    if (line.step !== undefined) return []
    const { steps, fork } = runs[line.run]
    // A branch lists only the steps after its fork.
    const first = fork ? fork.step + 1 : 0
    return Array.from({ length: steps.length + 1 - first }, (_, index) => this.#line(line.run, first + index))
  }

  getParent({ run, step }: Line): Line | undefined {
    return step === undefined ? undefined : this.#line(run)
  }

  getTreeItem({ run, step }: Line): TreeItem {
    // VS Code may still ask for a line when the session has ended.
    if (!this.#known?.runs[run]) return new TreeItem('')
    const { runs, run: presentRun, step: presentStep } = this.#known
    const { title, fork, steps, start, before } = runs[run]
    if (step === undefined) {
      const item = new TreeItem(title, TreeItemCollapsibleState.Expanded)
      item.id = `run ${run}`
      item.iconPath = new ThemeIcon(fork ? 'git-branch' : 'debug-alt')
      item.description = fork
        ? l10n.t('after step {0} of {1}', fork.step, runs[fork.run].title)
        : stepCount(steps.length)
      return item
    }
    const taken = steps[step - 1]
    const isPresent = run === presentRun && step === presentStep
    const item = new TreeItem(taken ? `${before + step}. ${taken.text}` : start)
    item.id = `run ${run} step ${step}`
    if (isPresent) item.iconPath = new ThemeIcon('debug-stackframe', new ThemeColor('debugIcon.continueForeground'))
    else if (taken?.violation) item.iconPath = new ThemeIcon('error', new ThemeColor('problemsErrorIcon.foreground'))
    else item.iconPath = new ThemeIcon('circle-small')
    item.description = [isPresent && l10n.t('here'), taken?.violation && l10n.t('violation')].filter(Boolean).join(', ')
    item.accessibilityInformation = { label: `${item.label} ${item.description}` }
    item.contextValue = 'step'
    item.command = { command: goToStep, title: l10n.t('Go to This Step'), arguments: [{ run, step }] }
    return item
  }

  #line(run: number, step?: number): Line {
    const key = `${run} ${step}`
    return getOrMake(this.#lines, key, () => ({ run, ...(step !== undefined && { step }) }))
  }
}

const viewId = 'protocolNotebook.runs'
const goToStep = 'protocolNotebook.goToStep'

export function registerRunsView(): Disposable {
  const runs = new Runs()
  const opened = new Set<string>()
  const view = window.createTreeView(viewId, { treeDataProvider: runs })
  const follow = async () => {
    const session = debug.activeDebugSession
    if (session?.type !== debugType) return runs.show(undefined)
    runs.show(await session.customRequest(debugRequests.runs))
    await reveal(view, runs.present)
  }
  return Disposable.from(
    view,
    commands.registerCommand(goToStep, ({ run, step }: Line) => {
      const session = debug.activeDebugSession
      return session?.type === debugType ? session.customRequest(debugRequests.goTo, { run, step }) : undefined
    }),
    debug.onDidReceiveDebugSessionCustomEvent(async ({ session, event }) => {
      if (session.type !== debugType || event !== movedEvent) return
      if (!opened.has(session.id)) {
        opened.add(session.id)
        // Expand the view, because VS Code initially collapses views that extensions add to its built-in containers.
        await commands.executeCommand(`${viewId}.focus`, { preserveFocus: true })
      }
      await follow()
    }),
    debug.onDidTerminateDebugSession(({ id }) => opened.delete(id)),
    debug.onDidChangeActiveDebugSession(() => void follow()),
  )
}

async function reveal(view: TreeView<Line>, line: Line | undefined): Promise<void> {
  if (line && view.visible) await view.reveal(line, { select: true, focus: false })
}
