import type { EnabledAction, Exploration } from '../../../../server/common/report/exploring/exploring.js'
import { actsOn } from '../../../../server/common/report/trace/actions.js'

/**
 * The step that would come next if nothing went wrong: the oldest message arrives; else an input comes, else the
 * shortest timer fires, else time passes. Of equal timers, that of the node which has been idle longest fires.
 *
 * @returns its index among the possible actions; `undefined` if only faults are possible
 */
export function naturalAction({ enabled, trace, path, at }: Exploration): number | undefined {
  const taken = trace.steps.slice(0, path.indexOf(at))
  const sent = [trace.initial, ...taken].flatMap((step) => step.sent.map(({ id }) => id))
  const rankOf = ({ step: { action }, node, delay = 0 }: EnabledAction): number[] => {
    if (action.type === 'deliver') return [0, sent.indexOf(action.message), 0]
    const idleSince = taken.findLastIndex((step) => actsOn(step.action) === node)
    // An input that may come without end would keep every timer waiting.
    const hasCome =
      action.type === 'input' && taken.some((step) => step.action.type === 'input' && actsOn(step.action) === node)
    return [action.type === 'timer' ? 2 : action.type !== 'input' ? 3 : hasCome ? 4 : 1, delay, idleSince]
  }
  const ranked = enabled.flatMap((each, index) => (each.fault ? [] : { index, rank: rankOf(each) }))
  ranked.sort(({ rank: one }, { rank: other }) => one[0] - other[0] || one[1] - other[1] || one[2] - other[2])
  return ranked[0]?.index
}
