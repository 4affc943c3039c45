/** Details after the selected step: why the property has its value, the nodes, the network and the machines. */

import { reasonedText } from '../../../../server/common/report/trace/explanation.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import { reasonOf } from '../../../../server/common/wording/trace/reason.js'
import type { Charted } from '../../chart/charted.js'
import { TraceChart } from '../../chart/TraceChart.js'
import type { Subjects } from '../../report/frame/Tabs.js'
import type { Viewer } from '../useViewer.js'
import { Knowledge } from './Knowledge.js'
import { NetworkTable } from './NetworkTable.js'
import { StateTables } from './StateTables.js'
import { TruthTable } from './TruthTable.js'

export function stepSubjects(viewer: Viewer, charted: Charted | undefined): Subjects {
  const { reading, step, select } = viewer
  const { trace } = reading
  // The checker's explanation in terms of the property's source, minus the reason already shown above the diagram.
  const unexplained = trace.explanation?.expressions.length === 0 ? trace.explanation.text : ''
  const above = trace.cycle ? '' : reasonOf(trace)
  const why = [...new Set([reasonedText(trace), unexplained])].join(' ').replace(above, '').trim()
  return {
    [l10n.t('Why')]: (why || trace.explanation) && (
      <section class="pn-truth">
        <p>{why}</p>
        {trace.explanation && (
          <TruthTable explanation={trace.explanation} selected={step} last={trace.steps.length} onSelect={select} />
        )}
      </section>
    ),
    ...stateSubjects(viewer, charted),
  }
}

/** The nodes, the network and the machines after a step. */
export function stateSubjects(
  { reading, step, clocks, select }: Pick<Viewer, 'reading' | 'step' | 'clocks' | 'select'>,
  charted: Charted | undefined,
): Subjects {
  return {
    [l10n.t('State')]: (
      <div class="pn-details">
        <StateTables reading={reading} selected={step} />
        <div>
          {clocks && <Knowledge causality={reading.causality} step={step} />}
          <NetworkTable reading={reading} selected={step} onSelect={select} />
        </div>
      </div>
    ),
    [l10n.t('Statechart')]: charted && <TraceChart charted={charted} reading={reading} selected={step} />,
  }
}
