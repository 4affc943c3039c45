/** Card for the part under the pointer: a message with its fields and fate, or an event at a node. */

import type { Trace } from '../../../../server/common/report/trace/trace.js'
import type { JsonValue } from '../../../../server/common/util/json.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import { happeningText } from '../../../../server/common/wording/trace/happening.js'
import { numberOf } from '../../../../server/common/wording/trace/stepNumbers.js'
import { stuckTexts } from '../../../../server/common/wording/trace/stuck.js'
import { changesText, nodeText, valueText } from '../../../../server/common/wording/values.js'
import type { Arrow } from '../geometry/arrows.js'
import type { Mark } from '../geometry/marks.js'
import { clockText } from '../reading/causality.js'
import type { Arrival, Journey } from '../reading/journeys.js'
import type { Reading } from '../reading/reading.js'

interface Props {
  readonly part: Arrow | Mark
  /** Position of the pointer within the box. */
  readonly x: number
  readonly y: number
  readonly reading: Reading
  /** Box that contains the card. */
  readonly box: HTMLElement | null
}

export function HoverCard({ part, x, y, reading, box }: Props) {
  const [width, height] = [box?.clientWidth ?? 0, box?.clientHeight ?? 0]
  // The card is on the side with more room. It moves with the scrolled box, so that it stays at the pointer.
  const side =
    x > width / 2
      ? { right: `${width - x + 14 - (box?.scrollLeft ?? 0)}px` }
      : { left: `${x + 14 + (box?.scrollLeft ?? 0)}px` }
  const top = { top: `${(box?.scrollTop ?? 0) + (y > height / 2 ? y - 10 : y + 14)}px` }
  return (
    <div class={`pn-card ${y > height / 2 ? 'pn-above' : ''}`} style={{ ...side, ...top }}>
      {'journey' in part ? (
        <Message journey={part.journey} trace={reading.trace} />
      ) : (
        <Happening mark={part} reading={reading} />
      )}
    </div>
  )
}

function Message({ journey: { message, sent, arrivals, removed, renews }, trace }: { journey: Journey; trace: Trace }) {
  const when = (step: number) => l10n.t(step === 0 ? 'at the start' : 'in step {0}', numberOf(trace, step))
  return (
    <>
      <p>
        <b class="pn-code">{message.type}</b> {message.from} → {message.to}
      </p>
      <Fields event={message.event} />
      <p class="pn-muted">
        {l10n.t('Sent {0}', when(sent))}
        {arrivals.map(({ step, kind, handled }) => `; ${fateText(kind, handled, when(step))}`)}
        {message.stuck && `; ${stuckTexts(message.stuck, [message.to])[0]}`}
        {removed === undefined && !message.stuck && l10n.t('; still in flight at the end')}
        {renews !== undefined && l10n.t(', in place of the message sent {0}, so the loop can repeat', when(renews))}.
      </p>
    </>
  )
}

function fateText(kind: Arrival['kind'], handled: boolean, when: string): string {
  if (kind === 'lost') return l10n.t('lost {0}', when)
  if (kind === 'delivered') return l10n.t(handled ? 'delivered {0}' : 'delivered, ignored, {0}', when)
  return l10n.t(handled ? 'delivered (a copy stays) {0}' : 'delivered (a copy stays), ignored, {0}', when)
}

/** Fields of a message, one line each. */
function Fields({ event }: { event: JsonValue }) {
  if (typeof event !== 'object' || event === null || Array.isArray(event)) return null
  const fields = Object.entries(event as { readonly [key: string]: JsonValue }).filter(([key]) => key !== 'type')
  if (!fields.length) return null
  return (
    <dl class="pn-fields pn-code">
      {fields.map(([key, value]) => (
        <>
          <dt>{key}</dt>
          <dd>{valueText(value)}</dd>
        </>
      ))}
    </dl>
  )
}

function Happening({ mark: { step, node }, reading: { trace, causality } }: { mark: Mark; reading: Reading }) {
  const happened = step > 0 ? trace.steps[step - 1] : undefined
  const changes = happened?.changes[node]
  const clock = causality.clockOf(step)
  return (
    <>
      <p>
        <b>{l10n.t(step === 0 ? 'At the start' : 'Step {0}', numberOf(trace, step))}</b>{' '}
        {happened ? happeningText(trace, happened) : l10n.t('{0} is {1}', node, nodeText(trace.initial.nodes[node]))}
      </p>
      {changes && changes.length > 0 && (
        <p>
          {node}: {changesText(changes)}
        </p>
      )}
      {clock && <p class="pn-muted">{l10n.t('Vector clock {0}', clockText(clock, trace.nodes))}</p>}
    </>
  )
}
