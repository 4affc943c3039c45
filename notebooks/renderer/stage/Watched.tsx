/** The properties that are watched, each with its value at the moment on the stage. */
import type { PropertyValue } from '../../../server/common/report/exploring/exploring.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { propertyValueText } from '../../../server/common/wording/walkReport.js'
import { Icon } from '../icons.js'

export type Values = readonly (readonly [name: string, value: PropertyValue])[]

/** Only a violation is a verdict, so no other value has an icon or a colour. */
export const Watched = ({ values }: { values: Values }) => (
  <ul class="pn-watched" aria-label={l10n.t('Properties')}>
    {values.map(([name, value]) => (
      <li class={value === 'violated' ? 'pn-isviolated' : undefined}>
        {value === 'violated' && <Icon name="wrong" />} <b>{name}</b> {propertyValueText(value)}
      </li>
    ))}
  </ul>
)
