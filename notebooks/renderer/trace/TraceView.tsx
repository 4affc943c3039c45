/** Viewer for a trace, on one screen: the reason, the space-time diagram and the selected step. The rest is folded. */
import type { ComponentChildren } from 'preact'
import { useMemo, useRef, useState } from 'preact/hooks'
import { isRepeatable, type Trace } from '../../../server/common/report/trace/trace.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { causeLines } from '../../../server/common/wording/trace/deviations.js'
import { errorLinkOf, reasonOf } from '../../../server/common/wording/trace/reason.js'
import { hasSchedule } from '../../../server/common/wording/trace/schedule/hasSchedule.js'
import { traceTitle } from '../../../server/common/wording/trace/traceTexts.js'
import type { Charted } from '../chart/charted.js'
import { HostContext, useHost } from '../host.js'
import { Lazy } from '../Lazy.js'
import { Code } from '../report/Code.js'
import { Details } from '../report/frame/Details.js'
import type { Subjects } from '../report/frame/Tabs.js'
import type { Measure } from '../textWidth.js'
import { useLoaded } from '../useLoaded.js'
import { useMeasure, useWidth } from '../useSize.js'
import type { ScheduleView } from './diagram/scheduleView.js'
import { KeyHelp } from './navigation/KeyHelp.js'
import { pageTraces, titleOf } from './pageTraces.js'
import { Rules } from './Rules.js'
import { clockText } from './reading/causality.js'
import { Screen } from './Screen.js'
import { StepPanel } from './step/StepPanel.js'
import { stepSubjects } from './tables/stepSubjects.js'
import { type Showing, type ShownRun, useShownRun } from './useShownRun.js'
import { useViewer, type Viewer } from './useViewer.js'

export interface TraceContext {
  /** Warnings of the report, which appear below the diagram. */
  readonly warnings?: ComponentChildren
  /** Details of the report, which follow those of the trace. */
  readonly subjects?: Subjects
  /** Applies the `fix` of the rule that the trace names. */
  readonly applyFix?: ((code: string) => void) | undefined
  /** Goes above the run. */
  readonly headingOf?: (run: ShownRun) => ComponentChildren
  /** Puts the trace on the stage at once. `beside`: it follows edits. `broken`: the checker goes on from its end. */
  readonly staged?: 'beside' | 'broken'
}

interface Props extends TraceContext {
  readonly protocol: string
  readonly trace: Trace
  /** Step that the host wants to show. Each new object selects the step again. Default: the last step. */
  readonly at: { readonly step: number } | undefined
  /** Machines of the nodes, for the statechart. */
  readonly charted?: Charted
}

export function TraceView(props: Props) {
  const showing = useShownRun(props.protocol, props.trace, props.at)
  const View = hasSchedule(props.trace) ? Scheduled : Viewed
  return (
    <HostContext.Provider value={showing.host}>
      {props.headingOf?.(showing.run)}
      <View {...props} showing={showing} />
    </HostContext.Provider>
  )
}

type ViewedProps = Props & { readonly showing: Showing }

/** From this width on, an editor of its own has the stage and the diagram side by side. */
const sideBySide = { widthPx: 1000, gapPx: 20 }

const loadOptions = () => import('./options/entry.js')
const loadSteps = () => import('./steps/entry.js')
const loadConditions = () => import('./conditions/entry.js')
const loadCycle = () => import('./cycle/entry.js')
const loadStage = () => import('../stage/entry.js')

/** If the code for schedules cannot be loaded, the trace is drawn like any other. */
function Scheduled(props: ViewedProps) {
  const { drawing, fault } = useLoaded(() => import('./schedule/entry.js'))
  if (!drawing) return fault ? <Viewed {...props} /> : null
  return (
    <>
      <style>{drawing.style}</style>
      <Viewed {...props} scheduleOf={drawing.viewOf} />
    </>
  )
}

function Viewed(props: ViewedProps & { readonly scheduleOf?: (trace: Trace) => ScheduleView }) {
  const { protocol, charted, warnings, subjects, staged, scheduleOf } = props
  const { run, at, show } = props.showing
  const { trace } = run
  const root = useRef<HTMLElement>(null)
  const width = useWidth(root)
  const measure = useMeasure(root)
  const viewer = useViewer(protocol, trace, at, scheduleOf)
  const [other, setOther] = useState<Trace>()
  const [isStaged, setStaged] = useState(staged !== undefined && trace.purpose !== 'record')
  const followedToEnd = useRef<Trace>(undefined)
  const title = traceTitle(trace)
  // Nothing is drawn until the width is known, because it would be drawn again at once.
  if (!width) return <section class="pn-trace" ref={root} aria-label={title} />
  const compared = other && pageTraces().find((each) => each.trace === other)
  const isWide = staged === 'beside' && isStaged && !compared && width >= sideBySide.widthPx
  const { reading, step, player } = viewer
  const stage = { protocol, trace: props.trace, run, show, reading, step, player }
  const place = { isBeside: staged === 'beside', breaks: staged === 'broken' }
  // A hint is about the next step, so the end of its run is shown only when the reader gets there.
  const isAhead = run.isSteered && step < trace.steps.length
  if (trace.purpose === 'violation' && !isAhead) followedToEnd.current = trace
  // The diagram and the details would give away the solution of a challenge.
  const isRevealed = staged !== 'broken' || followedToEnd.current === trace
  const toggleStage = () => {
    if (isStaged && run.trace !== props.trace) show({ trace: props.trace }, props.trace.steps.length)
    setStaged(!isStaged)
  }
  return (
    <section class={`pn-trace pn-${trace.purpose}`} ref={root} aria-label={title}>
      {trace.cycle ? (
        <Lazy load={loadCycle} value={trace.cycle} />
      ) : (
        (trace === props.trace || trace.purpose === 'violation') &&
        !isAhead && (
          <p class="pn-reason">
            <Code text={reasonOf(trace)} link={errorLinkOf(trace)} />
          </p>
        )
      )}
      {(isAhead ? [] : causeLines(trace)).map((text) => (
        <p class="pn-aftermath">
          <Code text={text} />
        </p>
      ))}
      {!isAhead && <Rules protocol={protocol} trace={trace} applyFix={props.applyFix} />}
      <div class={isWide ? 'pn-sidebyside' : undefined} style={{ gap: `${sideBySide.gapPx}px` }}>
        {isStaged && <Lazy load={loadStage} value={{ ...stage, ...place }} />}
        {compared ? (
          <Lazy
            load={() => import('./comparison/entry.js')}
            value={{
              reading,
              compared: compared.trace,
              titles: [titleOf({ protocol, trace }), titleOf(compared)],
              width,
              measure,
            }}
          />
        ) : (
          isRevealed && (
            <SingleTrace
              {...{ protocol, viewer, measure }}
              width={isWide ? Math.floor((width - sideBySide.gapPx) / 2) : width}
              parting={run.changed?.step}
              lanesLike={isStaged ? props.trace : undefined}
            />
          )
        )}
      </div>
      {trace.conditions && !isAhead && (
        <Lazy load={loadConditions} value={{ protocol, trace, select: viewer.select }} />
      )}
      {warnings}
      {viewer.keys && <KeyHelp />}
      {isRevealed && (
        <Details
          lead={<TraceButtons {...{ protocol, viewer, isStaged }} toggleStage={staged ? undefined : toggleStage} />}
          subjects={{
            ...(!compared && stepSubjects(viewer, charted)),
            [l10n.t('Steps')]: <Lazy load={loadSteps} value={trace} />,
            [l10n.t('Options')]: (
              <Lazy load={loadOptions} value={{ protocol, viewer, compared: other, onCompare: setOther }} />
            ),
            ...subjects,
          }}
        />
      )}
    </section>
  )
}

interface SingleTraceProps {
  readonly protocol: string
  readonly viewer: Viewer
  /** Available width, in CSS pixels. */
  readonly width: number
  readonly measure: Measure
  /** The first step that an edit has changed. */
  readonly parting: number | undefined
  /** See `View`. */
  readonly lanesLike: Trace | undefined
}

/** One trace: its diagram, and the selected step. */
function SingleTrace({ protocol, viewer, width, measure, parting, lanesLike }: SingleTraceProps) {
  const view = useMemo(() => ({ ...viewer.view, lanesLike }), [viewer.view, lanesLike])
  const { reading, row, pinned, chain, emphasis, clocks, pickRow, toggleRow, onKeyDown } = viewer
  const clockNote = (at: number) => {
    const clock = reading.causality.clockOf(at)
    return clock ? clockText(clock, reading.trace.nodes) : ''
  }
  const partingNote = (at: number) => (at === parting ? '✎' : '')
  return (
    <Screen
      {...{ reading, view, width, measure, pinned, chain, emphasis, onKeyDown }}
      schedule={viewer.schedule}
      selected={row}
      note={clocks ? clockNote : parting === undefined ? undefined : partingNote}
      onSelect={pickRow}
      onOpen={toggleRow}
    >
      <StepPanel viewer={viewer} protocol={protocol} />
    </Screen>
  )
}

interface TraceButtonsProps {
  readonly protocol: string
  readonly viewer: Viewer
  readonly isStaged: boolean
  /** `undefined` if the trace is always on the stage. */
  readonly toggleStage: (() => void) | undefined
}

/** Buttons that open a trace in another view. They are visible without expanding the details. */
function TraceButtons({ protocol, viewer: { reading, step }, isStaged, toggleStage }: TraceButtonsProps) {
  const { openBeside, debugTrace } = useHost()
  const { trace } = reading
  return (
    <>
      {toggleStage && trace.purpose !== 'record' && (
        <button
          type="button"
          aria-pressed={isStaged}
          title={l10n.t('Put this run on the stage: play it, or go another way')}
          onClick={toggleStage}
        >
          {l10n.t('Take Over')}
        </button>
      )}
      {openBeside && (
        <button
          type="button"
          title={l10n.t('Hold this run beside the code, where it follows your edits')}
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
