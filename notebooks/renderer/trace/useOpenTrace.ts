/**
 * State of a report's open trace, which the user or the host chooses. Adds all traces of the report
 * to those of the page, for comparisons.
 */
import { useEffect, useState } from 'preact/hooks'
import { momentOf, type TraceBranch } from '../../../server/common/editor/viewer.js'
import type { Trace } from '../../../server/common/report/trace/trace.js'
import { identityOf } from '../../../server/common/report/trace/traceIdentity.js'
import { useHost } from '../host.js'
import { addPageTraces } from './pageTraces.js'

/** Traces of a report, by keys that the report chooses. */
export type Traces = { readonly [key: string]: Trace }

export interface OpenTrace {
  readonly open: string | undefined
  /** The drawn trace: the open one, or a branch of it. */
  readonly trace: Trace | undefined
  /** Title of the branch that is drawn in place of the trace; `undefined` if there is none. */
  readonly branch: string | undefined
  /** Step that the host has requested last. */
  readonly at: { readonly step: number } | undefined
  readonly setOpen: (key: string | undefined) => void
  /** Shows the trace again in place of the branch. */
  readonly leaveBranch: () => void
}

type Shown = Pick<OpenTrace, 'open' | 'at'> & { readonly branch?: TraceBranch }

/**
 * @param traces must be the same object as long as the report is the same
 * @param first key of the trace that is open at first
 */
export function useOpenTrace(protocol: string, traces: Traces, first: string | undefined): OpenTrace {
  const host = useHost()
  const [{ open, at, branch }, show] = useState<Shown>({ open: first, at: undefined })
  const trace = open === undefined ? undefined : traces[open]
  useEffect(() => addPageTraces(protocol, Object.values(traces)), [protocol, traces])
  useEffect(
    () =>
      host.onShowStep?.(({ protocol: wanted, property, trace: which, step, branch }) => {
        if (wanted !== protocol) return
        const isRequested = (trace: Trace | undefined) =>
          trace?.property === property && (which === undefined || identityOf(trace) === which)
        const key = Object.keys(traces).find((one) => isRequested(traces[one]))
        if (key !== undefined)
          show((now) => ({
            open: now.open && isRequested(traces[now.open]) ? now.open : key,
            at: { step: branch?.step ?? step },
            ...(branch && { branch: sameBranch(now.branch, branch) }),
          }))
      }),
    [host, protocol, traces],
  )
  return {
    open,
    trace: branch?.trace ?? trace,
    branch: branch?.title,
    at,
    leaveBranch() {
      if (trace) host.stepSelected?.(momentOf(protocol, trace, trace.steps.length))
      show({ open, at: undefined })
    },
    setOpen(key) {
      const next = key === undefined ? undefined : traces[key]
      if (trace) host.traceClosed?.({ protocol, property: trace.property })
      if (next) host.stepSelected?.(momentOf(protocol, next, next.steps.length))
      show({ open: key, at: undefined })
    },
  }
}

/** Reuses the known trace object if the new one is equal, so that the diagram is not redrawn on every step. */
const sameBranch = (known: TraceBranch | undefined, next: TraceBranch): TraceBranch =>
  known && identityOf(known.trace) === identityOf(next.trace) ? { ...next, trace: known.trace } : next
