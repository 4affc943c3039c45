/** Connects a playback to its run in the kernel, and keeps the reader's interventions. */
import { useEffect, useMemo, useState } from 'preact/hooks'
import type {
  Intervention,
  LiveRequest,
  LiveRequests,
  Playback,
} from '../../../server/common/report/simulation/playback.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { useHost } from '../host.js'
import { keptRuns } from './keptRuns.js'
import type { Playhead } from './playhead.js'
import type { Source } from './sources.js'

export type Ask = <Do extends keyof LiveRequests>(
  what: Do,
  asked: LiveRequests[Do]['asked'],
) => Promise<LiveRequests[Do]['answer'] | undefined>

export interface Live {
  /** `gone`: the kernel does not have the run. `no kernel`: the page has none. */
  readonly state: 'connecting' | 'live' | 'gone' | 'no kernel' | 'programs'
  readonly interventions: readonly Intervention[]
  /** Has the kernel yet to answer an intervention? */
  readonly isBusy: boolean
  /** An error of a machine, or that an intervention had no effect. */
  readonly said: string | undefined
  readonly ask: Ask
  intervene(fault: { readonly fault: string; readonly [field: string]: unknown }): Promise<void>
  replace(interventions: readonly Intervention[], time?: number): void
}

/** @param known what the output says about the run, if it is more than the session */
export function useLive(
  playhead: Playhead,
  protocol: string,
  session: string | undefined,
  known: Playback | undefined,
): Live {
  const { steer } = useHost()
  const [state, setState] = useState<Live['state']>(!session ? 'programs' : steer ? 'connecting' : 'no kernel')
  const [said, say] = useState<string>()
  const [isBusy, setBusy] = useState(false)
  // Requests read this when they are made, which may be before the next drawing.
  const run = useMemo(() => ({ interventions: known?.interventions ?? [], isOpen: false }), [])
  const view = useMemo(() => Math.random().toString(36), [])
  const ask: Ask = async (what, asked) => {
    const answer = await steer!({ do: what, session, view, ...asked } as LiveRequest)
    if ('gone' in answer) setState('gone')
    else if ('fault' in answer) say(answer.fault)
    else return answer as never
    playhead.change({ playing: false })
  }
  const keep = (interventions: readonly Intervention[], time: number) => {
    run.interventions = interventions
    keptRuns.set(protocol, { interventions, time })
  }
  const replace = (interventions: readonly Intervention[], time = playhead.time) => {
    keep(interventions, time)
    say(undefined)
    playhead.time = time
    void playhead.use(playhead.source)
  }
  useEffect(() => {
    if (!steer || !session) return
    let isMounted = true
    void connect()
    return () => (isMounted = false)

    async function connect(): Promise<void> {
      const playback = (await ask('open', {}))?.playback
      if (!playback || !isMounted) return
      const kept = keptRuns.get(protocol)
      if (!run.isOpen) run.interventions = playback.interventions
      run.isOpen = true
      const frameAt: Source['frameAt'] = async (at, known) =>
        isMounted ? (await ask('show', { at, known, interventions: run.interventions }))?.frame : undefined
      const source = { cast: playback.cast, pace: playback.pace, from: 0, to: Number.POSITIVE_INFINITY, frameAt }
      if (kept?.isResuming) {
        keep(kept.interventions, kept.time)
        playhead.time = kept.time
      }
      await playhead.use(source)
      setState((now) => (now === 'gone' ? now : 'live'))
    }
  }, [playhead])
  return {
    state,
    said,
    isBusy,
    interventions: run.interventions,
    ask,
    replace,
    async intervene(fault) {
      setBusy(true)
      const answer = await ask('intervene', { at: playhead.shownTime, interventions: run.interventions, fault })
      setBusy(false)
      if (!answer) return
      say(answer.hasEffect ? undefined : l10n.t('That had no effect.'))
      keep(answer.interventions, answer.at)
      playhead.show(answer.frame, answer.at)
    },
  }
}
