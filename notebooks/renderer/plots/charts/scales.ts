/** Scales that convert numbers to positions on the screen, and their ticks. */
import { scaleLinear, scaleLog, scalePoint } from 'd3-scale'
import { displayOf, percentileText } from '../../../../server/common/plots/amounts.js'
import type { Axis } from '../../../../server/common/report/simulation/plot.js'
import { number } from '../../../../server/common/util/amounts.js'

export interface Tick {
  readonly at: number
  readonly text: string
}

/** Scale of an axis. */
export interface Scale {
  readonly axis: Axis
  /** The smallest and the largest visible number. */
  readonly domain: readonly [number, number]
  /** Screen positions of the two ends of the axis, in CSS pixels. */
  readonly range: readonly [number, number]
  readonly ticks: readonly Tick[]
  /** Unit of the ticks. */
  readonly unit: string
  at(value: number): number
  /** Inverse of `at`: the data value at a pixel position. */
  back(place: number): number
}

/** Options for a new scale. */
export interface ScaleOptions {
  readonly domain: readonly [number, number]
  readonly range: readonly [number, number]
  /** Approximate number of ticks. */
  readonly ticks: number
  /** True to extend the domain to round numbers. */
  readonly nice?: boolean
  /** Numbers that get a tick if there is room, such as the values of a sweep. */
  readonly preferred?: readonly number[]
  /** Room that the text of a tick needs along the axis, in CSS pixels. */
  readonly room: (text: string) => number
}

export function scaleOf(axis: Axis, options: ScaleOptions): Scale {
  if (axis.names) return namesScale(axis, axis.names, options)
  if (axis.scale === 'share') return shareScale(axis, options)
  return axis.scale === 'log' && options.domain[0] > 0 ? logScale(axis, options) : linearScale(axis, options)
}

function linearScale(axis: Axis, { domain, range, ticks, nice, preferred, room }: ScaleOptions): Scale {
  const { unit, divisor } = displayOf(axis, Math.max(Math.abs(domain[0]), Math.abs(domain[1])))
  const scale = scaleLinear([domain[0] / divisor, domain[1] / divisor], range)
  if (nice) scale.nice(ticks)
  const at = (value: number) => scale(value / divisor)
  const tick = (shown: number): Tick => ({ at: scale(shown), text: number(shown) })
  const [low, high] = scale.domain()
  const wantedTicks = preferred?.map((value) => value / divisor).filter((value) => value >= low && value <= high)
  const chosen = wantedTicks && fits(wantedTicks.map(tick), room) ? wantedTicks : scale.ticks(ticks)
  return {
    axis,
    unit,
    range,
    at,
    domain: [low * divisor, high * divisor],
    ticks: withoutOverlaps(chosen.map(tick), room),
    back: (place) => scale.invert(place) * divisor,
  }
}

function logScale(axis: Axis, { domain, range, ticks, nice, preferred, room }: ScaleOptions): Scale {
  const { unit, divisor } = displayOf(axis, domain[1])
  const scale = scaleLog([domain[0] / divisor, domain[1] / divisor], range)
  if (nice) scale.nice()
  const tick = (shown: number): Tick => ({ at: scale(shown), text: number(shown) })
  const [low, high] = scale.domain()
  const wantedTicks = preferred?.map((value) => value / divisor)
  const all = scale.ticks().map((value) => Number(value.toPrecision(6)))
  const leading = (value: number) => Math.round(value / 10 ** Math.floor(Math.log10(value) + 1e-9))
  // Leading digits of the ticks. The first set that gives enough ticks is used.
  const kinds = [[1], [1, 3], [1, 2, 5], [1, 2, 3, 4, 5, 6, 7, 8, 9]]
  const enough = kinds
    .map((digits) => all.filter((value) => digits.includes(leading(value))))
    .find((some) => some.length >= Math.min(4, ticks))
  const chosen = wantedTicks && fits(wantedTicks.map(tick), room) ? wantedTicks : (enough ?? all)
  return {
    axis,
    unit,
    range,
    domain: [low * divisor, high * divisor],
    at: (value) => scale(Math.max(value / divisor, low)),
    back: (place) => scale.invert(place) * divisor,
    ticks: withoutOverlaps(chosen.map(tick), room),
  }
}

/** Scale for shares near 1: 0.9, 0.99 and 0.999 have equal distances. */
function shareScale(axis: Axis, { domain, range, room }: ScaleOptions): Scale {
  const bent = (share: number) => -Math.log10(1 - Math.min(share, 1 - 1e-9))
  const scale = scaleLinear(domain.map(bent), range)
  const shares = [0, 0.5, 0.75, 0.9, 0.95, 0.99, 0.999, 0.9999, 0.99999, 0.999999]
  const inside = shares.filter((share) => share >= domain[0] && share <= domain[1])
  const ticks = inside.map((value) => ({ at: scale(bent(value)), text: percentileText(value) }))
  return {
    axis,
    domain,
    range,
    unit: '',
    at: (value) => scale(bent(value)),
    back: (place) => 1 - 10 ** -scale.invert(place),
    ticks: withoutOverlaps(ticks, room),
  }
}

function namesScale(axis: Axis, names: readonly string[], { range, room }: ScaleOptions): Scale {
  const scale = scalePoint(
    names.map((_, index) => index),
    range,
  ).padding(0.5)
  const at = (value: number) => scale(value) ?? range[0]
  const step = scale.step() * Math.sign(range[1] - range[0] || 1)
  return {
    axis,
    range,
    unit: '',
    at,
    domain: [0, names.length - 1],
    back: (place) => Math.max(0, Math.min(names.length - 1, Math.round((place - at(0)) / (step || 1)))),
    ticks: withoutOverlaps(
      names.map((text, value) => ({ at: at(value), text })),
      room,
    ),
  }
}

/** Is there room for the texts of all ticks? */
const fits = (ticks: readonly Tick[], room: ScaleOptions['room']) =>
  ticks.length >= 2 && withoutOverlaps(ticks, room).length === ticks.length

/** The ticks without those whose text would overlap the one before. */
function withoutOverlaps(ticks: readonly Tick[], room: ScaleOptions['room']): readonly Tick[] {
  const shown: Tick[] = []
  for (const tick of ticks) {
    const last = shown.at(-1)
    if (!last || Math.abs(tick.at - last.at) >= (room(tick.text) + room(last.text)) / 2) shown.push(tick)
  }
  return shown
}
