import type { SourceLink } from '../../../server/common/report/sourcePosition.js'
import { useHost } from '../host.js'

interface Props {
  readonly text: string
  /** Place in the source that the text names. It becomes a link. */
  readonly link?: Partial<SourceLink> | undefined
}

/** A sentence in which the parts between backticks are code. */
export function Code({ text, link: { place, at } = {} }: Props) {
  const { openSource } = useHost()
  const start = place && at && openSource ? text.indexOf(place) : -1
  if (start < 0)
    return <>{text.split(/`([^`]*)`/).map((part, index) => (index % 2 === 1 ? <code>{part}</code> : part))}</>
  return (
    <>
      <Code text={text.slice(0, start)} />
      <button type="button" class="pn-link" onClick={() => openSource?.(at!)}>
        {place}
      </button>
      <Code text={text.slice(start + place!.length)} />
    </>
  )
}

/** Plain text in which places are links. @param links in the order of the text */
export function Linked({ text, links = [] }: { text: string; links: readonly SourceLink[] | undefined }) {
  let end = 0
  const parts = links.map((link) => {
    const start = text.indexOf(link.place, end)
    if (start < 0) return null
    const before = text.slice(end, start)
    end = start + link.place.length
    return [withExcerpts(before), <Code text={link.place} link={link} />]
  })
  return <>{[...parts, withExcerpts(text.slice(end))]}</>
}

/** A quoted line must not wrap, or the caret below it would point at something else. */
const withExcerpts = (text: string) =>
  text
    .split(/^(.*\n[ \t]*\^)$/m)
    .map((part, index) => (index % 2 === 1 ? <span class="pn-excerpt">{part}</span> : part))
