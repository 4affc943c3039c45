/** Hides nodes and types of messages. */
import { l10n } from '../../../../server/common/util/l10n.js'
import { toggled } from '../../toggled.js'
import { messageTypesOf } from '../reading/options.js'
import type { Viewer } from '../useViewer.js'

export function Filter({ viewer: { reading, options, setOptions } }: { viewer: Viewer }) {
  const { trace } = reading
  const { hiddenNodes, hiddenTypes } = options
  const hidden = hiddenNodes.size + hiddenTypes.size
  return (
    <details class="pn-filter">
      <summary>{l10n.t(hidden ? 'Filter ({0} hidden)' : 'Filter', hidden)}</summary>
      <div class="pn-choices">
        <Choices
          title={l10n.t('Nodes')}
          keepsOne
          all={trace.nodes.map(({ id }) => id)}
          hidden={hiddenNodes}
          onToggle={(node) => setOptions({ ...options, hiddenNodes: toggled(hiddenNodes, node) })}
        />
        <Choices
          title={l10n.t('Messages')}
          all={messageTypesOf(trace)}
          hidden={hiddenTypes}
          onToggle={(type) => setOptions({ ...options, hiddenTypes: toggled(hiddenTypes, type) })}
        />
        {hidden > 0 && (
          <button
            type="button"
            onClick={() => setOptions({ ...options, hiddenNodes: new Set(), hiddenTypes: new Set() })}
          >
            {l10n.t('Show all')}
          </button>
        )}
      </div>
    </details>
  )
}

interface ChoicesProps {
  readonly title: string
  /** True if the last visible item cannot be hidden. */
  readonly keepsOne?: boolean
  readonly all: readonly string[]
  readonly hidden: ReadonlySet<string>
  readonly onToggle: (one: string) => void
}

function Choices({ title, keepsOne = false, all, hidden, onToggle }: ChoicesProps) {
  if (!all.length) return null
  const shown = all.length - all.filter((one) => hidden.has(one)).length
  return (
    <fieldset>
      <legend>{title}</legend>
      {all.map((one) => (
        <label>
          <input
            type="checkbox"
            checked={!hidden.has(one)}
            disabled={keepsOne && shown === 1 && !hidden.has(one)}
            onChange={() => onToggle(one)}
          />
          {one}
        </label>
      ))}
    </fieldset>
  )
}
