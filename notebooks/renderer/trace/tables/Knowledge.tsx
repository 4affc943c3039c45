/** Vector clocks after a step: for each node, the number of events that it knows of every other node. */

import { useRef } from 'preact/hooks'
import type { ClockedEvent } from '../../../../server/common/report/trace/vectorClocks.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import { useColumnStops } from '../../useColumnStops.js'
import type { Causality } from '../reading/causality.js'

interface Props {
  readonly causality: Causality
  /** Number of the selected step. */
  readonly step: number
}

export function Knowledge({ causality, step }: Props) {
  const { nodes } = causality.trace
  const box = useRef<HTMLElement>(null)
  useColumnStops(box)
  return (
    <section class="pn-knowledge" aria-label={l10n.t('Vector clocks')}>
      <h5>
        {l10n.t(
          step === 0
            ? 'What each node knows at the start (vector clocks)'
            : 'What each node knows after step {0} (vector clocks)',
          step,
        )}
      </h5>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a box that scrolls must be reachable by keyboard */}
      <section class="pn-scroll pn-stops" tabIndex={0} ref={box} aria-label={l10n.t('Known events by node')}>
        <table>
          <thead>
            <tr>
              <th scope="col" class="pn-muted">
                {l10n.t('knows of')}
              </th>
              {nodes.map(({ id }) => (
                <th scope="col">{id}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {nodes.map(({ id }) => {
              const clock = causality.knowledge(id, step)
              return (
                <tr>
                  <th scope="row">{id}</th>
                  {nodes.map((other) => (
                    <Known
                      events={causality.events.get(other.id) ?? []}
                      count={clock[other.id] ?? 0}
                      step={step}
                      sentence={l10n.t('What {0} knows of {1}', id, other.id)}
                    />
                  ))}
                </tr>
              )
            })}
          </tbody>
        </table>
      </section>
    </section>
  )
}

interface KnownProps {
  readonly events: readonly ClockedEvent[]
  readonly count: number
  readonly step: number
  readonly sentence: string
}

function Known({ events, count, step, sentence }: KnownProps) {
  const all = events.filter((event) => event.step <= step).length
  const latest = events[count - 1]?.step
  const until = latest === undefined ? l10n.t('nothing') : l10n.t(latest === 0 ? 'the start' : 'step {0}', latest)
  return (
    <td
      class={count < all ? 'pn-behind' : ''}
      title={l10n.t('{0}: {1} of {2} events, until {3}', sentence, count, all, until)}
    >
      {count}
      {count < all && <span class="pn-was"> {l10n.t('of {0}', all)}</span>}
      <span class="pn-was"> {latest === undefined ? '' : l10n.t('until {0}', until)}</span>
    </td>
  )
}
