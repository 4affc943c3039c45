/** A playback that the reader can steer, as long as a kernel has its run. Otherwise it plays its recording. */
import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import type { LiveRequests, Playback } from '../../../server/common/report/simulation/playback.js'
import type { Trace } from '../../../server/common/report/trace/trace.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { useHost } from '../host.js'
import { Icon } from '../icons.js'
import type { Steering } from '../stage/Stage.js'
import { violatorsIn } from '../stage/traceFrames.js'
import type { Start } from './cues.js'
import { History } from './History.js'
import { cutOf, excessText, offersOf } from './interventions.js'
import { keptRuns } from './keptRuns.js'
import { LooseTrace } from './LooseTrace.js'
import type { Playhead } from './playhead.js'
import { ScenePlayer } from './ScenePlayer.js'
import type { Recording } from './sources.js'
import { usePlayhead } from './useClock.js'
import { type Live, useLive } from './useLive.js'
import { Violation } from './Violation.js'

interface Props {
  readonly protocol: string
  /** `undefined` for a run of real programs, which no seed repeats. */
  readonly session: string | undefined
  readonly recording: Recording
  /** Missing for the run of a simulation, whose report has the diagrams of its own violations. */
  readonly playback?: Playback
  readonly start?: Start | undefined
  /** Duration of the run so far. */
  readonly end?: number
  readonly plays: boolean
  /** Additional controls. */
  readonly children?: ComponentChildren
}

export function Cluster({ protocol, session, recording, playback, start, end, plays, children }: Props) {
  const playhead = usePlayhead(recording, start, plays)
  const live = useLive(playhead, protocol, session, playback)
  /** One side of the split that the reader is preparing. */
  const [side, setSide] = useState<ReadonlySet<number>>()
  /** A short run with the violation, and the run from which the checker has been asked to go on. */
  const [explained, setExplained] = useState<Trace>()
  const [hinted, setHinted] = useState<LiveRequests['trace']['answer']>()
  const { frame, source } = playhead
  const { cast, pace } = source
  const isLive = live.state === 'live'
  const steering: Steering = {
    movesOf: (target) =>
      offersOf(cast, pace, frame, playhead.shownTime, target).map(({ fault, ...move }) => ({
        ...move,
        take: () => void live.intervene(fault),
      })),
    hasOffer: (target) => typeof target === 'number' && Boolean(frame.nodes[target].inputs?.length),
    choosing: side && {
      chosen: side,
      toggle: (node) => setSide(new Set(side.has(node) ? [...side].filter((each) => each !== node) : [...side, node])),
    },
  }
  const split = () => {
    void live.intervene(cutOf(cast, side!, playhead.shownTime))
    setSide(undefined)
  }
  const choosing = side && (
    <>
      {l10n.t('Click the nodes of one side.')}{' '}
      <button type="button" disabled={side.size === 0 || side.size === cast.nodes.length} onClick={split}>
        {l10n.t('Split')}
      </button>{' '}
      <button type="button" onClick={() => setSide(undefined)}>
        {l10n.t('Cancel')}
      </button>
    </>
  )
  const violation = frame.violations?.at(-1)
  const breakIt = async () => {
    playhead.change({ playing: false })
    setHinted(await live.ask('trace', { at: playhead.shownTime, interventions: live.interventions }))
  }
  if (hinted) {
    return (
      <section class="pn-hinted">
        <button type="button" ref={focus} onClick={() => setHinted(undefined)}>
          {l10n.t('Back to the live cluster')}
        </button>
        <LooseTrace {...hinted} staged="broken" />
      </section>
    )
  }
  return (
    <div class="pn-cluster" data-hash={frame.hash} data-state={live.state}>
      <ScenePlayer
        {...{ playhead, end }}
        steering={isLive ? steering : undefined}
        violators={violation && explained && violatorsIn(explained)}
        isHeld={live.isBusy || side !== undefined}
        status={choosing || (isLive ? statusOf(playhead, live) : undefined)}
      >
        {isLive && cast.nodes.length > 2 && cast.nodes.every(({ count }) => !count) && (
          <button type="button" aria-pressed={side !== undefined} onClick={() => setSide(side ? undefined : new Set())}>
            <Icon name="partition" />
            {l10n.t('Split…')}
          </button>
        )}
        {isLive && Boolean(frame.cuts?.length) && (
          <button type="button" onClick={() => void live.intervene({ fault: 'heal' })}>
            <Icon name="heal" />
            {l10n.t('Heal')}
          </button>
        )}
        {isLive && !violation && Boolean(cast.watched?.length) && (
          <button
            type="button"
            title={l10n.t('Let the checker look for a violation from this moment on')}
            onClick={() => void breakIt()}
          >
            {l10n.t('Break it from here')}
          </button>
        )}
        {children}
      </ScenePlayer>
      <Connection protocol={protocol} playhead={playhead} live={live} />
      {Boolean(frame.excesses?.length) && (
        <p class="pn-limit">
          <Icon name="warning" />
          {l10n.t(
            'This run has more than the model declares, so no check covers it: {0}.',
            frame.excesses!.map(excessText).join(', '),
          )}
        </p>
      )}
      {isLive && <History protocol={protocol} session={session!} playhead={playhead} live={live} />}
      {violation && (
        <Violation
          key={`${violation.property} ${violation.at} ${JSON.stringify(live.interventions)}`}
          {...{ protocol, violation, live }}
          onTrace={setExplained}
          hasDiagram={isLive && (playback !== undefined || live.interventions.length > 0)}
        />
      )}
    </div>
  )
}

const focus = (element: HTMLElement | null) => element?.focus({ preventScroll: true })

function statusOf({ isAtEnd, isBehind, playing, frame }: Playhead, { said }: Live): ComponentChildren {
  if (said) return <span class="pn-open">{said}</span>
  if (frame.violations?.length) return ''
  if (isBehind && !playing) return l10n.t('Catching up…')
  const hasInputs = frame.nodes.some(({ inputs }) => inputs?.length)
  const hint = hasInputs
    ? l10n.t('Click a node or a message to break it. A node with ▶ takes inputs.')
    : l10n.t('Click a node or a message to break it.')
  return <span class="pn-muted">{isAtEnd ? `${l10n.t('Nothing more happens by itself.')} ${hint}` : hint}</span>
}

/** Says why the run cannot be steered, or that its code is outdated, and starts it again. */
function Connection({ protocol, playhead, live }: { protocol: string; playhead: Playhead; live: Live }) {
  const { runAgain, age, onAge } = useHost()
  const [isStale, setStale] = useState(false)
  useLayoutEffect(() => onAge?.(() => setStale(age?.()?.state === 'stale')), [])
  const { state, interventions } = live
  if (state === 'programs')
    return <p class="pn-muted">{l10n.t('This is a recording of real programs, which cannot be steered.')}</p>
  if (state === 'no kernel')
    return <p class="pn-muted">{l10n.t('This is a recording. To steer the run, run its cell in VS Code.')}</p>
  if (state === 'connecting' || (state === 'live' && !isStale)) return null
  const again = () => {
    keptRuns.set(protocol, { interventions, time: playhead.shownTime, isResuming: true })
    runAgain?.()
  }
  return (
    <p>
      {state === 'gone'
        ? l10n.t('The run cannot be steered, because no kernel has it any more.')
        : l10n.t('This run still has the old code.')}{' '}
      <button type="button" onClick={again}>
        {interventions.length > 0 ? l10n.t('Run again with the same interventions') : l10n.t('Run the cell again')}
      </button>
    </p>
  )
}
