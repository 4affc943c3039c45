/** Puts the possible steps of a walk on the nodes and messages of the stage. */
import type { EnabledAction } from '../../../server/common/report/exploring/exploring.js'
import type { Cast } from '../../../server/common/report/simulation/frame.js'
import { happeningText } from '../../../server/common/wording/trace/happening.js'
import { warningsOf } from '../explore/actions/actionGroups.js'
import type { WalkInView } from '../explore/useWalk.js'
import type { IconName } from '../icons.js'
import type { Steering, Target } from './Stage.js'

const icons: { readonly [Type in EnabledAction['step']['action']['type']]?: IconName } = {
  lose: 'wrong',
  timer: 'timer',
  input: 'input',
  crash: 'crash',
  restart: 'restart',
  byzantine: 'byzantine',
}

/** A step of the network or of time belongs to no node, so each node offers it. */
export function steeringOf({ exploration: { enabled, trace, at }, idle, ask }: WalkInView, cast: Cast): Steering {
  const isAt = (target: Target, { step: { action }, node }: EnabledAction) =>
    'message' in action
      ? action.message === target
      : typeof target === 'number' && (node === undefined || node === cast.nodes[target].id)
  return {
    hasOffer: (target) => enabled.some((each) => !each.fault && each.node !== undefined && isAt(target, each)),
    movesOf: (target) =>
      enabled.flatMap((each, action) => {
        const icon = icons[each.step.action.type] ?? 'next'
        const take = () => void ask({ do: 'choose', at, action })
        return idle && isAt(target, each)
          ? { text: happeningText(trace, each.step), icon, warnings: warningsOf(each), take }
          : []
      }),
  }
}
