/** A walk through a protocol: its diagram with the next steps, and a search for a state. The rest is folded. */

import { useMemo } from 'preact/hooks'
import type { Exploration } from '../../../server/common/wire/exploring/exploring.js'
import { listed } from '../../../server/common/wire/text/headline.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import { useHost } from '../host.js'
import { Lazy } from '../Lazy.js'
import { Details } from '../report/frame/Details.js'
import { Heading } from '../report/frame/Heading.js'
import { ToneIcon } from '../report/ToneIcon.js'
import { readingOf } from '../trace/reading/reading.js'
import { stateSubjects } from '../trace/tables/stepSubjects.js'
import { BookmarkForm } from './BookmarkForm.js'
import { Bookmarks, Branches } from './branches/Branches.js'
import { InitialStates } from './InitialStates.js'
import { PropertyList } from './PropertyList.js'
import { ReachBar } from './ReachBar.js'
import { useWalk, type WalkInView } from './useWalk.js'
import { useWalkKeys, type WalkKeys } from './useWalkKeys.js'
import { WalkScreen } from './WalkScreen.js'

export function ExplorerView({ first }: { first: Exploration }) {
  const walk = useWalk(first)
  const keys = useWalkKeys(walk)
  const { exploration, message, busy, endReason, idle, step, ask, go } = walk
  const { protocol, trace, at, moments, path, properties } = exploration
  const { machines } = first
  const reading = useMemo(() => readingOf(trace), [trace])
  const charted = useMemo(() => machines && { protocol, machines }, [protocol, first])
  const title = l10n.t('Explore {0}', protocol)
  const violated = properties.filter((_, index) => moments[at].values[index] === 'violated').map(({ name }) => name)
  const isViolated = violated.length > 0
  const reach = (condition: string, faults = true) => void ask({ do: 'reach', condition, faults })
  return (
    <article class="pn-explorer" aria-label={title} onKeyDown={keys.onKeyDown}>
      {/* A violation takes the place of the title, so that the next steps stay under the pointer. */}
      <Heading tone={isViolated ? 'bad' : undefined} notes={[isViolated && protocol]}>
        {isViolated ? l10n.t('Violated here: {0}', listed(violated)) : title}
      </Heading>
      {endReason !== undefined && <Ended reason={endReason} walk={exploration.walk} />}
      <WalkScreen walk={walk} keys={keys} reading={reading} />
      <InitialStates exploration={exploration} enabled={idle} onBegin={(start) => void ask({ do: 'begin', start })} />
      <ReachBar
        field={keys.field}
        searching={busy === 'reach'}
        enabled={idle}
        onReach={reach}
        onStop={() => void ask({ do: 'stop' })}
      />
      <p class={`pn-said ${message?.failed ? 'pn-open' : 'pn-muted'}`} aria-live="polite">
        {busy === 'reach' ? l10n.t('Searching…') : message?.text}
      </p>
      <Details
        lead={<Buttons walk={walk} keys={keys} />}
        below={
          <>
            {keys.naming && (
              <BookmarkForm
                name={moments[at].bookmark ?? ''}
                onName={(name) => {
                  keys.setNaming(false)
                  if (name !== undefined) void ask({ do: 'bookmark', moment: at, name })
                }}
              />
            )}
            <Bookmarks walk={walk} />
          </>
        }
        subjects={{
          ...stateSubjects({ reading, step, clocks: false, select: (to) => go(path[to]) }, charted),
          [l10n.t('Properties')]: properties.length > 0 && (
            <PropertyList exploration={exploration} onFind={idle ? reach : undefined} />
          ),
          [l10n.t('Branches')]: <Branches walk={walk} />,
          [l10n.t('Map of the states')]: <Lazy class="pn-map" load={() => import('./map/entry.js')} value={walk} />,
        }}
      />
    </article>
  )
}

/** Buttons that keep a moment, or the path to it. */
function Buttons({ walk: { exploration, step, idle }, keys }: { walk: WalkInView; keys: WalkKeys }) {
  const { keepWalk } = useHost()
  return (
    <>
      <button type="button" disabled={!idle} onClick={() => keys.setNaming(!keys.naming)} aria-expanded={keys.naming}>
        {l10n.t('Bookmark (b)')}
      </button>
      {keepWalk && (
        <>
          <button type="button" disabled={step === 0} onClick={() => keepWalk(exploration, 'regression')}>
            {l10n.t('Save as a test')}
          </button>
          <button type="button" disabled={step === 0} onClick={() => keepWalk(exploration, 'export')}>
            {l10n.t('Export…')}
          </button>
        </>
      )}
    </>
  )
}

/** Says why a walk cannot go on. */
function Ended({ reason, walk }: { reason: string; walk: string }) {
  const { runAgain } = useHost()
  return (
    <p class="pn-headline pn-open">
      <ToneIcon tone="open" />
      <span>
        {reason}{' '}
        {runAgain && (
          <button type="button" onClick={() => runAgain(walk)}>
            {l10n.t('Run the cell again')}
          </button>
        )}
      </span>
    </p>
  )
}
