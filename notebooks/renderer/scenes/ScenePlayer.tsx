/** Plays a scene of a run in virtual time, at a chosen speed or step by step. */

import type { ComponentChildren } from 'preact'
import { useMemo, useRef } from 'preact/hooks'
import { unpacked } from '../../../server/common/wire/simulation/parts.js'
import { fates, type Scene, type ScenePictures } from '../../../server/common/wire/simulation/scene.js'
import { clockTime } from '../../../server/common/wire/text/amounts.js'
import { l10n } from '../../../server/common/wire/text/l10n.js'
import type { Picture } from '../../../server/common/wire/trace/picture.js'
import { markOf } from '../plots/charts/markStyles.js'
import { PictureView } from '../trace/picture/PictureView.js'
import { useWidth } from '../useSize.js'
import { colourAt } from './colourAt.js'
import { type Moment, momentOf } from './moment.js'
import { SceneBar } from './SceneBar.js'
import { Stage } from './Stage.js'
import { type Clock, type Playing, speeds, useClock } from './useClock.js'

interface Props extends Playing {
  /** Additional controls. */
  readonly children?: ComponentChildren
}

/** From this width on, the protocol's picture stands beside the stage, not above it. */
const sideBySidePx = 620

export function ScenePlayer({ children, ...playing }: Props) {
  const { scene } = playing
  const root = useRef<HTMLDivElement>(null)
  const width = useWidth(root)
  const clock = useClock(playing)
  const moment = momentOf(scene, clock.time)
  const description = textOf(scene, moment)
  const { pictures } = scene
  const pictureWidth = pictures && width >= sideBySidePx ? Math.min(420, Math.round(0.38 * width)) : 0
  const picture = pictures && (
    <ScenePicture scene={scene} pictures={pictures} moment={moment} width={pictureWidth || undefined} />
  )
  const stage = (
    <section
      tabindex={0}
      aria-label={l10n.t(
        'Nodes and messages. Space: play and pause; arrow keys: previous and next event; plus and minus: speed. {0}',
        description,
      )}
    >
      {width > 0 && <Stage scene={scene} moment={moment} width={width - pictureWidth} />}
    </section>
  )
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the keys of what is inside
    <div class="pn-scene" ref={root} onKeyDown={keysOf(scene, clock)}>
      <SceneBar clock={clock}>{children}</SceneBar>
      <input
        type="range"
        class="pn-scenerange"
        aria-label={l10n.t('Virtual time')}
        aria-valuetext={clockTime(clock.time)}
        min={scene.from}
        max={scene.to}
        step={(scene.to - scene.from) / 1000 || 1}
        value={clock.time}
        onInput={({ currentTarget }) => clock.setTime(Number(currentTarget.value))}
      />
      {pictures ? (
        <div class={`pn-withpicture ${pictureWidth ? '' : 'pn-stacked'}`}>
          {!pictureWidth && picture}
          {stage}
          {pictureWidth > 0 && picture}
        </div>
      ) : (
        stage
      )}
      <p class="pn-scenetext" aria-live={clock.playing ? 'off' : 'polite'}>
        {description}
      </p>
      <SceneKey scene={scene} />
    </div>
  )
}

/** Returns the handler for the playback shortcuts, which the stage's label lists. */
function keysOf(scene: Scene, clock: Clock): (event: KeyboardEvent) => void {
  const changeSpeed = (by: 1 | -1) => {
    const at = speeds.indexOf(clock.speed as (typeof speeds)[number]) + by
    clock.setSpeed(speeds[Math.max(0, Math.min(speeds.length - 1, at))])
  }
  const keys: { readonly [key: string]: () => void } = {
    ' ': clock.toggle,
    ArrowRight: () => clock.step(1),
    ArrowLeft: () => clock.step(-1),
    Home: () => clock.setTime(scene.from),
    End: () => clock.setTime(scene.to),
    '+': () => changeSpeed(1),
    '=': () => changeSpeed(1),
    '-': () => changeSpeed(-1),
  }
  return (event) => {
    const act = keys[event.key]
    const isField = event.target instanceof HTMLSelectElement || event.target instanceof HTMLInputElement
    const isButton = event.target instanceof HTMLButtonElement && event.key === ' '
    if (!act || isField || isButton || event.ctrlKey || event.metaKey || event.altKey) return
    act()
    event.preventDefault()
    event.stopPropagation()
  }
}

/** Maximum number of messages to list in a description. If there are more, only their count is given. */
const maxListed = 3

/** Description of a moment, in one or two sentences. */
function textOf({ nodes, types }: Scene, { flights, faults }: ReturnType<typeof momentOf>): string {
  const texts = flights.map(({ type, from, to, fate }) =>
    l10n.t(
      fate === 'lost' ? '{0} from {1} to {2}, which will be lost' : '{0} from {1} to {2}',
      types[type],
      nodes[from],
      nodes[to],
    ),
  )
  const underWay =
    texts.length === 0
      ? l10n.t('No message is in flight.')
      : texts.length <= maxListed
        ? l10n.t('In flight: {0}.', texts.join('; '))
        : l10n.t('{0} messages are in flight.', texts.length)
  return [underWay, ...faults.map(({ text }) => `${text}.`)].join(' ')
}

/** Legend of a scene: the types of its messages. */
function SceneKey({ scene }: { scene: Scene }) {
  const types = [...new Set(scene.messages.map(([type]) => type))].sort((a, b) => a - b)
  return (
    <ul class="pn-scenekey">
      {types.map((type) => (
        <li>
          <svg width="12" height="12" viewBox="-6 -6 12 12" aria-hidden="true">
            <path d={markOf(type).marker} style={{ fill: markOf(type).colour }} class="pn-marker" />
          </svg>
          {scene.types[type]}
        </li>
      ))}
      <li>
        <svg width="12" height="12" viewBox="-6 -6 12 12" aria-hidden="true">
          <path d="M-4 -4L4 4M4 -4L-4 4" class="pn-lostmark" />
        </svg>
        {l10n.t('lost')}
      </li>
    </ul>
  )
}

interface ScenePictureProps {
  readonly scene: Scene
  readonly pictures: ScenePictures
  readonly moment: Moment
  /** Width in CSS pixels. Default: all that is available. */
  readonly width: number | undefined
}

/** Shows the protocol's own picture of a moment in a scene. */
function ScenePicture({ scene, pictures: { parts, shown }, moment, width }: ScenePictureProps) {
  const pictures = useMemo(() => {
    const values = unpacked(parts)
    return shown.map(([, picture]) => values[picture] as Picture)
  }, [parts])
  const now = Math.max(0, shown.filter(([time]) => time <= moment.time).length - 1)
  const [since] = shown[now]
  return (
    <PictureView
      pictures={pictures}
      shown={now}
      title={l10n.t('State since {0}', clockTime(since))}
      width={width}
      colourOf={(id) => {
        const node = scene.nodes.indexOf(id)
        return node < 0 ? undefined : colourAt(scene, moment, node)
      }}
      isLost={scene.messages.some(([, , , , ended, fate]) => ended === since && fates[fate] === 'lost')}
    />
  )
}
