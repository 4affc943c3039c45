import type { Protocol } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../../server/common/report/report.js'
import { type Thresholds, thresholds } from '../../../../server/engine/checker/attempts/thresholds.js'
import { type CheckOptions, checkWith } from '../../../../server/engine/checker/check.js'

/** A check whose strategies begin at other sizes. */
export const checkAt = (sizes: Partial<Thresholds>, protocol: Protocol, options: CheckOptions): Promise<CheckReport> =>
  checkWith({ thresholds: { ...thresholds, ...sizes } }, protocol, options)

/** The names of the strategies that search at random. */
export const randomSearches = ['randomRuns', 'persuasion']
