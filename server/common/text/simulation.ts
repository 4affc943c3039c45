/** Reports of simulations as text. */

import type { CoverageReport } from '../report/simulation/campaign.js'
import type { SimulatedProperty, SimulationReport } from '../report/simulation/simulation.js'
import type { Trace } from '../report/trace/trace.js'
import { duration, number, plural } from '../util/amounts.js'
import { muted } from '../wording/blocks/block.js'
import {
  causeLine,
  causesTitle,
  coverageGaps,
  coverageTotals,
  judgements,
  simulationSummary,
  slowPropertyLine,
} from '../wording/blocks/simulation.js'
import { lengthText } from '../wording/trace/mergedTicks.js'
import { draw, warningLines } from './blocks.js'
import { tableLines } from './columns.js'
import { maxDrawnSteps } from './lanes.js'
import { keyLines, measureLines } from './measures.js'
import { blocksText, type Layout, plainLayout } from './style.js'
import { indentedTrace } from './trace.js'

/**
 * Key figures, judgements, metrics, and traces of violations. The text does not end with a line break.
 *
 * @param isPlotted whether plots follow, which show the metrics
 */
export function simulationText(report: SimulationReport, layout: Layout = plainLayout, isPlotted = false): string {
  const properties = Object.entries<SimulatedProperty>(report.properties)
  const { heading, world } = simulationSummary(report)
  const blocks = [
    draw([heading, muted(world.join(', '))], layout),
    keyLines(report, layout),
    draw([judgements(report)], layout),
    warningLines(report, layout),
    ...(isPlotted ? [] : measureLines(report, layout)),
    coverageLines(report, layout),
    draw([muted(statistics(report))], layout),
    ...properties.flatMap(([name, property]) => causeBlocks(name, property, layout)),
  ]
  return blocksText(blocks, layout.style)
}

function statistics({
  statistics: { events, seconds, eventsPerSecond, threads },
  run,
  driven,
}: SimulationReport): string {
  const by = threads > 1 ? `, ${threads} threads` : ''
  const pace = `${plural(events, 'event')} in ${duration(seconds)} (${number(eventsPerSecond)} a second${by})`
  if (driven?.isRepeatable) return `${pace}. The same seed gives the same run.`
  if (driven) return `${pace}. The same seed gives the same faults, but the timing of real programs varies.`
  return `${pace}. The same seed gives the same run (fingerprint of seed ${run.seed}: ${run.hash.slice(0, 8)}).`
}

/** Maximum number of causes whose runs are shown. */
const maxShown = 3

const isDrawable = ({ steps }: Trace): boolean => steps.length <= maxDrawnSteps

/**
 * Causes of a violated property as text: each cause with the run that shows it, and with a shorter run if one is known.
 * The simulated run comes first, because the scenario may rule out the shorter one, unless only that has a diagram.
 */
function causeBlocks(name: string, property: SimulatedProperty, layout: Layout): string[][] {
  const { causes } = property
  const dim = (text: string) => draw([muted(text)], layout)
  const several = causes.length > 1 ? [`  ${layout.style.bold(causesTitle(name, property))}`] : []
  return causes.flatMap((cause, index) => {
    const head = draw([causeLine(property, index)], layout)
    const shorter = cause.checker && dim(cause.checker.text)
    const title = index === 0 ? several : []
    if (!cause.trace || index >= maxShown) return [[...title, ...head, ...(shorter ?? [])]]
    const run = [...indentedTrace(cause.trace, layout), ...head]
    if (!cause.checker?.trace) return [[...title, ...run, ...(shorter ?? [])]]
    const { text, trace } = cause.checker
    const isShorterFirst = isDrawable(trace) && !isDrawable(cause.trace)
    const lead = isShorterFirst ? `The simulated run, further below, has ${lengthText(cause.trace)}. ${text}` : text
    const shorterRun = [...dim(lead), ...indentedTrace(trace, layout)]
    const [first, second] = isShorterFirst ? [shorterRun, run] : [run, shorterRun]
    return [[...title, ...first], second]
  })
}

/** Maximum number of missing states or transitions that are named. */
const maxNamed = 6
/** Maximum number of groups of consecutive runs in the coverage table. If there are more, neighbours are merged. */
const maxStretches = 10

function coverageLines(report: SimulationReport, layout: Layout): string[] {
  const { coverage, count } = report
  const { style, verbose } = layout
  return [
    ...draw([...coverageGaps(report, maxNamed), verbose && coverageTotals(coverage), slowPropertyLine(report)], layout),
    ...(verbose && coverage.curve.steps.length > 1 ? tableLines(curveRows(coverage, count)).map(style.dim) : []),
  ]
}

const curveNames = { transitions: 'transitions', steps: 'kinds of steps', localStates: 'local states' }

/** Table rows with the new coverage in each group of consecutive runs. */
function curveRows({ curve }: CoverageReport, runs: number): string[][] {
  const joined = Math.ceil(curve.steps.length / maxStretches)
  const each = joined * curve.runs
  return [
    [
      each === 1 ? 'new in run' : `new in each ${plural(each, 'run')}, to`,
      ...joinedSums(curve.steps, joined).map((_, stretch) => number(Math.min(runs, (stretch + 1) * each))),
    ],
    ...(['transitions', 'steps', 'localStates'] as const).map((kind) => [
      curveNames[kind],
      ...joinedSums(curve[kind], joined).map(number),
    ]),
  ]
}

const joinedSums = (values: readonly number[], joined: number): number[] =>
  Array.from({ length: Math.ceil(values.length / joined) }, (_, stretch) =>
    values.slice(stretch * joined, (stretch + 1) * joined).reduce((sum, value) => sum + value, 0),
  )
