/** The line above an output that is old or stale. The style sheet dims what follows a stale one. */
import { useLayoutEffect, useState } from 'preact/hooks'
import { l10n } from '../../../../server/common/util/l10n.js'
import { useHost } from '../../host.js'

export function AgeNote() {
  const { age, onAge } = useHost()
  const [now, setNow] = useState(() => age?.())
  useLayoutEffect(() => onAge?.(() => setNow(age?.())), [age, onAge])
  if (!now) return null
  const time = new Date(now.time).toLocaleString(undefined, { dateStyle: 'medium', timeStyle: 'short' })
  return (
    <p class={`pn-age pn-age-${now.state}`}>
      {now.state === 'stale'
        ? l10n.t('Stale result: the code has changed since this run')
        : now.state === 'stored'
          ? l10n.t('Stored with the lesson: this cell has not run yet')
          : l10n.t('Old result, from {0}', time)}
    </p>
  )
}

/** Old and stale outputs. Only a current `holds` is green, and a stale output loses all its colours. */
export const ageStyle = `
.pn .pn-age { color: var(--pn-muted); font-size: 12px; font-style: italic; margin-bottom: 2px; }
:is(.pn-age-old, .pn-age-stored) ~ * { --pn-good: var(--pn-muted); }
.pn-age-stale ~ * { filter: grayscale(1); opacity: .6; }
.pn-age-stale ~ :is(:hover, :focus-within) { opacity: .85; }
.vscode-high-contrast .pn-age-stale ~ * { opacity: .85; }
.pn .pn-printed { margin: 0; white-space: pre-wrap; max-height: 30lh; overflow: auto; }
.pn .pn-excerpt { white-space: pre; }
`
