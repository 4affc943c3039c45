/** Table of the messages in flight after the selected step. Changes of that step are marked. */

import { useState } from 'preact/hooks'
import { l10n } from '../../../../server/common/util/l10n.js'
import { numberOf } from '../../../../server/common/wording/trace/stepNumbers.js'
import { eventText } from '../../../../server/common/wording/values.js'
import { TableHead } from '../../TableHead.js'
import { linksText } from '../geometry/partitions.js'
import { inFlightAt, type Journey } from '../reading/journeys.js'
import type { Reading } from '../reading/reading.js'

interface Props {
  readonly reading: Reading
  readonly selected: number
  readonly onSelect: (step: number) => void
}

/** Largest number of rows before the user asks for more. */
const maxRows = 60

export function NetworkTable({ reading, selected, onSelect }: Props) {
  const { journeys, states } = reading
  const { blocked } = states[selected]
  const inFlight = inFlightAt(journeys, selected)
  const removed = journeys.filter((journey) => journey.removed === selected)
  const [all, showAll] = useState(false)
  const rows = [...removed, ...inFlight]
  const shown = all ? rows : rows.slice(0, maxRows)
  return (
    <section aria-label={l10n.t('The network')}>
      <h5>{l10n.t('Network: {0} in flight', l10n.count(inFlight.length, 'message'))}</h5>
      {blocked.length > 0 && <p>{l10n.t('Current partition: {0}', linksText(blocked))}</p>}
      {rows.length > 0 && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a box that scrolls must be reachable by keyboard
        <section class="pn-scroll pn-tall" tabIndex={0} aria-label={l10n.t('Messages')}>
          <table>
            <TableHead titles={[l10n.t('Message'), l10n.t('From → to'), l10n.t('Sent in'), l10n.t('In this step')]} />
            <tbody>
              {shown.map((journey) => (
                <Row reading={reading} journey={journey} selected={selected} onSelect={onSelect} />
              ))}
            </tbody>
          </table>
          {rows.length > shown.length && (
            <button type="button" class="pn-link" onClick={() => showAll(true)}>
              {l10n.t('Show {0} more', rows.length - shown.length)}
            </button>
          )}
        </section>
      )}
    </section>
  )
}

function Row({ reading: { trace }, journey, selected, onSelect }: Props & { journey: Journey }) {
  const { message, sent } = journey
  const change = changeOf(journey, selected)
  return (
    <tr class={journey.removed === selected ? 'pn-gone' : ''}>
      <td class="pn-code">{eventText(message.event)}</td>
      <td>
        {message.from} → {message.to}
      </td>
      <td class="pn-nowrap">
        <button type="button" class="pn-link" onClick={() => onSelect(sent)}>
          {l10n.t(sent === 0 ? 'start' : 'step {0}', numberOf(trace, sent))}
        </button>
      </td>
      <td class={change ? 'pn-changed' : ''}>{change && <mark>{change}</mark>}</td>
    </tr>
  )
}

function changeOf({ sent, arrivals }: Journey, selected: number): string {
  if (sent === selected && selected > 0) return l10n.t('sent')
  const arrival = arrivals.find(({ step }) => step === selected)
  if (!arrival) return ''
  if (arrival.kind === 'lost') return l10n.t('lost')
  const how = l10n.t(arrival.handled ? 'delivered' : 'delivered, ignored')
  return arrival.kind === 'duplicated' ? l10n.t('{0}; a copy stays', how) : how
}
