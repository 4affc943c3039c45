/** One section of a doubt: its first entries, each with a link to its line or a button for its trace. */
import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { l10n } from '../../../server/common/util/l10n.js'
import type { DoubtEntry } from '../../../server/common/wording/doubt.js'
import type { Tone } from '../../../server/common/wording/headline.js'
import { Code } from '../report/Code.js'
import { Disclosure } from '../report/frame/Disclosure.js'
import { ToneIcon } from '../report/ToneIcon.js'
import { type Shown, TraceButton } from '../report/TraceButton.js'
import { useOwnId } from '../useOwnId.js'

interface Props extends Shown {
  readonly title: string
  readonly tone?: Tone
  readonly entries: readonly DoubtEntry[]
  /** Number of entries that are listed while the section is folded. */
  readonly max: number
  /** The open trace. It is drawn below its entry. */
  readonly children?: ComponentChildren
}

export function Findings({ title, tone, entries, max, children, ...shown }: Props) {
  const [showsAll, showAll] = useState(false)
  const id = useOwnId('findings')
  const listed = entries.filter(({ name }, index) => showsAll || index < max || name === shown.open)
  return (
    <section class="pn-findings">
      <header class={tone && `pn-${tone}`}>
        {tone && <ToneIcon tone={tone} size={14} />}
        <h4>{title}</h4>
        {entries.length > max && (
          <Disclosure open={showsAll} onToggle={showAll} controls={id}>
            {l10n.t('All {0}', entries.length)}
          </Disclosure>
        )}
      </header>
      <ul id={id}>
        {listed.map((entry) => (
          <li key={entry.name}>
            <Entry entry={entry} {...shown} />
            {entry.name === shown.open && <div id={shown.traceId}>{children}</div>}
          </li>
        ))}
      </ul>
    </section>
  )
}

function Entry({ entry: { name, text, code, place: path, at, trace }, ...shown }: Shown & { entry: DoubtEntry }) {
  const place = path?.replace(/^.*[/\\]/, '')
  return (
    <div class="pn-finding">
      <p>
        <span>
          <Code text={name} />
        </span>{' '}
        <span class="pn-muted">
          <Code text={text} />
        </span>
        {code && <del class="pn-code">{code}</del>}
      </p>
      {place && <Code text={place} link={{ place, ...(at && { at }) }} />}
      {trace && <TraceButton of={name} what={l10n.t('trace')} {...shown} />}
    </div>
  )
}
