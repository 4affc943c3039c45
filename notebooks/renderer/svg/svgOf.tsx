/** Picture of a trace: the space-time diagram with the text of its steps, as an SVG file that needs no other files. */

import type { Trace } from '../../../server/common/report/trace/trace.js'
import type { PaletteName } from '../../../server/common/util/palettes.js'
import { causeLines } from '../../../server/common/wording/trace/deviations.js'
import { reasonOf } from '../../../server/common/wording/trace/reason.js'
import { contentsAt } from '../../../server/common/wording/trace/schedule/contents.js'
import { hasSchedule } from '../../../server/common/wording/trace/schedule/hasSchedule.js'
import { linesOf as linesOfContents } from '../../../server/common/wording/trace/schedule/lines.js'
import { stateAfter } from '../../../server/common/wording/trace/stepNumbers.js'
import { lengthSentence, loopTexts, traceTitle } from '../../../server/common/wording/trace/traceTexts.js'
import { fitting, wrapped } from '../textWidth.js'
import { Drawing } from '../trace/diagram/Drawing.js'
import { drawingStyle } from '../trace/diagram/drawingStyle.js'
import { everywhere } from '../trace/geometry/box.js'
import { lanesOfNodes } from '../trace/geometry/lanes.js'
import { type Frame, headsHeight, type Layout, layoutOf } from '../trace/geometry/layout.js'
import { ringStyle } from '../trace/picture/pictureStyle.js'
import { coneOf, optionsFor, viewOf } from '../trace/reading/options.js'
import { readingOf } from '../trace/reading/reading.js'
import { linesOf } from '../trace/reading/stepTexts.js'
import { drawing as schedules } from '../trace/schedule/entry.js'
import { linePx, metricsOf } from '../trace/schedule/layout.js'
import { Lines } from '../trace/schedule/ScheduleDrawing.js'
import { figureStyle, pictureOf } from './figures.js'
import { Paper, svgFile } from './paper.js'
import { measureAt } from './widths.js'

/** In CSS pixels, as are all sizes below. */
const marginPx = 16
const rowHeight = 42
/** Width of the texts beside the diagram. */
const wordsWidth = 420
/** Distance of the protocol's own picture from the diagram, with the line above the picture. */
const pictureTopPx = 44
const titleLinePx = 20
const sentenceLinePx = 17
const wordsLinePx = 13

const style = `
.pn-title { fill: var(--pn-fg); font-size: 15px; font-weight: 600; }
.pn-sentence { fill: var(--pn-fg); font-size: 12px; }
.pn-headnode { fill: var(--pn-fg); font-size: 12px; font-weight: 600; text-anchor: middle; }
.pn-words { fill: var(--pn-fg); font-size: 12px; }
.pn-apart { font-style: italic; fill: var(--pn-muted); }
.pn-again { stroke: var(--pn-fg); stroke-width: 1; }
${drawingStyle}${schedules.style}${ringStyle}${figureStyle}`

interface PictureOptions {
  readonly theme: PaletteName
  /** Name of the protocol. Without it there is only the diagram, for a document that has the words. */
  readonly protocol?: string
}

/** Text of the SVG file. Steps that do not matter for the trace are folded, as in the viewer at first. */
export const svgOf = (trace: Trace, { theme, protocol }: PictureOptions): string =>
  svgFile(drawingOf(trace, protocol), style, theme)

function drawingOf(trace: Trace, protocol: string | undefined) {
  const schedule = hasSchedule(trace) ? schedules.viewOf(trace) : undefined
  const reading = readingOf(trace, schedule?.slotsOf)
  const view = viewOf(reading, optionsFor(trace))
  const layout =
    schedule?.layoutOf(view, Math.max(560, 1.25 * schedule.width), measureAt(11)) ??
    layoutOf(
      trace,
      { width: Math.max(560, 40 + 230 * lanesOfNodes(trace, view.nodes).length), rowHeight },
      measureAt(11),
      view,
    )
  // A schedule has its words in its rows.
  const hasWords = !schedule && protocol !== undefined
  const width = hasWords ? layout.width + 10 + wordsWidth : layout.width
  const title = traceTitle(trace)
  const reason = [reasonOf(trace), ...causeLines(trace), trace.rules?.[0]?.text, lengthSentence(trace)].filter(Boolean)
  const [titles, sentences] =
    protocol === undefined
      ? [[], []]
      : [
          wrapped(`${title} (${protocol})`, width, measureAt(15, true)),
          wrapped(reason.join(' ').replaceAll('`', ''), width, measureAt(12)),
        ]
  const top = titles.length * titleLinePx + sentences.length * sentenceLinePx + 8
  const body = top + headsHeight
  const bottom = body + layout.height
  const last = reading.states[trace.steps.length].picture
  // A picture that failed has no figures.
  const picture = last?.figures.length
    ? pictureOf(last, width, (id) => reading.colourOf(id, trace.steps.length))
    : schedule && contentsOf(trace, width)
  const height = bottom + (picture ? pictureTopPx + picture.height : 0)
  const highlights = { selected: -1, emphasis: coneOf(trace) }
  const size = { width: Math.max(width, picture ? picture.width : 0) + 2 * marginPx, height: height + 2 * marginPx }
  return (
    <Paper {...size} title={title} description={trace.text}>
      <g transform={`translate(${marginPx} ${marginPx})`}>
        <Heading titles={titles} sentences={sentences} />
        <g transform={`translate(0 ${top})`}>
          <Heads layout={layout} />
        </g>
        <g transform={`translate(0 ${body})`}>
          {'draw' in layout ? (
            layout.draw(highlights, everywhere)
          ) : (
            <>
              <Drawing trace={trace} layout={layout} {...highlights} hatch="hatch" extent={everywhere} />
              {hasWords && (
                <g transform={`translate(${layout.width + 10} 0)`}>
                  <Words trace={trace} layout={layout} />
                </g>
              )}
            </>
          )}
        </g>
        {picture && (
          <g transform={`translate(0 ${bottom + pictureTopPx})`}>
            <text class="pn-sentence" x={0} y={-12}>
              {stateAfter(trace, trace.steps.length)}
            </text>
            {picture.drawing}
          </g>
        )}
      </g>
    </Paper>
  )
}

/** What the services hold at the end of a schedule. */
function contentsOf(trace: Trace, width: number) {
  const lines = linesOfContents(contentsAt(trace, trace.steps.length), width, metricsOf(measureAt(11)))
  const drawing = (
    <g class="pn-drawing pn-schedule">
      <Lines lines={lines} x={0} top={0} />
    </g>
  )
  return lines.length > 0 && { width, height: lines.length * linePx, drawing }
}

/** Lines of the title, and below them those of the reason. */
function Heading({ titles, sentences }: { titles: readonly string[]; sentences: readonly string[] }) {
  return (
    <>
      {titles.map((line, index) => (
        <text class="pn-title" x={0} y={14 + index * titleLinePx}>
          {line}
        </text>
      ))}
      {sentences.map((line, index) => (
        <text class="pn-sentence" x={0} y={titles.length * titleLinePx + 12 + index * sentenceLinePx}>
          {line}
        </text>
      ))}
    </>
  )
}

function Heads({ layout: { lanes } }: { layout: Frame }) {
  return (
    <>
      {lanes.map(({ name, x, width }) => (
        <text class="pn-headnode" x={x} y={headsHeight - 6}>
          {fitting(name, width, measureAt(12, true))}
        </text>
      ))}
    </>
  )
}

/** Texts of the steps, each beside its row. */
function Words({ trace, layout: { slots, rows } }: { trace: Trace; layout: Layout }) {
  const loop = loopTexts(trace)
  return (
    <>
      {slots.map((slot, row) => {
        const lines = wrapped(linesOf(slot, trace)[0], wordsWidth - 10, measureAt(12), 3)
        const { top, height, y: middle } = rows[row]
        const repeats = loop?.begins && trace.loop !== undefined && slot.last > trace.loop
        const foldedClass = slot.kind === 'folded' ? ' pn-apart' : ''
        return (
          <>
            {repeats && <path class="pn-again" d={`M-1.5 ${top}v${height}m3 0v-${height}`} />}
            {lines.map((line, index) => (
              <text
                class={`pn-words${foldedClass}`}
                x={10}
                y={middle + 4 + (index - (lines.length - 1) / 2) * wordsLinePx}
              >
                {line}
              </text>
            ))}
          </>
        )
      })}
    </>
  )
}
