/** Values of all properties at the current moment. */

import type { Exploration, PropertyValue } from '../../../server/common/report/exploring/exploring.js'
import { traitsOf } from '../../../server/common/report/propertyKinds.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { propertyValueText } from '../../../server/common/wording/walkReport.js'
import { Icon, type IconName } from '../icons.js'

/** Icons for the values that need attention. Only a violation is a verdict, so true and false get no icon or colour. */
const alarms: { readonly [value in PropertyValue]?: IconName } = { violated: 'wrong', failed: 'warning' }

interface Props {
  readonly exploration: Exploration
  /** Finds the nearest state that decides a property; `undefined` while the kernel cannot be asked. */
  readonly onFind: ((property: string) => void) | undefined
}

export function PropertyList({ exploration: { properties, moments, at, why }, onFind }: Props) {
  return (
    <ul class="pn-propertyvalues">
      {properties.map(({ name, kind }, index) => {
        const value = moments[at].values[index]
        const alarm = alarms[value]
        const { isGoal, decidedBy } = traitsOf(kind)
        const seeksViolation = !isGoal && decidedBy !== 'path'
        return (
          <li>
            <span class={`pn-truthhere ${alarm ? 'pn-bad' : 'pn-muted'}`}>
              {alarm && <Icon name={alarm} />} {propertyValueText(value)}
            </span>
            <span title={why[name]}>
              <b>{name}</b> <span class="pn-kind">{kind}</span>
              {/* For a state predicate, the explanation would only repeat the value. */}
              {(alarm || decidedBy !== 'state') && <span class="pn-muted"> {why[name]}</span>}
            </span>
            {onFind && value !== 'violated' && value !== 'true' && (
              <button
                type="button"
                class="pn-link"
                title={l10n.t(
                  seeksViolation
                    ? 'Goes to the nearest state where “{0}” is violated'
                    : 'Goes to the nearest state where “{0}” is true',
                  name,
                )}
                onClick={() => onFind(name)}
              >
                {l10n.t(seeksViolation ? 'Find a violation' : 'Find such a state')}
              </button>
            )}
          </li>
        )
      })}
    </ul>
  )
}
