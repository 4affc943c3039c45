/** Entry of the file with the views that a first counterexample does not need. */

import type { JSX } from 'preact'
import type { DisplayedValue } from '../../../server/common/report/display.js'
import type { Reports } from '../../../server/common/report/output.js'
import type { EarlyOutput } from '../../../server/common/report/progress.js'
import { stateSpace } from '../../../server/common/wording/blocks/stateSpace.js'
import { exerciseHeading } from '../../../server/common/wording/exercise.js'
import { DoubtView } from '../doubt/DoubtView.js'
import { doubtStyle } from '../doubt/doubtStyle.js'
import { FrontierView } from '../frontier/FrontierView.js'
import { frontierStyle } from '../frontier/frontierStyle.js'
import { drawingOf } from '../Lazy.js'
import { LogView } from '../log/LogView.js'
import { ProtocolView } from '../protocol/ProtocolView.js'
import { protocolStyle } from '../protocol/protocolStyle.js'
import { Blocks } from '../report/Blocks.js'
import { EarlyView } from '../report/EarlyView.js'
import { ProofFacts, type ShownProofs } from '../report/ProofFacts.js'
import { stateSpaceStyle } from '../report/stateSpaceStyle.js'
import { campaignStyle } from '../simulation/campaignStyle.js'
import { SimulationView } from '../simulation/SimulationView.js'
import { SweepView } from '../simulation/SweepView.js'
import { ValueView } from '../value/ValueView.js'
import { valueStyle } from '../value/valueStyle.js'

interface Shown extends Reports {
  readonly early: EarlyOutput
  readonly proofs: ShownProofs
  readonly value: DisplayedValue
}

const views = {
  // Only the tab on the state space.
  check: (report) => <Blocks of={stateSpace(report)} />,
  doubt: (report) => <DoubtView report={report} />,
  exercise: (report) => <Blocks of={[exerciseHeading(report)]} />,
  frontier: (report) => <FrontierView report={report} />,
  simulation: (report) => <SimulationView report={report} />,
  sweep: (report) => <SweepView report={report} />,
  early: (output) => <EarlyView output={output} />,
  logReport: (report) => <LogView report={report} />,
  proofs: (proofs) => <ProofFacts {...proofs} />,
  protocol: (card) => <ProtocolView card={card} />,
  value: ({ display }) => <ValueView display={display} />,
} satisfies { readonly [Type in keyof Shown]?: (report: Shown[Type]) => JSX.Element }

export type FurtherReport = Shown[keyof typeof views]

const style = campaignStyle + doubtStyle + frontierStyle + protocolStyle + stateSpaceStyle + valueStyle

export const drawing = drawingOf(style, (report: FurtherReport) => views[report.type](report as never))
