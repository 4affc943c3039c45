/** Viewer for a trace, on one screen: the reason, the space-time diagram and the selected step. The rest is folded. */
import type { ComponentChildren } from 'preact'
import { useRef, useState } from 'preact/hooks'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { happeningText } from '../../../server/common/wire/trace/happening.js'
import { causeLines } from '../../../server/common/wire/trace/mishaps.js'
import { errorLinkOf, reasonOf } from '../../../server/common/wire/trace/reason.js'
import { hasSchedule } from '../../../server/common/wire/trace/schedule/hasSchedule.js'
import { startOf, stepOf } from '../../../server/common/wire/trace/stepNumbers.js'
import { isRepeatable, type Trace } from '../../../server/common/wire/trace/trace.js'
import { traceTitle } from '../../../server/common/wire/trace/traceTexts.js'
import type { Charted } from '../chart/charted.js'
import { useHost } from '../host.js'
import { Lazy } from '../Lazy.js'
import { Code } from '../report/Code.js'
import { Details } from '../report/frame/Details.js'
import type { Subjects } from '../report/frame/Tabs.js'
import type { Measure } from '../textWidth.js'
import { useLoaded } from '../useLoaded.js'
import { useMeasure, useWidth } from '../useSize.js'
import { Cycle } from './cycle/Cycle.js'
import type { ScheduleView } from './diagram/scheduleView.js'
import { KeyHelp } from './navigation/KeyHelp.js'
import { OptionsBar } from './options/OptionsBar.js'
import { pageTraces, titleOf } from './pageTraces.js'
import { clockText } from './reading/causality.js'
import { Screen } from './Screen.js'
import { StepPanel } from './step/StepPanel.js'
import { stepSubjects } from './tables/stepSubjects.js'
import { TraceTable } from './tables/TraceTable.js'
import { useViewer, type Viewer } from './useViewer.js'

export interface Surroundings {
  /** Warnings of the report, which appear below the diagram. */
  readonly warnings?: ComponentChildren
  /** Details of the report, which follow those of the trace. */
  readonly subjects?: Subjects
}

interface Props extends Surroundings {
  readonly protocol: string
  readonly trace: Trace
  /** Step that the host wants to show. Each new object selects the step again. Default: the last step. */
  readonly at: { readonly step: number } | undefined
  /** Machines of the nodes, for the statechart. */
  readonly charted?: Charted
}

export const TraceView = (props: Props) => (hasSchedule(props.trace) ? <Scheduled {...props} /> : <Viewed {...props} />)

/** If the code for schedules cannot be loaded, the trace is drawn like any other. */
function Scheduled(props: Props) {
  const { drawing, fault } = useLoaded(() => import('./schedule/entry.js'))
  if (!drawing) return fault ? <Viewed {...props} /> : null
  return (
    <>
      <style>{drawing.style}</style>
      <Viewed {...props} scheduleOf={drawing.viewOf} />
    </>
  )
}

function Viewed(props: Props & { readonly scheduleOf?: (trace: Trace) => ScheduleView }) {
  const { protocol, trace, at, charted, warnings, subjects, scheduleOf } = props
  const root = useRef<HTMLElement>(null)
  const width = useWidth(root)
  const measure = useMeasure(root)
  const viewer = useViewer(protocol, trace, at, scheduleOf)
  const [other, setOther] = useState<Trace>()
  const [isStaged, setStaged] = useState(false)
  const title = traceTitle(trace)
  // Nothing is drawn until the width is known, because it would be drawn again at once.
  if (!width) return <section class="pn-trace" ref={root} aria-label={title} />
  const compared = other && pageTraces().find((each) => each.trace === other)
  return (
    <section class={`pn-trace pn-${trace.purpose}`} ref={root} aria-label={title}>
      {trace.cycle ? (
        <Cycle cycle={trace.cycle} />
      ) : (
        <p class="pn-reason">
          <Code text={reasonOf(trace)} link={errorLinkOf(trace)} />
        </p>
      )}
      {causeLines(trace).map((text) => (
        <p class="pn-aftermath">
          <Code text={text} />
        </p>
      ))}
      {isStaged && !compared && <Staged viewer={viewer} />}
      {compared ? (
        <Lazy
          load={() => import('./comparison/entry.js')}
          value={{
            reading: viewer.reading,
            compared: compared.trace,
            titles: [titleOf({ protocol, trace }), titleOf(compared)],
            width,
            measure,
          }}
        />
      ) : (
        <SingleTrace protocol={protocol} viewer={viewer} width={width} measure={measure} />
      )}
      {warnings}
      {viewer.keys && <KeyHelp />}
      <Details
        lead={<TraceButtons {...{ protocol, viewer, isStaged, setStaged }} />}
        subjects={{
          ...(!compared && stepSubjects(viewer, charted)),
          [l10n.t('Steps')]: <TraceTable trace={trace} />,
          [l10n.t('Options')]: <OptionsBar protocol={protocol} viewer={viewer} compared={other} onCompare={setOther} />,
          ...subjects,
        }}
      />
    </section>
  )
}

interface SingleTraceProps {
  readonly protocol: string
  readonly viewer: Viewer
  /** Available width, in CSS pixels. */
  readonly width: number
  readonly measure: Measure
}

/** One trace: its diagram, and the selected step. */
function SingleTrace({ protocol, viewer, width, measure }: SingleTraceProps) {
  const { reading, view, row, pinned, chain, emphasis, clocks, pickRow, toggleRow, onKeyDown } = viewer
  const clockNote = (at: number) => {
    const clock = reading.causality.clockOf(at)
    return clock ? clockText(clock, reading.trace.nodes) : ''
  }
  return (
    <Screen
      {...{ reading, view, width, measure, pinned, chain, emphasis, onKeyDown }}
      schedule={viewer.schedule}
      selected={row}
      note={clocks ? clockNote : undefined}
      onSelect={pickRow}
      onOpen={toggleRow}
    >
      <StepPanel viewer={viewer} protocol={protocol} />
    </Screen>
  )
}

const loadStage = () => import('../stage/entry.js')

/** The selected step on the stage. */
function Staged({ viewer: { reading, step, player } }: { viewer: Viewer }) {
  const { trace } = reading
  const caption = step > 0 ? `${stepOf(trace, step)}: ${happeningText(trace, trace.steps[step - 1])}` : startOf(trace)
  return <Lazy load={loadStage} value={{ reading, step, player, caption }} />
}

interface TraceButtonsProps {
  readonly protocol: string
  readonly viewer: Viewer
  readonly isStaged: boolean
  readonly setStaged: (isStaged: boolean) => void
}

/** Buttons that open a trace in another view. They are visible without expanding the details. */
function TraceButtons({ protocol, viewer: { reading, step, player }, isStaged, setStaged }: TraceButtonsProps) {
  const { openBeside, debugTrace } = useHost()
  const { trace } = reading
  const toggleStage = () => {
    if (player.playing === isStaged) player.toggle()
    setStaged(!isStaged)
  }
  return (
    <>
      {trace.purpose !== 'record' && (
        <button
          type="button"
          aria-pressed={isStaged}
          title={l10n.t('Watch the nodes and messages move')}
          onClick={toggleStage}
        >
          {l10n.t('Animate')}
        </button>
      )}
      {openBeside && (
        <button
          type="button"
          title={l10n.t('Open the trace next to the notebook, and follow its steps in the source')}
          onClick={() => openBeside(protocol, trace, step)}
        >
          {l10n.t('Open Beside')}
        </button>
      )}
      {isRepeatable(trace) && debugTrace && (
        <button
          type="button"
          title={l10n.t(
            'Open the trace in the debugger: step forward and back, set breakpoints, evaluate expressions, try other actions',
          )}
          onClick={() => debugTrace(protocol, trace)}
        >
          {l10n.t('Debug')}
        </button>
      )}
    </>
  )
}
