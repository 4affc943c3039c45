/** A trace that the reader has taken over. A walk in a kernel goes along it, so that each step can be steered. */
import type { ComponentChildren } from 'preact'
import { useEffect, useMemo, useRef } from 'preact/hooks'
import { l10n } from '../../../server/common/util/l10n.js'
import { scrollNotebookTo } from '../beside/scrollTo.js'
import { useWalk, type Walked } from '../explore/useWalk.js'
import { useHost } from '../host.js'
import { Code } from '../report/Code.js'
import { RunStage, type RunStageProps } from './RunStage.js'
import { type HeldTrace, type HeldWalk, type OpenedWalk, useHeldWalk } from './useHeldWalk.js'

export interface HeldRunProps extends HeldTrace, Pick<RunStageProps, 'reading' | 'player'> {
  /** Should the checker search at once? */
  readonly breaks: boolean
}

export function HeldRun(props: HeldRunProps) {
  const { trace, run, isBeside } = props
  const { fillWindow } = useHost()
  const { opened, trouble, hold, reopen } = useHeldWalk(props)
  const top = useRef<HTMLDivElement>(null)
  // *Take Over* opens the stage above the diagram, whose button may be a screen further down.
  useEffect(() => void (isBeside || props.breaks || scrollNotebookTo(top.current!.closest('section')!)), [])
  const buttons = (
    <>
      {run.isSteered && !props.breaks && (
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
      <div role="status" ref={top} class={isBeside && opened?.isCurrent ? 'pn-follows' : undefined}>
        <Parting {...props} />
      </div>
      {opened ? (
        <Steered key={opened.exploration.walk} {...props} {...{ opened, hold, reopen }}>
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

/** Says where an edit has changed the run. */
function Parting({ run, step: selected, show }: HeldTrace) {
  const { text, step = 0 } = run.changed ?? {}
  if (!text) return null
  return (
    <p class="pn-parting">
      <Code text={l10n.t('After your edit, {0}', text)} />{' '}
      {step !== selected && step <= run.trace.steps.length && (
        <button type="button" class="pn-link" onClick={() => show(run, step)}>
          {l10n.t('Go to step {0}', step)}
        </button>
      )}
    </p>
  )
}

interface SteeredProps extends HeldRunProps, Pick<HeldWalk, 'hold' | 'reopen'> {
  readonly opened: OpenedWalk
  readonly children: ComponentChildren
}

/** Keeps the walk at the selected step, and shows the runs that the reader or the checker makes with it. */
function Steered({ opened, hold, reopen, breaks, ...props }: SteeredProps) {
  const { trace: original, reading, step, show } = props
  /** By their last moments. */
  const runs = useMemo(
    () => new Map<number, Pick<OpenedWalk, 'run' | 'held'>>([[opened.exploration.path.at(-1)!, opened]]),
    [],
  )
  const follow = ({ exploration: { trace, path, at }, found }: Walked) => {
    const end = path.at(-1)!
    if (found || !runs.has(end)) {
      const held = found ?? { matters: original.matters, ...trace }
      runs.set(end, { held, run: { trace: held, isSteered: true } })
    }
    const { held, run } = runs.get(end)!
    hold(held)
    show(run, path.indexOf(at))
  }
  const walk = useWalk(opened.exploration, (answer, asked) => {
    if (asked.do === 'choose' || asked.do === 'redo' || answer.found) follow(answer)
  })
  const { exploration, message, busy, idle, endReason, ask, go } = walk
  // The walk follows each selection only once, because after a choice it is ahead of the selection for a moment.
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
