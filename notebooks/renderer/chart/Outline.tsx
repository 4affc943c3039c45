/** A machine as a list: the text equivalent of its drawing. */

import type { Located } from '../../../server/common/report/chart/chart.js'
import type { StateOutline } from '../../../server/common/report/outline.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { statesOf } from '../../../server/common/wording/chartStates.js'

interface Props {
  readonly machine: StateOutline
  /** Notes on states, by their paths, and on transitions, by their keys. */
  readonly notes?: { readonly [pathOrKey: string]: string }
  readonly active?: ReadonlySet<string>
  readonly taken?: ReadonlySet<string>
}

export function Outline({ machine, ...marks }: Props) {
  const located = new Map(statesOf(machine).map((each) => [each.state, each]))
  return (
    <ul class="pn-outline">
      <State state={machine} located={located} {...marks} />
    </ul>
  )
}

interface StateProps extends Omit<Props, 'machine'> {
  readonly state: StateOutline
  readonly located: ReadonlyMap<StateOutline, Located>
  readonly initial?: boolean
}

function State({ state, initial = false, ...rest }: StateProps) {
  const { located, notes = {}, active, taken } = rest
  const { key, type, states, entry, exit, invokes } = state
  const { path, transitions } = located.get(state) ?? { path: '', transitions: [] }
  const root = path === ''
  const does = [
    ...(entry ? [l10n.t('on entry: {0}', entry.join(', '))] : []),
    ...(exit ? [l10n.t('on exit: {0}', exit.join(', '))] : []),
    ...(invokes ?? []).map((src) => l10n.t('runs {0}', src)),
  ]
  const tags = [
    ...(initial ? [l10n.t('initial')] : []),
    ...(type !== 'atomic' && type !== 'compound' ? [state.deep ? 'deep history' : type] : []),
    ...(active?.has(path) ? [l10n.t('active')] : []),
    ...(notes[path] ? [notes[path]] : []),
  ]
  return (
    <li>
      {!root && (
        <span>
          <b>{key}</b>{' '}
          {tags.map((tag) => (
            <span class="pn-kind">{tag}</span>
          ))}
        </span>
      )}
      {root && transitions.length > 0 && <span class="pn-muted">{l10n.t('in every state')}</span>}
      {does.length + transitions.length > 0 && (
        <ul
          class="pn-transitions"
          aria-label={root ? l10n.t('Transitions of the whole machine') : l10n.t('Transitions of {0}', key)}
        >
          {does.map((text) => (
            <li class="pn-muted">{text}</li>
          ))}
          {transitions.map(({ key: id, on, guard, condition = guard, target, actions }) => (
            <li>
              <span class="pn-code">{on}</span>
              {condition && <span class="pn-guard"> [{condition}]</span>}
              <span class="pn-muted"> {target.length ? '→' : l10n.t('stays')} </span>
              {target.join(', ')}
              {actions && <span class="pn-muted"> / {actions.join(', ')}</span>}{' '}
              {taken?.has(id) && <span class="pn-kind">{l10n.t('just taken')}</span>}
              {notes[id] && <span class="pn-kind">{notes[id]}</span>}
            </li>
          ))}
        </ul>
      )}
      {states.length > 0 && (
        <ul class={root ? '' : 'pn-states'}>
          {states.map((inner) => (
            <State state={inner} initial={type === 'compound' && inner.key === state.initial} {...rest} />
          ))}
        </ul>
      )}
    </li>
  )
}
