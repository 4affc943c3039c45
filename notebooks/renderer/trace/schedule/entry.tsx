/** Entry of the file that draws schedules. Its components have no state, so the Preact of any bundle can render them. */

import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import { gridsAt, isDatabase } from '../../../../server/common/wording/trace/schedule/contents.js'
import type { Grid } from '../../../../server/common/wording/trace/schedule/entries.js'
import { scheduleOf } from '../../../../server/common/wording/trace/schedule/schedule.js'
import type { ScheduleView } from '../diagram/scheduleView.js'
import { gutter } from '../geometry/lanes.js'
import { columnPx, scheduleLayout } from './layout.js'
import { ScheduleDrawing } from './ScheduleDrawing.js'
import { scheduleStyle } from './scheduleStyle.js'
import { scheduleSlots } from './slots.js'

const usualPlacePx = 55

function viewOf(trace: Trace): ScheduleView {
  const schedule = scheduleOf(trace)
  return {
    width: gutter + schedule.columns.length * columnPx.ample + usualPlacePx,
    slotsOf: (shown, opened) => scheduleSlots(trace, schedule, shown, opened),
    layoutOf(view, width, measure) {
      const layout = scheduleLayout(trace, schedule, view, width, measure)
      return {
        ...layout,
        draw: (highlights, extent) => <ScheduleDrawing {...{ trace, schedule, layout, extent }} {...highlights} />,
      }
    },
    tablesOf: (node, step) =>
      isDatabase(trace, node) ? (
        <Tables grids={gridsAt(trace, step, node)} before={gridsAt(trace, Math.max(0, step - 1), node)} />
      ) : undefined,
  }
}

export const drawing = { viewOf, style: scheduleStyle, translate: l10n.use } as const

/** The tables of a database beside the diagram. Rows that are not in `before` are marked. */
function Tables({ grids, before }: { grids: readonly Grid[]; before: readonly Grid[] }) {
  return (
    <div class="pn-grids">
      {grids.map(({ title, columns, rows }) => {
        const known = new Set(before.find((each) => each.title === title)?.rows.map(String))
        return (
          <table>
            <caption>{rows.length > 0 ? title : `${title}: ${l10n.t('no rows')}`}</caption>
            <tr>
              {columns.map((column) => (
                <th scope="col">{column}</th>
              ))}
            </tr>
            {rows.map((row) => (
              <tr>
                {row.map((cell) => (
                  <td class={known.has(String(row)) ? '' : 'pn-changed'}>{cell}</td>
                ))}
              </tr>
            ))}
          </table>
        )
      })}
    </div>
  )
}
