/** Groups and sorts the possible actions for the list. */

import type { EnabledAction, Exploration } from '../../../../server/common/report/exploring/exploring.js'
import { l10n } from '../../../../server/common/util/l10n.js'

export interface ActionGroup {
  readonly title: string
  /** Actions with their indices among all possible actions. A choice is sent by its index. */
  readonly actions: readonly { readonly index: number; readonly action: EnabledAction }[]
}

/** The steps of each node in turn and those of the network and of time, then the faults. */
export function actionGroups({ enabled, trace }: Pick<Exploration, 'enabled' | 'trace'>): ActionGroup[] {
  const all = enabled.map((action, index) => ({ index, action }))
  const usual = [...trace.nodes.map(({ id }) => id), undefined].flatMap((id) =>
    all.filter(({ action }) => !action.fault && action.node === id),
  )
  return [
    { title: l10n.t('Next steps'), actions: usual },
    { title: l10n.t('Faults'), actions: all.filter(({ action }) => action.fault) },
  ].filter(({ actions }) => actions.length > 0)
}

/** Warnings about an action: properties that it violates, and a state outside of `within`. */
export function warningsOf({ violates, outside }: EnabledAction): string[] {
  return [
    ...violates.map((name) => l10n.t('violates “{0}”', name)),
    ...(outside ? [l10n.t('leads to a state outside `within`, which checks do not explore')] : []),
  ]
}
