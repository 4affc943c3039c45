/**
 * A trace that the reader has taken over. A walk in a kernel goes along it, so that each step can be steered. When the
 * code is edited, the run that the reader has chosen last is replayed on it.
 */
import type { ComponentChildren } from 'preact'
import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import type { Exploration, WalkAnswer } from '../../../server/common/wire/exploring/exploring.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { isRepeatable, type Trace } from '../../../server/common/wire/trace/trace.js'
import { useWalk, type Walked } from '../explore/useWalk.js'
import { useHost } from '../host.js'
import { Code } from '../report/Code.js'
import type { ShownRun } from '../trace/useShownRun.js'
import { RunStage, type RunStageProps } from './RunStage.js'

export interface HeldRunProps extends Omit<RunStageProps, 'walk' | 'children'> {
  readonly protocol: string
  /** The trace of the report. */
  readonly trace: Trace
  /** What `reading` is about. */
  readonly run: ShownRun
  /** Is it beside its code, which the author may edit? */
  readonly isBeside: boolean
  /** Should the checker search at once? */
  readonly breaks: boolean
  show(run: ShownRun, step: number): void
}

export function HeldRun(props: HeldRunProps) {
  const { trace, run, isBeside, show } = props
  const { fillWindow } = useHost()
  const { opened, isCurrent, trouble, hold, reopen } = useOpenedWalk(props)
  const { changed } = run
  const buttons = (
    <>
      {run.isSteered && (
        <button type="button" onClick={() => reopen(trace)}>
          {l10n.t('Back to the trace')}
        </button>
      )}
      {isBeside && fillWindow && (
        <button type="button" class="pn-atend" onClick={fillWindow}>
          {l10n.t('Fill the window')}
        </button>
      )}
    </>
  )
  return (
    <>
      <div role="status" class={isBeside && isCurrent ? 'pn-follows' : undefined}>
        {changed?.text && (
          <p class="pn-parting">
            <Code text={l10n.t('After your edit, {0}', changed.text)} />{' '}
            {props.step !== changed.step && changed.step! <= run.trace.steps.length && (
              <button type="button" class="pn-link" onClick={() => show(run, changed.step!)}>
                {l10n.t('Go to step {0}', changed.step!)}
              </button>
            )}
          </p>
        )}
      </div>
      {opened ? (
        <Steered key={opened.walk} {...props} {...{ opened, hold, reopen }}>
          {buttons}
        </Steered>
      ) : (
        <RunStage {...props}>{buttons}</RunStage>
      )}
      <p class={`pn-said ${trouble ? 'pn-open' : ''}`} role="status">
        {trouble}
      </p>
    </>
  )
}

interface OpenedWalk {
  /** `undefined` while no kernel has the run. */
  readonly opened: Exploration | undefined
  /** Has it been replayed on the code in the editor? Then it is not stale, even if its cell is. */
  readonly isCurrent: boolean
  /** Why the run cannot be steered, or does not follow the latest edit. */
  readonly trouble: string | undefined
  /** Notes the run that edits are to be tried on. */
  hold(trace: Trace): void
  /** Opens a new walk along a run. Default: the one that is held. */
  reopen(trace?: Trace): void
}

function useOpenedWalk(props: HeldRunProps): OpenedWalk {
  const { walk, onEdit } = useHost()
  const [opened, setOpened] = useState<Exploration>()
  const [trouble, setTrouble] = useState<string>()
  // An answer comes after later drawings.
  const now = useRef({ props, held: props.trace, asked: 0, hasOpened: false, isCurrent: false }).current
  now.props = props

  /** The kernel of the cells answers at once, but has the code that they were run with. */
  async function ask(trace: Trace): Promise<WalkAnswer> {
    const { protocol, isBeside } = now.props
    const [first, second] = isBeside ? (['adapt', 'open'] as const) : (['open', 'adapt'] as const)
    const answer = await walk!({ do: first, protocol, trace })
    now.isCurrent ||= first === 'adapt' && 'exploration' in answer && !trace.simulated
    if (!('gone' in answer) || (isBeside && now.hasOpened)) return answer
    const other = await walk!({ do: second, protocol, trace })
    return 'gone' in other ? answer : other
  }

  async function reopen(held = now.held): Promise<void> {
    const count = ++now.asked
    const isOther = held !== now.held
    now.held = held
    const answer = await ask(held)
    if (count !== now.asked) return
    const { trace: original, run, step, show } = now.props
    if (!('exploration' in answer)) {
      const reason = 'gone' in answer ? answer.gone : answer.fault
      return setTrouble(now.hasOpened ? l10n.t('This run has not followed your edit. {0}', reason) : reason)
    }
    const { exploration, changed, said } = answer
    const trace = changed ? { matters: original.matters, ...exploration.trace } : held
    const isNews = changed?.step !== undefined && changed.text !== run.changed?.text
    const wanted = isNews ? changed.step! : isOther || step === run.trace.steps.length ? trace.steps.length : step
    now.hasOpened = true
    setOpened(exploration)
    setTrouble(said)
    if (trace !== run.trace)
      show({ trace, changed, isSteered: held !== original }, Math.min(wanted, trace.steps.length))
  }

  useEffect(() => {
    if (!walk || !isRepeatable(props.trace) || props.trace.part) return
    void reopen()
    const stop = props.isBeside ? onEdit?.(() => void reopen()) : undefined
    return () => {
      now.asked++
      stop?.()
    }
  }, [])
  return {
    opened,
    trouble,
    isCurrent: now.isCurrent,
    hold: (trace) => (now.held = trace),
    reopen: (trace) => void reopen(trace),
  }
}

interface SteeredProps extends HeldRunProps, Pick<OpenedWalk, 'hold' | 'reopen'> {
  readonly opened: Exploration
  readonly children: ComponentChildren
}

/** Keeps the walk at the selected step, and shows the runs that the reader or the checker makes with it. */
function Steered({ opened, hold, reopen, breaks, ...props }: SteeredProps) {
  const { trace: original, run, reading, step, show } = props
  /** By their last moments. */
  const runs = useRef(new Map<number, ShownRun>()).current
  const follow = ({ exploration: { trace, path, at }, found }: Walked) => {
    const end = path.at(-1)!
    const isKnown = !found && (end === opened.path.at(-1) || runs.has(end))
    if (!isKnown) runs.set(end, { trace: found ?? { matters: original.matters, ...trace }, isSteered: true })
    const next = runs.get(end) ?? run
    if (next !== run && !next.changed) hold(next.trace)
    show(next, path.indexOf(at))
  }
  const walk = useWalk(opened, (answer, { do: what }) => {
    if (what === 'choose' || what === 'redo' || answer.found) follow(answer)
  })
  const { exploration, message, busy, idle, endReason, ask, go } = walk
  if (exploration.path.at(-1) === opened.path.at(-1) && !runs.get(opened.path.at(-1)!)?.isSteered)
    runs.set(opened.path.at(-1)!, run)
  // The walk follows a selection once. After a choice, it is ahead of the selection for a moment.
  const selection = useMemo(() => ({ isFollowed: false }), [reading, step])
  const isToBreak = useRef(breaks)
  useEffect(() => {
    if (!idle) return
    const moment = exploration.path[step] ?? exploration.at
    if (!selection.isFollowed && moment !== exploration.at) go(moment)
    else if (isToBreak.current) {
      isToBreak.current = false
      void ask({ do: 'break' })
    }
    selection.isFollowed = true
  }, [idle, selection])
  useEffect(() => void (endReason !== undefined && reopen()), [endReason])
  return (
    <>
      <RunStage {...props} walk={walk} />
      <p class={`pn-said ${message?.failed ? 'pn-open' : 'pn-muted'}`} aria-live="polite">
        {busy === 'break' ? l10n.t('Searching…') : message?.text}
      </p>
    </>
  )
}
