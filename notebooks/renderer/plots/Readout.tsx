/** Values at the cursor, beside it and as text for screen readers. */

import { placeText } from '../../../server/common/plots/amounts.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { type Chart, faultsAt } from './charts/frame.js'

/** Largest number of values that are listed. */
const maxValues = 12
/** Largest distance to the cursor at which a fault without duration is shown. */
const faultRadiusPx = 6

interface ValuesAt {
  readonly place: string
  readonly readings: ReturnType<Chart['read']>
  readonly faults: readonly string[]
}

export function valuesAt(chart: Chart, place: number): ValuesAt {
  const { x, bands } = chart
  const pixel = Math.abs(x.back(x.at(place) + faultRadiusPx) - place)
  return {
    place: `${x.axis.label} ${placeText(place, x.axis)}`,
    readings: chart.read(place),
    faults: faultsAt(bands, place, pixel).map(({ text }) => text),
  }
}

export function Readout({ chart, cursor }: { chart: Chart; cursor: number }) {
  const { place, readings, faults } = valuesAt(chart, cursor)
  if (readings.length === 0 && faults.length === 0) return null
  const at = chart.x.at(cursor)
  const onLeft = at > (chart.frame.left + chart.frame.width) / 2
  const side = onLeft ? { right: `${chart.frame.width - at + 10}px` } : { left: `${at + 10}px` }
  return (
    <div class="pn-readout" style={{ top: `${chart.frame.top}px`, ...side }} aria-hidden="true">
      <b>{place}</b>
      <ul>
        {readings.slice(0, maxValues).map(({ name, text, mark }) => (
          <li>
            {mark && (
              <svg width="10" height="10" viewBox="-5 -5 10 10" aria-hidden="true">
                <path d={mark.marker} style={{ fill: mark.colour }} class="pn-marker" />
              </svg>
            )}
            <span>{name}</span> <b>{text}</b>
          </li>
        ))}
        {readings.length > maxValues && <li class="pn-muted">{l10n.t('and {0} more', readings.length - maxValues)}</li>}
        {faults.map((text) => (
          <li class="pn-struck">{text}</li>
        ))}
      </ul>
    </div>
  )
}

/** The values at the cursor, in a sentence. */
export function valuesText(chart: Chart, cursor: number): string {
  const { place, readings, faults } = valuesAt(chart, cursor)
  const values = readings.slice(0, maxValues).map(({ name, text }) => `${name} ${text}`)
  return `${[place, ...values, ...faults].join('; ')}.`
}
