/** The code behind the selected step: the transition that it takes, and the condition that refuses its message. */
import { transitionKey } from '../../../../server/common/wire/chart/chart.js'
import { l10n } from '../../../../server/common/wire/text/l10n.js'
import { actsOn } from '../../../../server/common/wire/trace/actions.js'
import { useHost } from '../../host.js'
import { Code } from '../../report/Code.js'
import type { Viewer } from '../useViewer.js'

export function Rule({ viewer: { reading, step }, protocol }: { viewer: Viewer; protocol: string }) {
  const { openPart } = useHost()
  const { nodes, steps, services } = reading.trace
  if (step === 0 || services) return null
  const { action, refusal, transitions, taken: [id] = [] } = steps[step - 1]
  const role = nodes.find((node) => node.id === actsOn(action))?.role
  const place = l10n.t('Refused')
  return (
    <p class="pn-steprule">
      {refusal ? (
        <Code text={`${place}: ${refusal.text}`} link={refusal.at && { place, at: refusal.at }} />
      ) : (
        openPart &&
        role &&
        id &&
        !id.actor && (
          <button type="button" class="pn-link" onClick={() => openPart({ protocol, role }, transitionKey(id))}>
            {transitions[0]}
          </button>
        )
      )}
    </p>
  )
}
