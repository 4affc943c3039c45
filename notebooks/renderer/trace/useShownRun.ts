/** The run that a viewer shows: its trace, or what the stage has made of it. */
import { useEffect, useMemo, useState } from 'preact/hooks'
import { momentOf } from '../../../server/common/editor/viewer.js'
import type { Parting } from '../../../server/common/report/exploring/exploring.js'
import type { Trace } from '../../../server/common/report/trace/trace.js'
import { type Host, useHost } from '../host.js'

export interface ShownRun {
  readonly trace: Trace
  /** Has the reader or the checker diverged from the trace? */
  readonly isSteered?: boolean
  /** Set if an edit of the code has changed the run. */
  readonly changed?: Partial<Parting> | undefined
}

type Selected = { readonly step: number } | undefined

export interface Showing {
  readonly run: ShownRun
  /** See `useSelection`. */
  readonly at: Selected
  /** For the views of the run. */
  readonly host: Host
  show(run: ShownRun, step: number): void
}

export function useShownRun(protocol: string, trace: Trace, asked: Selected): Showing {
  const outer = useHost()
  const own = useMemo((): ShownRun => ({ trace }), [trace])
  const [other, setOther] = useState<{ readonly of: Trace; readonly run: ShownRun }>()
  const [at, setAt] = useState(asked)
  useEffect(() => setAt(asked), [asked])
  const run = other?.of === trace ? other.run : own
  const host = useMemo((): Host => {
    if (run.trace === trace) return outer
    const stepSelected: Host['stepSelected'] = ({ step }) =>
      outer.runShown?.(momentOf(protocol, trace, step), run.trace, true)
    // No output has this run, so the editor could not find it for these buttons.
    return { ...outer, stepSelected, openBeside: undefined, exportTrace: undefined, debugTrace: undefined }
  }, [outer, run])
  const show = (run: ShownRun, step: number) => {
    setOther({ of: trace, run })
    setAt({ step })
    outer.runShown?.(momentOf(protocol, trace, step), run.trace, false)
  }
  return { run, at, host, show }
}
