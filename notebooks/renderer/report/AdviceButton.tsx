/** Button that makes the change which an `unknown` advises. */
import type { CheckReport } from '../../../server/common/wire/report.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { useHost } from '../host.js'

export function AdviceButton({ report, code }: { report: CheckReport; code: string | undefined }) {
  const { followAdvice } = useHost()
  if (!followAdvice || !code) return null
  return (
    <p class="pn-advice">
      <button type="button" title={code} onClick={() => followAdvice(report, code)}>
        {l10n.t('Insert and check again')}
      </button>
    </p>
  )
}
