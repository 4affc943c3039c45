/** A dependency cycle: its transactions from top to bottom, with an arrow from each to the next and back to the first. */

import type { TraceCycle } from '../../../../server/common/report/trace/trace.js'
import { capital } from '../../../../server/common/util/amounts.js'
import { l10n } from '../../../../server/common/util/l10n.js'

export function Cycle({ cycle: { anomaly, edges } }: { cycle: TraceCycle }) {
  return (
    <>
      <p class="pn-reason">
        {l10n.t(
          '{0}: each transaction must come before the next one, and the last before the first.',
          capital(anomaly),
        )}
      </p>
      <div class="pn-cycle">
        <ol>
          {edges.map(({ name, transaction, place, kind, reason }) => (
            <li>
              <p>
                <b>{name}</b>
                <span>
                  {transaction} {place && <span class="pn-muted">{place}</span>}
                </span>
              </p>
              <p>
                <span>
                  <span class="pn-muted">{kind}</span> {reason}
                </span>
              </p>
            </li>
          ))}
        </ol>
      </div>
    </>
  )
}
