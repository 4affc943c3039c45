/** Button that opens and closes a trace below a table. */
import { l10n } from '../../../server/common/util/l10n.js'
export interface Shown {
  /** Key of the open trace; `undefined` if none is open. */
  readonly open: string | undefined
  readonly onOpen: (key: string | undefined) => void
  /** Id of the element that shows the trace. */
  readonly traceId: string
}

interface Props extends Shown {
  /** Key of the button's trace. */
  readonly of: string
  /** Name of the trace: "the run" or "counterexample". */
  readonly what: string
}

export function TraceButton({ of, what, open, onOpen, traceId }: Props) {
  const isOpen = open === of
  return (
    <button
      type="button"
      aria-expanded={isOpen}
      aria-controls={traceId}
      onClick={() => onOpen(isOpen ? undefined : of)}
    >
      {l10n.t(isOpen ? 'Hide {0}' : 'Show {0}', what)}
    </button>
  )
}
