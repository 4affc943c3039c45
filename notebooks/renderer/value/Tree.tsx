/** Nested data. A part that does not fit into a line is folded, and drawn when it is opened. */
import { useState } from 'preact/hooks'
import { type Compound, type Datum, isCompound } from '../../../server/common/report/display.js'
import { number, shortened } from '../../../server/common/util/amounts.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { keyText, lineOf } from '../../../server/common/wording/notation.js'

/** Data that is no longer than this is not worth folding. */
const maxFlatLength = 60
const maxPreviewLength = 100

interface Props {
  readonly datum: Datum
  /** The key of the data in its parent. */
  readonly name?: string
  readonly isOpen?: boolean
}

export function Tree({ datum, name, isOpen: beginsOpen = false }: Props) {
  const [isOpen, setOpen] = useState(beginsOpen)
  const key = name && <span class="pn-datakey">{name}</span>
  if (!isCompound(datum) || datum.entries.length === 0 || lineOf(datum).length <= maxFlatLength) {
    return (
      <div class="pn-datum">
        {key}
        <span class={`pn-data-${datum.kind}`}>{lineOf(datum)}</span>
      </div>
    )
  }
  return (
    <details class="pn-datum" open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        {key}
        <span class="pn-muted">{isOpen ? titleOf(datum) : previewOf(datum)}</span>
      </summary>
      {isOpen && <Entries compound={datum} />}
    </details>
  )
}

const titleOf = ({ kind, label, entries, omitted }: Compound): string =>
  kind === 'array' ? `${label ?? 'Array'}(${entries.length + omitted})` : (label ?? 'Object')

const previewOf = (compound: Compound): string =>
  (compound.kind === 'array' ? `${titleOf(compound)} ` : '') + shortened(lineOf(compound, 2), maxPreviewLength)

function Entries({ compound }: { compound: Compound }) {
  return (
    <ul>
      {compound.entries.map((entry, index) => (
        <li>
          <Tree datum={entry.value} name={compound.kind === 'array' ? `${index}: ` : keyText(compound, entry)} />
        </li>
      ))}
      {compound.omitted > 0 && <li class="pn-datum pn-muted">{l10n.t('… {0} more', number(compound.omitted))}</li>}
    </ul>
  )
}
