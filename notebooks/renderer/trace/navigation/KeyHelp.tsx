/** List of the trace viewer's keyboard shortcuts, shown on request. */
const keys = (): readonly (readonly [key: string, meaning: string])[] => [
  ['↑ ↓, k j', l10n.t('previous or next step')],
  ['Page Up, Page Down', l10n.t('ten steps back or forward')],
  ['Home, End', l10n.t('initial state, last step')],
  ['v', l10n.t('the violation')],
  ['Space, p', l10n.t('play or pause')],
  ['+ −', l10n.t('faster, slower')],
  ['s', l10n.t('step that sent the message')],
  ['d', l10n.t('step that receives the sent message')],
  ['m', l10n.t('mark the step, to compare its order with another step')],
  ['l', l10n.t('only steps that led to this one')],
  ['o, Enter', l10n.t('show the hidden steps')],
  ['c', l10n.t('vector clocks')],
  ['Escape', l10n.t('remove marks')],
]

export function KeyHelp() {
  return (
    <dl class="pn-keys" aria-label={l10n.t('Keys')}>
      {keys().map(([key, meaning]) => (
        <div>
          <dt>{key}</dt>
          <dd>{meaning}</dd>
        </div>
      ))}
    </dl>
  )
}

import { l10n } from '../../../../server/common/util/l10n.js'
