/** A walk through a protocol: its stage, its diagram with the next steps, and a search for a state. The rest is folded. */

import { useMemo, useState } from 'preact/hooks'
import { momentOf } from '../../../server/common/editor/viewer.js'
import type { Exploration } from '../../../server/common/report/exploring/exploring.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { listed } from '../../../server/common/wording/headline.js'
import { happeningText } from '../../../server/common/wording/trace/happening.js'
import { useHost } from '../host.js'
import { Lazy } from '../Lazy.js'
import { Details } from '../report/frame/Details.js'
import { Heading } from '../report/frame/Heading.js'
import { ToneIcon } from '../report/ToneIcon.js'
import { RunStage } from '../stage/RunStage.js'
import { readingOf } from '../trace/reading/reading.js'
import { stateSubjects } from '../trace/tables/stepSubjects.js'
import { Bookmarks, Branches } from './branches/Branches.js'
import { PropertyList } from './PropertyList.js'
import { ReachBar } from './ReachBar.js'
import { useWalk, type WalkInView } from './useWalk.js'
import { useWalkKeys, type WalkKeys } from './useWalkKeys.js'
import { useWalkPlayer } from './useWalkPlayer.js'
import { WalkScreen } from './WalkScreen.js'

export function ExplorerView({ first }: { first: Exploration }) {
  const { runShown } = useHost()
  const walk = useWalk(first, ({ exploration: { protocol, trace, path, at } }, asked) => {
    if (asked.do !== 'show' && asked.do !== 'map') runShown?.(momentOf(protocol, trace, path.indexOf(at)), trace, false)
  })
  const keys = useWalkKeys(walk)
  const player = useWalkPlayer(walk)
  const { exploration, message, busy, endReason, idle, step, ask, go } = walk
  const { protocol, trace, at, moments, path, enabled, properties } = exploration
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
      {endReason !== undefined && <Ended reason={endReason} />}
      <RunStage {...{ reading, step, player, walk }}>
        {player.next !== undefined && (
          <span class="pn-muted">{l10n.t('Next: {0}', happeningText(trace, enabled[player.next].step))}</span>
        )}
      </RunStage>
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
        {busy === 'reach' || busy === 'break' ? l10n.t('Searching…') : message?.text}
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
function Ended({ reason }: { reason: string }) {
  const { runAgain } = useHost()
  return (
    <p class="pn-headline pn-open">
      <ToneIcon tone="open" />
      <span>
        {reason}{' '}
        {runAgain && (
          <button type="button" onClick={() => runAgain()}>
            {l10n.t('Run the cell again')}
          </button>
        )}
      </span>
    </p>
  )
}

interface InitialStatesProps {
  readonly exploration: Exploration
  readonly enabled: boolean
  readonly onBegin: (start: number) => void
}

/** Choice of the initial state, if the protocol has several. */
function InitialStates({ exploration: { starts, moments, path }, enabled, onBegin }: InitialStatesProps) {
  if (!starts) return null
  const current = starts.findIndex(({ state }) => state === moments[path[0]].state)
  return (
    <label class="pn-reach">
      {l10n.t('Initial state')}{' '}
      <select
        value={current}
        disabled={!enabled}
        onChange={({ currentTarget }) => onBegin(Number(currentTarget.value))}
      >
        {starts.map(({ text }, start) => (
          <option value={start}>{text}</option>
        ))}
      </select>
    </label>
  )
}

/** Asks for the name of a bookmark. @param onName called with the name, or with `undefined` if the user cancels */
function BookmarkForm({ name, onName }: { name: string; onName: (name: string | undefined) => void }) {
  const [typed, type] = useState(name)
  return (
    <form
      class="pn-reach"
      onSubmit={(event) => {
        event.preventDefault()
        onName(typed)
      }}
    >
      <label>
        {l10n.t('Bookmark')}{' '}
        <input
          value={typed}
          ref={(element) => element?.focus()}
          placeholder={l10n.t('name; leave it empty to remove the bookmark')}
          onInput={({ currentTarget }) => type(currentTarget.value)}
          onKeyDown={(event) => event.key === 'Escape' && onName(undefined)}
        />
      </label>
      <button type="submit">{l10n.t('Keep')}</button>
    </form>
  )
}
