/** Machines of a report, with the data for their charts. */
import { useMemo } from 'preact/hooks'
import type { Exercised } from '../../../server/common/report/chart/chart.js'
import type { StateOutline } from '../../../server/common/report/outline.js'
import { type Coverage, coverageOf } from '../../../server/common/wording/chartCoverage.js'

export interface Charted {
  /** Name of the protocol. */
  readonly protocol: string
  readonly machines: { readonly [role: string]: StateOutline }
  readonly report?: Exercised
}

export const useCoverage = ({ report }: Charted, role: string): Coverage | undefined =>
  useMemo(() => report && coverageOf(report, role), [report, role])
