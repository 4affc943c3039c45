/** The properties of a check in one line. Choosing one that has a trace opens the trace. */

import type { CheckReport } from '../../../server/common/report/report.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { toneIn } from '../../../server/common/wording/exercise.js'
import {
  byUrgency,
  expectationText,
  isPlain,
  othersHold,
  toneOf,
  verdictText,
} from '../../../server/common/wording/headline.js'
import { ToneIcon } from './ToneIcon.js'
import type { Shown } from './TraceButton.js'

/** Up to this many properties appear side by side. With more, they become a list to choose from. */
const maxNamed = 4

export function PropertyLine({
  report,
  open,
  onOpen,
  traceId,
}: Shown & { report: Pick<CheckReport, 'properties' | 'inExercise'> }) {
  const { properties } = report
  const named = byUrgency(properties).filter((name) => !isPlain(properties[name]))
  const plain = Object.keys(properties).length - named.length
  const stateOf = (name: string) =>
    [verdictText(properties[name].verdict), expectationText(properties[name])].filter(Boolean).join(', ')
  return (
    <ul class="pn-properties" aria-label={l10n.t('Properties')}>
      {named.length > maxNamed ? (
        <li>
          <select
            aria-label={l10n.t('Property')}
            value={open ?? ''}
            onChange={({ currentTarget }) => onOpen(currentTarget.value)}
          >
            {open === undefined && <option value="">{l10n.t('{0} properties', named.length)}</option>}
            {named.map((name) => (
              <option value={name} disabled={!properties[name].trace}>
                {name}: {stateOf(name)}
              </option>
            ))}
          </select>
        </li>
      ) : (
        named.map((name) => {
          const tone = toneIn(report, toneOf(properties[name]))
          const label = (
            <>
              {tone && <ToneIcon tone={tone} size={12} />}
              <span>{name}</span>
              <span class="pn-hidden">: {stateOf(name)}</span>
            </>
          )
          return (
            <li class={tone && `pn-${tone}`} title={`${name}: ${stateOf(name)}`}>
              {properties[name].trace ? (
                <button type="button" aria-current={name === open} aria-controls={traceId} onClick={() => onOpen(name)}>
                  {label}
                </button>
              ) : (
                label
              )}
            </li>
          )
        })
      )}
      {plain > 0 && (
        <li class="pn-good">
          <ToneIcon tone="good" size={12} />
          <span>{othersHold(plain)}</span>
        </li>
      )}
    </ul>
  )
}
