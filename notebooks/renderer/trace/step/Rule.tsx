/** The code behind the selected step: the transition that it takes, and the condition that decides it. */
import { l10n } from '../../../../server/common/util/l10n.js'
import { useHost } from '../../host.js'
import { Code } from '../../report/Code.js'
import { sourceOpener } from '../Rules.js'
import type { Viewer } from '../useViewer.js'

export function Rule({ viewer: { reading, step }, protocol }: { viewer: Viewer; protocol: string }) {
  const host = useHost()
  const { trace } = reading
  if (step === 0 || trace.services) return null
  const { refusal, condition = refusal, transitions } = trace.steps[step - 1]
  const open = sourceOpener(host, protocol, trace, { step })
  const place = refusal && transitions.length === 0 ? l10n.t('Refused') : l10n.t('Because')
  return (
    <p class="pn-steprule">
      {open && (
        <button type="button" class="pn-link" onClick={open}>
          {transitions[0]}
        </button>
      )}
      {open && condition && <br />}
      {condition && <Code text={`${place}: ${condition.text}`} link={condition.at && { place, at: condition.at }} />}
    </p>
  )
}
