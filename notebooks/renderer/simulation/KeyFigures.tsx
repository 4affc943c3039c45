/** The figures with which the report of a simulation begins. */
import { keyFigures, keyNotes } from '../../../server/common/plots/keyFigures.js'
import type { SimulationReport } from '../../../server/common/wire/simulation/simulation.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { Code } from '../report/Code.js'

export function KeyFigures({ report }: { report: SimulationReport }) {
  const [figures, notes] = [keyFigures(report), keyNotes(report)]
  if (notes.length === 0) return null
  return (
    <div class="pn-key-figures">
      {figures.length > 0 && (
        <dl>
          {figures.map(({ label, value, margin }) => (
            <div key={label}>
              <dt>{label}</dt>
              <dd>
                {value} {margin && <small title={l10n.t('95% confidence interval')}>{margin}</small>}
              </dd>
            </div>
          ))}
        </dl>
      )}
      {notes.map((note) => (
        <p key={note}>
          <Code text={note} />
        </p>
      ))}
    </div>
  )
}
