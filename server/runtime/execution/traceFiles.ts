/**
 * Writes traces to files. Gives each format what it needs from the file system, the renderer and the text for
 * terminals.
 */
import { readFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { fileAddress } from '../../common/editor/fileAddress.js'
import { type Reported, type ReportedTrace, tracesOfReport } from '../../common/editor/outputTraces.js'
import { type ExportContext, fileNameOf, written, writtenPatterns } from '../../common/exchange/formats.js'
import type { DrawnMachines } from '../../common/exchange/html.js'
import type { Chart, ChartRequest } from '../../common/report/chart/chart.js'
import type { StateOutline } from '../../common/report/outline.js'
import type { CheckReport } from '../../common/report/report.js'
import type { TextFormat } from '../../common/report/trace/traceFormats.js'
import { plainLayout } from '../../common/text/style.js'
import { traceText } from '../../common/text/trace.js'
import type { PaletteName } from '../../common/util/palettes.js'
import { coverageOf } from '../../common/wording/chartCoverage.js'
import { importerIn } from './bundles.js'
import { makeFolder, writeWhole } from './files.js'
import { isForeign, matching } from './ownFiles.js'

/** Code that draws traces and charts. */
export interface Drawing {
  /** File of the notebook renderer's bundle. The bundle that draws pictures is in the same folder. */
  readonly viewerPath: string
  readonly layout: LayoutChart
}

/**
 * Text of a file with a trace.
 * @param theme colours of the drawing
 */
export const traceFile = async (
  found: ReportedTrace,
  format: TextFormat,
  drawing: Drawing,
  theme?: PaletteName,
): Promise<string> => written(found, format, await around(found, format, drawing), theme)

export interface TraceFileOptions {
  readonly folder: string
  readonly formats: readonly TextFormat[]
  /** Colours of drawings. */
  readonly theme: PaletteName
}

/**
 * Writes all traces of some reports to a folder. Creates the folder if it does not exist.
 * @param isInput true for a file that the command reads
 * @returns paths of the files. A trace gets a number if its name is taken by another trace or by a file of the user.
 */
export async function writeTraces(
  reports: readonly Reported[],
  { folder, formats, theme, ...drawing }: Drawing & TraceFileOptions,
  isInput: (file: string) => boolean,
): Promise<string[]> {
  const files: string[] = []
  for (const found of reports.flatMap(tracesOfReport)) {
    for (const format of formats) {
      const name = fileNameOf(found, format)
      const [stem, ...endings] = name.split('.')
      let file = join(folder, name)
      const isTaken = () => files.includes(file) || isForeign(file, matching(writtenPatterns[format])) || isInput(file)
      for (let number = 2; isTaken(); number++) file = join(folder, [`${stem}-${number}`, ...endings].join('.'))
      makeFolder(folder)
      writeWhole(file, await traceFile(found, format, drawing, theme))
      files.push(file)
    }
  }
  return files
}

async function around(
  { report }: ReportedTrace,
  format: TextFormat,
  { viewerPath, layout }: Drawing,
): Promise<ExportContext> {
  const bundle = fileAddress(resolve(dirname(viewerPath), 'svg.js'))
  const { svgOf }: { svgOf?: ExportContext['picture'] } =
    format === 'svg' ? await importerIn(dirname(viewerPath))(bundle) : {}
  return {
    viewer: () => readFileSync(viewerPath, 'utf8'),
    charts: format === 'html' ? await chartsOf(report, layout) : {},
    picture: (trace, options) => svgOf?.(trace, options) ?? '',
    text: (trace) => traceText(trace, plainLayout, true),
  }
}

// Lays out the machines of a report, for pages that cannot do it themselves.

/** Computes the layout of a statechart. */
export type LayoutChart = (request: ChartRequest) => Promise<Chart>

/** Widths of the page that charts are laid out for, in pixels: a narrow window, and as wide as a chart needs. */
const rooms = [380, 1400]

/**
 * Charts of a report's machines, with the coverage of the check. A machine that cannot be laid out has no chart, and is
 * shown as text.
 */
export const chartsOf = (report: CheckReport, layout: LayoutChart): Promise<DrawnMachines> =>
  drawnMachines(report.machines ?? {}, layout, (name) => coverageOf(report, name)?.notes)

/** Charts of machines, by their names. */
export async function drawnMachines(
  machines: { readonly [name: string]: StateOutline },
  layout: LayoutChart,
  notesOf?: (name: string) => ChartRequest['notes'],
): Promise<DrawnMachines> {
  const charts = Object.entries(machines).map(async ([name, machine]) => {
    const notes = notesOf?.(name)
    const asked = rooms.map((room) => layout({ name, machine, room, ...(notes && { notes }) }))
    const laidOut = await Promise.allSettled(asked)
    return [name, laidOut.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : []))] as const
  })
  return Object.fromEntries(await Promise.all(charts))
}
