/** Opens a walk along the run that the stage holds, and opens it anew after an edit of the code. */
import { useEffect, useRef, useState } from 'preact/hooks'
import type { Exploration, WalkAnswer } from '../../../server/common/report/exploring/exploring.js'
import { isRepeatable, type Trace } from '../../../server/common/report/trace/trace.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { useHost } from '../host.js'
import type { ShownRun } from '../trace/useShownRun.js'

export interface HeldTrace {
  readonly protocol: string
  /** The trace of the report. */
  readonly trace: Trace
  /** What the stage shows. */
  readonly run: ShownRun
  readonly step: number
  /** Is it beside its code, which the author may edit? */
  readonly isBeside: boolean
  show(run: ShownRun, step: number): void
}

export interface OpenedWalk {
  readonly exploration: Exploration
  /** The run that was held, and what the code has made of it. */
  readonly held: Trace
  readonly run: ShownRun
  /** Has it been replayed on the code in the editor? Then it is not stale, even if its cell is. */
  readonly isCurrent: boolean
}

export interface HeldWalk {
  /** `undefined` while no kernel has had the run. */
  readonly opened: OpenedWalk | undefined
  /** Why the run cannot be steered, or has not followed the latest edit. */
  readonly trouble: string | undefined
  /** Notes the run that edits are to be tried on. */
  hold(trace: Trace): void
  /** Opens a new walk along a run. Default: the one that is held. */
  reopen(trace?: Trace): void
}

export function useHeldWalk(holding: HeldTrace): HeldWalk {
  const { walk, onEdit } = useHost()
  const [opened, setOpened] = useState<OpenedWalk>()
  const [trouble, setTrouble] = useState<string>()
  // An answer comes after later drawings.
  const now = useRef({ holding, held: holding.trace, requests: 0 }).current
  now.holding = holding

  /** The kernel of the cells answers `open` at once, but has the code that they were run with. */
  async function ask(trace: Trace, isEdit: boolean): Promise<{ answer: WalkAnswer; isAdapted: boolean }> {
    const { protocol, isBeside } = now.holding
    const answer = await walk!({ do: isBeside ? 'adapt' : 'open', protocol, trace })
    const other = 'gone' in answer && !isEdit && (await walk!({ do: isBeside ? 'open' : 'adapt', protocol, trace }))
    return other && !('gone' in other) ? { answer: other, isAdapted: !isBeside } : { answer, isAdapted: isBeside }
  }

  async function open(held: Trace, isEdit: boolean): Promise<void> {
    const request = ++now.requests
    const { answer, isAdapted } = await ask(held, isEdit)
    if (request !== now.requests) return
    if (!('exploration' in answer)) {
      const reason = 'gone' in answer ? answer.gone : answer.fault
      return setTrouble(isEdit ? l10n.t('This run has not followed your edit. {0}', reason) : reason)
    }
    const { trace: original, run: before, step, show } = now.holding
    const { exploration, changed, said } = answer
    const trace = changed ? { matters: original.matters, ...exploration.trace } : held
    const run = { trace, changed, isSteered: held !== original }
    const isNews = changed?.step !== undefined && changed.text !== before.changed?.text
    const isAtEnd = held !== now.held || step === before.trace.steps.length
    now.held = held
    setOpened({ exploration, held, run, isCurrent: isAdapted && !held.simulated })
    setTrouble(said)
    const { length } = trace.steps
    if (trace !== before.trace) show(run, Math.min(length, isNews ? changed.step! : isAtEnd ? length : step))
  }

  useEffect(() => {
    if (!walk || !isRepeatable(holding.trace) || holding.trace.part) return
    void open(now.held, false)
    const stop = holding.isBeside ? onEdit?.(() => void open(now.held, true)) : undefined
    return () => {
      now.requests++
      stop?.()
    }
  }, [])
  return { opened, trouble, hold: (trace) => (now.held = trace), reopen: (trace = now.held) => void open(trace, false) }
}
