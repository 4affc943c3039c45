/** Head of the panel beside a diagram: the selected step, and buttons that select another one. */
import type { ComponentChildren } from 'preact'
import { l10n } from '../../../../server/common/util/l10n.js'
import { Icon, type IconName } from '../../icons.js'

export interface StepperButton {
  readonly icon: IconName
  readonly title: string
  readonly isPossible: boolean
  readonly go: () => void
}

interface Props {
  readonly moves: readonly StepperButton[]
  /** Should screen readers keep quiet about a new step? */
  readonly isSilent?: boolean
  readonly onKeyDown?: (event: KeyboardEvent) => void
  readonly children: ComponentChildren
}

export function Stepper({ moves, isSilent, onKeyDown, children }: Props) {
  return (
    <div class="pn-stepper">
      <div class="pn-toolbar" role="toolbar" aria-label={l10n.t('Select a step')} onKeyDown={onKeyDown}>
        {moves.map(({ icon, title, isPossible, go }) => (
          // Avoid the `disabled` attribute, which would make the button lose focus at the end of the trace.
          <button
            type="button"
            class="pn-iconbutton"
            title={title}
            aria-label={title}
            aria-disabled={!isPossible}
            onClick={() => isPossible && go()}
          >
            <Icon name={icon} size={14} />
          </button>
        ))}
      </div>
      <output class="pn-now" aria-live={isSilent ? 'off' : 'polite'}>
        {children}
      </output>
    </div>
  )
}
