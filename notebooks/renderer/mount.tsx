/** Shows an output in any page: the webview of a notebook, an exported page, or a panel of the editor. */

import { type JSX, render } from 'preact'
import type { PrintedText } from '../../server/common/editor/resultAge.js'
import type { TraceBeside, TraceMoment } from '../../server/common/editor/viewer.js'
import type { StatechartAt } from '../../server/common/report/chart/chart.js'
import type { DisplayedValue } from '../../server/common/report/display.js'
import type { ProtocolCard, Reports } from '../../server/common/report/output.js'
import type { EarlyOutput, LiveOutput } from '../../server/common/report/progress.js'
import type { CheckReport } from '../../server/common/report/report.js'
import { l10n } from '../../server/common/util/l10n.js'
import { BesideView } from './beside/BesideView.js'
import { MachineView } from './chart/MachineView.js'
import type { FurtherReport } from './further/entry.js'
import { type Host, HostContext } from './host.js'
import { Lazy } from './Lazy.js'
import { LazyPlots } from './plots/LazyPlots.js'
import { CheckView } from './report/CheckView.js'
import { Linked } from './report/Code.js'
import { AgeNote, ageStyle } from './report/frame/AgeNote.js'
import { RunningView } from './report/RunningView.js'
import { style } from './style.js'

export interface Mounted {
  /** Opens the trace of a property at a step. Ignored if the output does not have the trace. */
  showStep(moment: TraceMoment): void
  /** Removes the output from the page. */
  dispose(): void
}

let mountings = 0

/**
 * Shows the output of a cell in an element, and adds the style sheet. Colours are VS Code's theme variables; if the
 * page has none, the colours of the system.
 *
 * @param output a report, a card or another output in its JSON form; for an unknown form, a message is shown
 * @param host functions that the page offers to the views
 */
export function mount(element: HTMLElement, output: CheckReport | ProtocolCard | unknown, host: Host = {}): Mounted {
  const shows = new Set<(moment: TraceMoment) => void>()
  /** Buffers a step that is requested before the views subscribe, which they do only after the first paint. */
  let early: TraceMoment | undefined
  const showStep = (moment: TraceMoment) => {
    early = shows.size === 0 ? moment : undefined
    for (const show of shows) show(moment)
  }
  const within: Host = {
    ...host,
    onShowStep(show) {
      shows.add(show)
      if (early) show(early)
      queueMicrotask(() => {
        early = undefined
      })
      return () => shows.delete(show)
    },
  }
  const ended = host.onShowStep?.(showStep)
  addStyle(element)
  element.classList.add('pn')
  // Each mount has its own key, so that no selection of an earlier report remains.
  const view = (
    <HostContext.Provider key={++mountings} value={within}>
      <AgeNote />
      <Output value={output} />
    </HostContext.Provider>
  )
  render(view, element)
  return {
    showStep,
    dispose() {
      ended?.()
      render(null, element)
    },
  }
}

/** Everything that the renderer can show, by its `type`: the reports, and a few other outputs. */
interface Shown extends Reports {
  readonly machine: StatechartAt
  readonly live: LiveOutput
  readonly early: EarlyOutput
  readonly trace: TraceBeside
  readonly printed: PrintedText
  readonly value: DisplayedValue
}

const loadFurther = () => import('./further/entry.js')
const loadCheckTable = () => import('./checkTable/entry.js')
const loadScenes = () => import('./scenes/entry.js')
const onDemand = (report: FurtherReport) => <Lazy load={loadFurther} value={report} />

const views: { readonly [Type in keyof Shown]: (value: Shown[Type]) => JSX.Element } = {
  check: (report) => <CheckView report={report} />,
  checkTable: (table) => <Lazy load={loadCheckTable} value={{ table, mount }} />,
  doubt: onDemand,
  frontier: onDemand,
  simulation: onDemand,
  sweep: onDemand,
  exploration: (first) => <Lazy load={() => import('./explore/entry.js')} value={first} />,
  plots: (group) => <LazyPlots value={group} />,
  logReport: onDemand,
  protocol: onDemand,
  exercise: onDemand,
  machine: (first) => <MachineView first={first} />,
  trace: (value) => <BesideView value={value} />,
  printed: ({ text, links }) => (
    <pre class="pn-code pn-printed">
      <Linked text={text.trimEnd()} links={links} />
    </pre>
  ),
  value: onDemand,
  early: (output) => (
    <RunningView output={output}>
      {(Object.keys(output.verdicts).length > 0 || output.suspicions) && onDemand(output)}
    </RunningView>
  ),
  live: (value) => <Lazy load={loadScenes} value={value} />,
  playback: (value) => <Lazy load={loadScenes} value={value} />,
}

/** Chooses a view by the `type` of the output, so that one renderer serves all MIME types of the extension. */
function Output({ value }: { value: unknown }) {
  const { type = '', version } = (value ?? {}) as { type?: string; version?: unknown }
  if (version === 1 && Object.hasOwn(views, type)) return views[type as keyof Shown](value as never)
  return (
    <p>
      {l10n.t(
        'Another version of Protocol Notebook wrote this output, and this version cannot read it. Run the cell again.',
      )}
    </p>
  )
}

/** Adds the style sheet, once for each document or shadow tree. */
function addStyle(element: HTMLElement): void {
  const root = element.getRootNode()
  const place = root instanceof ShadowRoot ? root : document.head
  if (place.querySelector('style[data-protocol-notebook]')) return
  const sheet = document.createElement('style')
  sheet.dataset.protocolNotebook = ''
  sheet.textContent = style + ageStyle
  place.append(sheet)
}
