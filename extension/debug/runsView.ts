/**
 * The view "Trace" of a debug session: lists the steps of the trace and of each branch. A click on a step goes there.
 */
import {
  commands,
  Disposable,
  debug,
  EventEmitter,
  l10n,
  type QuickPickItem,
  QuickPickItemKind,
  ThemeColor,
  ThemeIcon,
  type TreeDataProvider,
  TreeItem,
  TreeItemCollapsibleState,
  window,
} from 'vscode'
import { type DebugRuns, debugRequests, debugType, movedEvent } from '../../server/common/editor/debugSession.js'
import type { Possibility } from '../../server/common/report/exploring/inspection.js'
import { getOrMake } from '../../server/common/util/collections.js'
import { errorMessage } from '../../server/common/util/errors.js'
import { stepCount } from '../traces/chooseTrace.js'

/** A run or one of its steps; step 0 is the start. */
interface Line {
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
    if (runs.present && view.visible) await view.reveal(runs.present, { select: true, focus: false })
  }
  return Disposable.from(
    view,
    registerWhatIf(),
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

interface Choice extends QuickPickItem {
  readonly possibility?: Possibility
}

/** "What If...": at the current step of a debug session, takes another action that was possible there. */
const registerWhatIf = (): Disposable =>
  commands.registerCommand('protocolNotebook.whatIf', async (chosen?: Partial<Line> & { readonly text?: string }) => {
    const session = debug.activeDebugSession
    if (session?.type !== debugType) {
      void window.showInformationMessage(
        l10n.t('No trace is open in the debugger. Run “Protocol: Debug Trace...” first.'),
      )
      return
    }
    try {
      const { run, step: asked } = chosen ?? {}
      if (asked !== undefined) await session.customRequest(debugRequests.goTo, { run, step: asked })
      const { possible, step }: { possible: Possibility[]; step: number } = await session.customRequest(
        debugRequests.possible,
      )
      const given = possible.find(({ text }) => text === chosen?.text)
      const possibility = given ?? (await ask(possible, step))
      if (!possibility) return
      const { action, text } = possibility
      await session.customRequest(debugRequests.choose, { action, text })
    } catch (error) {
      void window.showErrorMessage(errorMessage(error))
    }
  })

async function ask(possible: readonly Possibility[], step: number): Promise<Possibility | undefined> {
  const title = step === 0 ? l10n.t('What if, at the start ...') : l10n.t('What if, after step {0} ...', step)
  if (possible.length === 0) {
    void window.showInformationMessage(l10n.t('No action is possible here.'))
    return undefined
  }
  const ordinary = possible.filter(({ fault }) => !fault)
  const faults = possible.filter(({ fault }) => fault)
  const items: Choice[] = [
    ...ordinary.map(choiceOf),
    ...(faults.length > 0 ? [{ label: l10n.t('Faults'), kind: QuickPickItemKind.Separator }] : []),
    ...faults.map(choiceOf),
  ]
  const placeHolder = l10n.t('Select what happens next. The original run is kept.')
  const chosen = await window.showQuickPick(items, { title, placeHolder, matchOnDetail: true })
  return chosen?.possibility
}

const choiceOf = (possibility: Possibility): Choice => ({
  label: possibility.text,
  detail: possibility.detail,
  ...(possibility.violates.length > 0 && {
    description: `$(error) ${l10n.t('violates {0}', `“${possibility.violates.join('”, “')}”`)}`,
  }),
  possibility,
})
