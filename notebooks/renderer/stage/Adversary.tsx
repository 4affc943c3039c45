/** *Break it from here*: lets the checker search from the moment on the stage, and offers what it finds as hints. */
import { l10n } from '../../../server/common/util/l10n.js'
import { happeningText } from '../../../server/common/wording/trace/happening.js'
import type { WalkInView } from '../explore/useWalk.js'

interface Props {
  readonly walk: WalkInView
  /** The step on the stage, which the walk may not have reached yet. */
  readonly step: number
}

export function BreakButton({ walk: { exploration, busy, idle, ask, ...walk }, step }: Props) {
  const isViolated = exploration.moments[exploration.at].values.includes('violated')
  return busy === 'break' ? (
    <button type="button" onClick={() => void ask({ do: 'stop' })}>
      {l10n.t('Stop')}
    </button>
  ) : (
    <button
      type="button"
      disabled={!walk.alive || isViolated}
      title={l10n.t('Let the checker look for a violation from this moment on')}
      onClick={() => idle && walk.step === step && void ask({ do: 'break' })}
    >
      {l10n.t('Break it from here')}
    </button>
  )
}

/** The next step towards the violation that the checker has found, as long as the walk is on that way. */
export function Hint({ walk, step, onPlay }: Props & { readonly onPlay: () => void }) {
  const { exploration, hintedEnd, idle, ask } = walk
  const { trace, path } = exploration
  if (path.at(-1) !== hintedEnd || step >= trace.steps.length) return null
  return (
    <p class="pn-hint">
      <button type="button" onClick={() => idle && walk.step === step && void ask({ do: 'redo' })}>
        {l10n.t('Take this step')}
      </button>
      <button type="button" onClick={onPlay}>
        {l10n.t('Play the rest')}
      </button>
      <span aria-live="polite">{l10n.t('Hint: {0}', happeningText(trace, trace.steps[step]))}</span>
    </p>
  )
}
