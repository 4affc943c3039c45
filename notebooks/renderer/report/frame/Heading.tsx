/** First line of an output: the verdict, and in small letters what it is about. */
import type { ComponentChildren } from 'preact'
import type { Tone } from '../../../../server/common/wording/headline.js'
import { ToneIcon } from '../ToneIcon.js'

interface Props {
  /** `undefined` if nothing was judged. */
  readonly tone: Tone | undefined
  /** Short phrases beside the verdict, such as the name of the protocol. Empty ones are left out. */
  readonly notes?: readonly (string | false | undefined)[]
  readonly children: ComponentChildren
}

export function Heading({ tone, notes = [], children }: Props) {
  const aside = notes.filter(Boolean).join(' · ')
  return (
    <header class={`pn-headline ${tone ? `pn-${tone}` : ''}`}>
      {tone && <ToneIcon tone={tone} size={18} />}
      <h3>{children}</h3>
      {aside && <p>{aside}</p>}
    </header>
  )
}
