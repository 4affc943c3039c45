/** What an edit has changed about the last counterexample: one line, which opens the two runs side by side. */
import { useMemo, useRef, useState } from 'preact/hooks'
import type { Fix } from '../../../../server/common/report/report.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import { Code } from '../../report/Code.js'
import { useMeasure, useWidth } from '../../useSize.js'
import { readingOf } from '../reading/reading.js'
import { Comparison } from './Comparison.js'

export interface ShownFix extends Fix {
  /** The words before its text. */
  readonly lead: string
}

export function FixView({ fix: { lead, of, text, step, before, after } }: { fix: ShownFix }) {
  const root = useRef<HTMLElement>(null)
  const [width, measure] = [useWidth(root), useMeasure(root)]
  const [isOpen, setOpen] = useState(false)
  const reading = useMemo(() => readingOf(before), [before])
  return (
    <section class="pn-trace" ref={root}>
      <p class="pn-aftermath">
        {lead} <Code text={text} />{' '}
        <button type="button" class="pn-link" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {l10n.t('Compare the runs')}
        </button>
      </p>
      {isOpen && width && (
        <Comparison
          titles={[of ?? l10n.t('Before the edit'), l10n.t('Now')]}
          compared={after}
          {...{ reading, step, width, measure }}
        />
      )}
    </section>
  )
}
