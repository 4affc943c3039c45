/** "What If...": at the current step of a debug session, takes another action that was possible there. */
import { commands, type Disposable, debug, l10n, type QuickPickItem, QuickPickItemKind, window } from 'vscode'
import { debugRequests, debugType } from '../../server/common/wire/editor/debugSession.js'
import { errorMessage } from '../../server/common/wire/errors.js'
import type { Possibility } from '../../server/common/wire/exploring/inspection.js'
import type { Line } from './runsView.js'

interface Choice extends QuickPickItem {
  readonly possibility?: Possibility
}

export const registerWhatIf = (): Disposable =>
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
