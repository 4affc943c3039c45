/** A walk on the stage: its possible steps are on the nodes and messages, and *Play* takes the natural one. */
import { useEffect, useState } from 'preact/hooks'
import type { EnabledAction } from '../../../server/common/wire/exploring/exploring.js'
import type { Cast } from '../../../server/common/wire/simulation/frame.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { happeningText } from '../../../server/common/wire/trace/happening.js'
import type { IconName } from '../icons.js'
import type { Steering, Target } from '../stage/Stage.js'
import { TraceStage } from '../stage/TraceStage.js'
import type { Reading } from '../trace/reading/reading.js'
import { warningsOf } from './actions/actionGroups.js'
import { naturalAction } from './actions/naturalAction.js'
import type { WalkInView } from './useWalk.js'

const stepMs = 1000

const icons: { readonly [Type in EnabledAction['step']['action']['type']]?: IconName } = {
  lose: 'wrong',
  timer: 'timer',
  input: 'input',
  crash: 'crash',
  restart: 'restart',
  byzantine: 'byzantine',
}

export function WalkStage({ walk, reading }: { walk: WalkInView; reading: Reading }) {
  const { exploration, step, idle, alive, ask } = walk
  const { enabled, trace, at, moments } = exploration
  const [playing, setPlaying] = useState(false)
  const choose = (action: number) => void ask({ do: 'choose', at, action })
  const natural = naturalAction(exploration)
  const isViolated = moments[at].values.includes('violated')
  useEffect(() => {
    if (!playing || !idle) return
    if (natural === undefined || isViolated) return setPlaying(false)
    const timer = setTimeout(() => choose(natural), stepMs)
    return () => clearTimeout(timer)
  }, [playing, idle, at])
  const toggle = () => {
    if (!playing && idle && natural !== undefined) choose(natural)
    setPlaying(!playing && alive)
  }
  const steeringOf = (cast: Cast): Steering => {
    const isAt = (target: Target, { step: { action }, node }: EnabledAction) =>
      'message' in action ? action.message === target : typeof target === 'number' && node === cast.nodes[target].id
    return {
      hasOffer: (target) => enabled.some((each) => !each.fault && isAt(target, each)),
      movesOf: (target) =>
        enabled.flatMap((each, index) => {
          const icon = icons[each.step.action.type] ?? 'next'
          const take = () => choose(index)
          return idle && isAt(target, each)
            ? { text: happeningText(trace, each.step), icon, warnings: warningsOf(each), take }
            : []
        }),
    }
  }
  return (
    <TraceStage {...{ reading, step, steeringOf }} player={{ playing, toggle }}>
      {natural !== undefined && (
        <span class="pn-muted">{l10n.t('Next: {0}', happeningText(trace, enabled[natural].step))}</span>
      )}
    </TraceStage>
  )
}
