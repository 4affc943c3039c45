/** The diagram of a walk, with the next steps beside it. Steps that can be redone are dimmed. */
import { useMemo, useRef } from 'preact/hooks'
import { l10n } from '../../../server/common/util/l10n.js'
import type { IconName } from '../icons.js'
import { optionsFor, viewOf } from '../trace/reading/options.js'
import type { Reading } from '../trace/reading/reading.js'
import { slotOfSteps } from '../trace/reading/slots.js'
import { Screen } from '../trace/Screen.js'
import { Happening, hasPicture, StateAfter } from '../trace/step/StepPanel.js'
import { Stepper, type StepperButton } from '../trace/step/Stepper.js'
import { useMeasure, useWidth } from '../useSize.js'
import { ActionList } from './actions/ActionList.js'
import type { WalkInView } from './useWalk.js'
import type { WalkKeys } from './useWalkKeys.js'

interface Props {
  readonly walk: WalkInView
  readonly keys: WalkKeys
  readonly reading: Reading
}

export function WalkScreen({ walk, keys, reading }: Props) {
  const root = useRef<HTMLDivElement>(null)
  const width = useWidth(root)
  const measure = useMeasure(root)
  const { exploration, step, idle, ask, go } = walk
  const { trace, path, at } = exploration
  const view = useMemo(() => viewOf(reading, { ...optionsFor(trace), scope: 'all' }), [reading])
  const canRedo = step < trace.steps.length
  const move = (key: string, icon: IconName, title: string, isPossible: boolean): StepperButton => ({
    icon,
    title,
    isPossible: idle && isPossible,
    go: () => keys.act(key),
  })
  return (
    <div ref={root}>
      {width > 0 && (
        <Screen
          {...{ reading, view, width, measure }}
          selected={slotOfSteps(view.slots)[step]}
          emphasis={canRedo ? new Set(path.slice(0, step + 1).keys()) : undefined}
          onSelect={(slot) => go(path[view.slots[slot].last])}
          onKeyDown={keys.onPathKeyDown}
        >
          <Stepper
            moves={[
              move('0', 'first', l10n.t('Go to the initial state (0)'), step > 0),
              move('u', 'undo', l10n.t('Undo (u)'), step > 0),
              move('r', 'redo', l10n.t('Redo (r)'), canRedo),
            ]}
          >
            <Position walk={walk} />
          </Stepper>
          <div class="pn-after">
            <ActionList
              exploration={exploration}
              enabled={idle}
              onChoose={(action) => void ask({ do: 'choose', at, action })}
            />
            {hasPicture(reading) && <StateAfter reading={reading} step={step} />}
          </div>
        </Screen>
      )}
    </div>
  )
}

/** Number and text of the current step. */
function Position({ walk: { exploration, step } }: { walk: WalkInView }) {
  const { trace, moments, at, enabled } = exploration
  const { length } = trace.steps
  const { bookmark } = moments[at]
  return (
    <>
      <b>{l10n.t(step === 0 ? 'Initial state' : step < length ? 'Step {0} of {1}' : 'Step {0}', step, length)}</b>{' '}
      {bookmark !== undefined && <span class="pn-kind">{bookmark}</span>}
      <span class="pn-happening">{step > 0 && <Happening trace={trace} step={trace.steps[step - 1]} />}</span>
      <span class="pn-hidden">
        {l10n.t(enabled.length === 1 ? '1 action is possible' : '{0} actions are possible', enabled.length)}
      </span>
    </>
  )
}
