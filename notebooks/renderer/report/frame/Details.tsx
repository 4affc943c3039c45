/** Footer of an output, with the button that expands its details. */
import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { l10n } from '../../../../server/common/util/l10n.js'
import { useOwnId } from '../../useOwnId.js'
import { Disclosure } from './Disclosure.js'
import { type Subjects, Tabs } from './Tabs.js'

interface Props {
  /** Content of the footer, before the button. */
  readonly lead?: ComponentChildren
  /** Content between the footer and the expanded details. */
  readonly below?: ComponentChildren
  /** Only the chosen subject is drawn. Without subjects there is no button. */
  readonly subjects: Subjects | undefined
}

export function Details({ lead, below, subjects }: Props) {
  const [open, setOpen] = useState(false)
  const id = useOwnId('details')
  return (
    <>
      <div class="pn-foot">
        {lead}
        {subjects && (
          <Disclosure open={open} onToggle={setOpen} controls={id}>
            {l10n.t('Details')}
          </Disclosure>
        )}
      </div>
      {below}
      <div id={id}>{open && subjects && <Tabs label={l10n.t('Details')} subjects={subjects} />}</div>
    </>
  )
}
