/** Reads the schedule of a trace as lines, for tests. */

import type { CheckReport, Trace } from '../../../../server/api.js'
import { entryText } from '../../../../server/common/wording/trace/schedule/lines.js'
import { scheduleOf } from '../../../../server/common/wording/trace/schedule/schedule.js'

/** The trace of the first property, as it is after being stored. */
export const traceIn = ({ properties }: CheckReport): Trace =>
  JSON.parse(JSON.stringify(Object.values(properties)[0].trace))

/** Each entry after the name of its run. The numbers of lines and steps are replaced by `N`. */
export function rowsIn(trace: Trace): string[] {
  const { columns, entries } = scheduleOf(trace)
  return [...entries.values()]
    .flat()
    .slice(1)
    .map((entry) =>
      `${columns[entry.column ?? -1]?.name ?? 'all'}: ${entryText(entry)}`.replace(
        /(?<=from )\S+:\d+|(?<=step )\d+/g,
        'N',
      ),
    )
}
