/** The controls of a playback: its buttons, speed and time, and the keys that do the same. */
import type { ComponentChildren } from 'preact'
import { amountText } from '../../../server/common/plots/amounts.js'
import { clockTime, rounded } from '../../../server/common/util/amounts.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { Icon } from '../icons.js'
import type { Playhead } from './playhead.js'

/** Playback speeds, as multiples of the base pace, at which a typical message is slow enough to follow. */
const speeds: readonly number[] = [0.1, 0.25, 0.5, 1, 2, 5, 10, 50, 250]

interface Props {
  readonly playhead: Playhead
  /** The latest time that the slider offers. */
  readonly end: number
  readonly children: ComponentChildren
}

export function SceneBar({ playhead, end, children }: Props) {
  const { playing, speed, pace, time, source } = playhead
  const stepper = (by: 1 | -1, label: string, title: string) => (
    <button type="button" onClick={() => step(playhead, by)} aria-label={label} title={title}>
      <Icon name={by > 0 ? 'next' : 'previous'} />
    </button>
  )
  return (
    <>
      <div class="pn-stagebar">
        <button
          type="button"
          onClick={() => toggle(playhead)}
          title={l10n.t(playing ? 'Pause (space)' : 'Play (space)')}
        >
          <Icon name={playing ? 'pause' : 'play'} />
          {l10n.t(playing ? 'Pause' : 'Play')}
        </button>
        {stepper(-1, l10n.t('Previous event'), l10n.t('Previous event (←)'))}
        {stepper(1, l10n.t('Next event'), l10n.t('Next event (→)'))}
        <select
          aria-label={l10n.t('Speed')}
          value={String(speed)}
          onChange={({ currentTarget }) => playhead.change({ speed: Number(currentTarget.value) })}
          title={l10n.t(
            'Speed compared with virtual time (+ and -). One second shows {0}',
            amountText(pace * speed, { unit: 'ms' }),
          )}
        >
          {speeds.map((each) => (
            <option value={String(each)}>{speedText(pace * each)}</option>
          ))}
        </select>
        {children}
        <b class="pn-scenetime">{clockTime(time)}</b>
      </div>
      <input
        type="range"
        class="pn-scenerange"
        aria-label={l10n.t('Virtual time')}
        aria-valuetext={clockTime(time)}
        min={source.from}
        max={end}
        step="any"
        value={time}
        onInput={({ currentTarget }) => goTo(playhead, Number(currentTarget.value))}
      />
    </>
  )
}

export function goTo(playhead: Playhead, time: number): void {
  playhead.playing = false
  void playhead.seek(time)
}

function step(playhead: Playhead, by: 1 | -1): void {
  playhead.change({ playing: false })
  void playhead.step(by)
}

function toggle(playhead: Playhead): void {
  const { playing, isAtEnd, source } = playhead
  if (!playing && isAtEnd) void playhead.seek(source.from)
  playhead.change({ playing: !playing })
}

/** Returns the handler for the shortcuts, which the stage's label lists. */
export function keysOf(playhead: Playhead, end: number): (event: KeyboardEvent) => void {
  const changeSpeed = (by: 1 | -1) =>
    playhead.change({ speed: speeds[speeds.indexOf(playhead.speed) + by] ?? playhead.speed })
  const keys: { readonly [key: string]: () => void } = {
    ' ': () => toggle(playhead),
    ArrowRight: () => step(playhead, 1),
    ArrowLeft: () => step(playhead, -1),
    Home: () => goTo(playhead, playhead.source.from),
    End: () => goTo(playhead, end),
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

/** `40× slower` or `real time`. @param pace virtual milliseconds for each second */
function speedText(pace: number): string {
  const times = rounded(Math.max(pace / 1000, 1000 / pace), 2)
  return times === '1' ? l10n.t('real time') : l10n.t(pace < 1000 ? '{0}× slower' : '{0}× faster', times)
}
