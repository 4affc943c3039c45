/** Plays a run in virtual time, at a chosen speed or event by event. */
import type { ComponentChildren } from 'preact'
import { useMemo, useRef, useState } from 'preact/hooks'
import { paletteOf } from '../../../server/common/report/chart/stateColours.js'
import type { Cast, Frame, Pace } from '../../../server/common/report/simulation/frame.js'
import type { Picture } from '../../../server/common/report/trace/picture.js'
import { clockTime } from '../../../server/common/util/amounts.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { Narration } from '../stage/Narration.js'
import { journeyText, Stage, type Steering } from '../stage/Stage.js'
import { type Values, Watched } from '../stage/Watched.js'
import { PictureView } from '../trace/picture/PictureView.js'
import { useWidth } from '../useSize.js'
import type { Playhead } from './playhead.js'
import { keysOf, SceneBar } from './SceneBar.js'
import { useClock } from './useClock.js'

interface Props {
  readonly playhead: Playhead
  /** The slider goes at least up to this time. */
  readonly end?: number | undefined
  readonly steering?: Steering | undefined
  /** Ids of the nodes that a violation is about. */
  readonly violators?: readonly string[] | undefined
  /** Takes the place of the sentence about the messages in flight. */
  readonly status?: ComponentChildren
  /** Does the reader choose what to do, so that the time must stand still? */
  readonly isHeld?: boolean
  /** See `useClock`. */
  readonly onEnd?: () => void
  /** Additional controls. */
  readonly children?: ComponentChildren
}

/** From this width on, the protocol's picture stands beside the stage, not below it. */
const sideBySidePx = 760
/** A wider stage is magnified. */
const usualWidthPx = 860

export function ScenePlayer(props: Props) {
  const { playhead, end: least = 0, steering, violators, status, isHeld = false, onEnd, children } = props
  const root = useRef<HTMLDivElement>(null)
  const width = useWidth(root)
  const [hasMenu, setHasMenu] = useState(false)
  useClock(playhead, root, isHeld || hasMenu, onEnd)
  const { frame, source, playing, furthest } = playhead
  const { cast } = source
  const colourOf = useColours(cast, frame)
  const end = Number.isFinite(source.to) ? source.to : endOf(source.pace, least, furthest)
  const pictureWidth = frame.picture && width >= sideBySidePx ? Math.min(440, Math.round(0.4 * width)) : 0
  const description = textOf(cast, frame)
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the keys of what is inside
    <div class="pn-scene" ref={root} onKeyDown={keysOf(playhead, end)}>
      <SceneBar playhead={playhead} end={end}>
        {children}
      </SceneBar>
      <div class={`pn-withpicture ${pictureWidth ? '' : 'pn-stacked'}`}>
        <section
          tabindex={0}
          aria-label={l10n.t(
            'Nodes and messages. Space: play and pause; arrow keys: previous and next event; plus and minus: speed. {0}',
            description,
          )}
        >
          {width > 0 && (
            <Stage
              {...{ cast, frame, colourOf, steering, violators }}
              zoom={Math.max(1, (width - pictureWidth) / usualWidthPx)}
              onPoint={(isPointing) => (playhead.isPointing = isPointing)}
              time={playhead.shownTime}
              width={width - pictureWidth}
              onHold={setHasMenu}
            />
          )}
        </section>
        {frame.picture && (
          <FramePicture
            picture={frame.picture}
            since={frame.acted}
            colourOf={(id) => colourOf(cast.nodes.findIndex((node) => node.id === id))}
            width={pictureWidth || undefined}
          />
        )}
      </div>
      {cast.watched && (
        <>
          <Narration lead={frame.event ? clockTime(frame.acted) : ''} event={frame.event} isSilent={playing} />
          <Watched values={valuesIn(cast.watched, frame)} />
        </>
      )}
      <p class="pn-scenetext" aria-live={playing && !status ? 'off' : 'polite'}>
        {status ?? description}
      </p>
    </div>
  )
}

function valuesIn(watched: readonly string[], { violations = [] }: Frame): Values {
  const violated = violations.map(({ property }) => property)
  return [...new Set([...watched, ...violated])].map((name) => [name, violated.includes(name) ? 'violated' : 'holds'])
}

/** A live run has no end, so its slider doubles whenever the time gets there. */
function endOf({ latency, timer = 2 * latency }: Pace, least: number, furthest: number): number {
  const first = least || 10 * timer
  return first * 2 ** Math.max(0, Math.ceil(Math.log2(furthest / first)))
}

/** Gives each node the colour of its state, among the states that the playback has shown. */
function useColours(cast: Cast, { nodes }: Frame): (node: number) => number | undefined {
  const seen = useMemo(() => new Set<string>(), [cast])
  for (const { state, condition } of nodes) if (!condition) seen.add(state)
  const palette = useMemo(() => paletteOf(seen, cast.stateOrder), [seen, seen.size])
  return (node) => (!nodes[node] || nodes[node].condition ? undefined : palette.get(nodes[node].state))
}

/** Maximum number of messages to list in a description. If there are more, only their count is given. */
const maxListed = 3

/** Description of a frame, in one or two sentences. */
function textOf(cast: Cast, { messages, faults = [] }: Frame): string {
  const underWay =
    messages.length === 0
      ? l10n.t('No message is in flight.')
      : messages.length <= maxListed
        ? l10n.t('In flight: {0}.', messages.map((message) => journeyText(cast, message)).join('; '))
        : l10n.t('{0} messages are in flight.', messages.length)
  return [underWay, ...faults.map((text) => `${text}.`)].join(' ')
}

interface FramePictureProps {
  readonly picture: Picture
  readonly since: number
  readonly colourOf: (id: string) => number | undefined
  /** Width in CSS pixels. Default: all that is available. */
  readonly width: number | undefined
}

/** The number of pictures that decide the sizes and colours of the next one. */
const maxPictures = 50

/** Shows the protocol's own picture, and marks what differs from the one before. */
function FramePicture({ picture, since, colourOf, width }: FramePictureProps) {
  const earlier = useRef<Picture[]>([])
  const latest = useRef(since)
  const text = useMemo(() => JSON.stringify(picture), [picture])
  const [pictures, title] = useMemo(() => {
    // After an undo or a jump back, the picture that was shown last is not the one before.
    const isNext = since > latest.current
    latest.current = since
    earlier.current = [...earlier.current, picture, ...(isNext || earlier.current.length === 0 ? [] : [picture])].slice(
      -maxPictures,
    )
    return [earlier.current, l10n.t('State since {0}', clockTime(since))] as const
  }, [text])
  return useMemo(
    () => <PictureView {...{ pictures, title, width, colourOf }} shown={pictures.length - 1} isLost={false} />,
    [pictures, width, since],
  )
}
