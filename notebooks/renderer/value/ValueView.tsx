/** The value of a cell: a statechart, a text, a table or a tree. */

import type { Display } from '../../../server/common/report/display.js'
import { statesOf } from '../../../server/common/wording/chartStates.js'
import { MachineChart } from '../chart/MachineChart.js'
import { RecordTable } from './RecordTable.js'
import { Tree } from './Tree.js'

export const ValueView = ({ display }: { display: Display }) => <div class="pn-display">{viewOf(display)}</div>

function viewOf(display: Display) {
  switch (display.form) {
    case 'text':
      return <p class="pn-string">{display.text}</p>
    case 'machine': {
      const { name, outline } = display
      const states = statesOf(outline).map(({ path }) => path)
      return <MachineChart name={name} machine={outline} of={{ name, states }} />
    }
    case 'table':
      return <RecordTable table={display} />
    case 'tree':
      return <Tree datum={display.root} isOpen={display.root.entries.length <= maxOpenEntries} />
  }
}

/** A tree with more entries than this begins folded. */
const maxOpenEntries = 20
