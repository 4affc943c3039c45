/** Warnings in one line: the first, and the number of the others. All unfold with the output's details. */
import { l10n } from '../../../../server/common/util/l10n.js'
import { Icon } from '../../icons.js'
import { Code } from '../Code.js'

export function Warnings({ texts }: { texts: readonly string[] }) {
  if (texts.length === 0) return null
  return (
    <div class="pn-warnings" title={texts.join('\n')}>
      <Icon name="warning" size={14} />
      <ul aria-label={l10n.t('Warnings')}>
        {texts.map((text) => (
          <li>
            <Code text={text} />
          </li>
        ))}
      </ul>
      {texts.length > 1 && <span class="pn-muted">{l10n.t('and {0} more', texts.length - 1)}</span>}
    </div>
  )
}
