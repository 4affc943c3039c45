/** Tables of all nodes' states after the selected step. Changes of that step are marked. */

import { useMemo, useRef } from 'preact/hooks'
import type { TraceState } from '../../../../server/common/report/trace/presentState.js'
import type { NodeId, NodeState, WatcherState } from '../../../../server/common/report/trace/trace.js'
import { number } from '../../../../server/common/util/amounts.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import { childRows } from '../../../../server/common/wording/children.js'
import { emittedIn, skippedIn } from '../../../../server/common/wording/trace/skippedActions.js'
import { numberOf, startOf } from '../../../../server/common/wording/trace/stepNumbers.js'
import { nodeText, valueText, watcherText } from '../../../../server/common/wording/values.js'
import { useColumnStops } from '../../useColumnStops.js'
import type { Reading } from '../reading/reading.js'
import { contextOf, keysOf } from '../reading/states.js'

/** Longest value that is shown whole, and number of characters that are shown of longer ones. */
const maxValueChars = 240
const previewChars = 160

/** A role's table fits beside the network table up to this many nodes. With more, it goes above. */
const maxBeside = 4

export function StateTables({ reading: { trace, states }, selected }: { reading: Reading; selected: number }) {
  const roles = useMemo(() => {
    const names = [...new Set(trace.nodes.map(({ role }) => role))]
    return names.map((role) => {
      const ids = trace.nodes.filter((node) => node.role === role && states[0].nodes[node.id]).map(({ id }) => id)
      return { role, ids, keys: keysOf(states, ids) }
    })
  }, [trace, states])
  const isWide = roles.some(({ ids }) => ids.length > maxBeside)
  const step = selected > 0 ? trace.steps[selected - 1] : undefined
  return (
    <section class={`pn-state${isWide ? ' pn-wide' : ''}`} aria-label={l10n.t('States of the nodes')}>
      <h5>{selected === 0 ? startOf(trace) : l10n.t('State after step {0}', numberOf(trace, selected))}</h5>
      {roles.map((role) => (
        <RoleTable {...role} now={states[selected]} before={states[Math.max(0, selected - 1)]} />
      ))}
      <Watcher now={states[selected].watcher} before={states[Math.max(0, selected - 1)].watcher} />
      {step && <Listed title={l10n.t('Transitions taken:')} texts={step.transitions} />}
      {step && <Listed title={l10n.t('Effects (not run):')} texts={skippedIn(step).map(({ text }) => text)} />}
      {step && <Listed title={l10n.t('Observed:')} texts={emittedIn(step).map(valueText)} />}
    </section>
  )
}

const Listed = ({ title, texts }: { title: string; texts: readonly string[] }) =>
  texts.length > 0 && (
    <p class="pn-muted">
      {title} <span class="pn-code">{texts.join('; ')}</span>
    </p>
  )

/** State of the machine that judges the property. It is no node, so it has a line of its own below the tables. */
function Watcher({ now, before }: { now: WatcherState | undefined; before: WatcherState | undefined }) {
  if (!now) return null
  const text = watcherText(now)
  return (
    <p>
      {now.role}: <span class="pn-code">{before && watcherText(before) !== text ? <mark>{text}</mark> : text}</span>
    </p>
  )
}

interface RoleProps {
  readonly role: string
  readonly ids: readonly NodeId[]
  readonly keys: ReturnType<typeof keysOf>
  readonly now: TraceState
  readonly before: TraceState
}

function RoleTable({ role, ids, keys, now, before }: RoleProps) {
  const box = useRef<HTMLElement>(null)
  useColumnStops(box)
  const row = (name: string, text: (node: NodeState) => string, style = '') => (
    <tr class={style}>
      <th scope="row">{name}</th>
      {ids.map((id) => (
        <Cell text={text(now.nodes[id])} was={text(before.nodes[id])} />
      ))}
    </tr>
  )
  const keyed = (key: string) => (node: NodeState) => {
    const value = contextOf(node)[key]
    return value === undefined ? '–' : valueText(value)
  }
  const children = new Set(
    ids.flatMap((id) => [before, now].flatMap(({ nodes }) => childRows(nodes[id]).map(([name]) => name))),
  )
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a box that scrolls must be reachable by keyboard
    <section class="pn-scroll pn-stops" tabIndex={0} ref={box} aria-label={l10n.t('States of role {0}', role)}>
      <table>
        <thead>
          <tr>
            <th scope="col" class="pn-muted">
              {role}
            </th>
            {ids.map((id) => (
              <th scope="col" class={now.nodes[id].up ? '' : 'pn-isdown'}>
                {id}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {row(l10n.t('state'), (node) =>
            node.status === 'error' ? `${nodeText(node)} (${l10n.t('error')})` : nodeText(node),
          )}
          {keys.changing.map((key) => row(key, keyed(key), 'pn-code'))}
          {[...children].map((name) => row(name, (node) => new Map(childRows(node)).get(name) ?? '–', 'pn-code'))}
          {row(l10n.t('timers'), ({ timers }) => timers.join(', ') || '–')}
          {keys.constant.map((key) => row(key, keyed(key), 'pn-code pn-constant'))}
        </tbody>
      </table>
    </section>
  )
}

function Cell({ text, was }: { text: string; was: string }) {
  if (text === was) {
    return (
      <td>
        <Value text={text} />
      </td>
    )
  }
  return (
    <td class="pn-changed">
      <mark>
        <Value text={text} />
      </mark>
      <span class="pn-was">
        {` ${l10n.t('was')} `}
        <Value text={was} />
      </span>
    </td>
  )
}

/** A value. The end of a long one is folded away, so that the other rows stay in sight. */
function Value({ text }: { text: string }) {
  if (text.length <= maxValueChars) return <>{text}</>
  return (
    <details class="pn-longvalue">
      <summary>
        {text.slice(0, previewChars)}… ({l10n.t('{0} characters', number(text.length))})
      </summary>
      {text.slice(previewChars)}
    </details>
  )
}
