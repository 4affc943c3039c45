import type { Intervention } from '../../../server/common/report/simulation/playback.js'
import { pageWide } from '../pageWide.js'

interface KeptRun {
  readonly interventions: readonly Intervention[]
  readonly time: number
  /** Has the reader run the cell again in order to go on from here? */
  readonly isResuming?: boolean
}

/** What the reader has last done to each protocol, by its name. This outlives the output, which a new run replaces. */
export const keptRuns = pageWide('keptRuns', new Map<string, KeptRun>())
