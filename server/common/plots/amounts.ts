/** Amounts and positions on axes as people read them: in a suitable unit, and with few digits. */
import type { Axis } from '../report/simulation/plot.js'
import { number } from '../util/amounts.js'
import { unitOfOne } from '../wording/names.js'

type Unit = Pick<Axis, 'unit'>

/** Units of time, each with its length and the least amount that is shown in it, in ms. */
const times = [
  ['ms', 1, 0],
  ['s', 1000, 2000],
  ['min', 60_000, 180_000],
  ['h', 3_600_000, 10_800_000],
  ['days', 86_400_000, 259_200_000],
] as const

/** A rate below this is shown for a longer period than a second. */
const leastPerSecond = 0.1

/** Longer periods of rates, in seconds. */
const periods = [
  ['min', 60],
  ['h', 3600],
  ['day', 86_400],
] as const

/** Unit in which an axis shows its numbers, and the divisor that converts the numbers to it. */
export interface Display {
  readonly unit: string
  readonly divisor: number
}

/** @param most greatest number to be shown */
export function displayOf({ unit }: Unit, most: number): Display {
  const size = Math.abs(most)
  if (unit === 'ms') {
    const [name, divisor] = times.findLast(([, , least]) => size >= least) ?? times[0]
    return { unit: name, divisor }
  }
  if (unit.endsWith('/s') && size > 0 && size < leastPerSecond) {
    const [name, seconds] = periods.find(([, each]) => size * each >= 1) ?? periods[periods.length - 1]
    return { unit: `${unit.slice(0, -1)}${name}`, divisor: 1 / seconds }
  }
  if (/^bytes/.test(unit) && size >= 10_000) {
    const [prefix, divisor] =
      size < 1e7 ? (['k', 1e3] as const) : size < 1e10 ? (['M', 1e6] as const) : (['G', 1e9] as const)
    return { unit: `${prefix}B${unit.slice(5)}`, divisor }
  }
  if (unit === 'share') return { unit: '%', divisor: 0.01 }
  return { unit, divisor: 1 }
}

/** Formats a value in a suitable unit: `12.5 ms`, `1.2 s`, `45%`. */
export function amountText(value: number, of: Unit): string {
  const { unit: units, divisor } = displayOf(of, value)
  const unit = value === divisor ? unitOfOne(units) : units
  return `${number(value / divisor)}${/^[%×/]/.test(unit) ? unit : unit && ` ${unit}`}`
}

/**
 * A range of amounts. The unit is written once if both numbers are readable in it: `1 to 5 s`, `12 ms to 5 s`, `35 to
 * 40%`.
 */
export function rangeText(from: number, to: number, of: Unit): string {
  if (from === to) return amountText(to, of)
  const { divisor } = displayOf(of, to)
  const start = from / divisor
  const isReadable = start === 0 || Math.abs(start) >= 0.1 || divisor === displayOf(of, from).divisor
  return `${isReadable ? number(start) : amountText(from, of)} to ${amountText(to, of)}`
}

/** Position on an axis: an amount, a percentile, or a name. */
export function placeText(value: number, axis: Axis): string {
  if (axis.names) return axis.names[value] ?? ''
  return axis.scale === 'share' ? percentileText(value) : amountText(value, axis)
}

/** A range on an axis: amounts, percentiles or names. */
export const placesText = (from: number, to: number, axis: Axis): string =>
  axis.names || axis.scale === 'share'
    ? `${placeText(from, axis)} to ${placeText(to, axis)}`
    : rangeText(from, to, axis)

/** Formats a fraction as a percentile: `p50`, `p99.9`. */
export const percentileText = (share: number): string =>
  `p${Number((100 * share).toFixed(share > 0.999 ? 4 : share > 0.99 ? 2 : 1))}`

/** Axis title with the displayed unit: `latency (ms)`. If label and unit say the same, only one of them is used. */
export function axisTitle({ label, unit }: Axis, shown = unit): string {
  if (!shown || (label.endsWith('per second') && shown.endsWith('/s'))) return label
  if (label === 'per second') return `per ${shown.slice(1)}`
  return shown.replace(/\/\w+$/, '') === label ? shown : `${label} (${shown})`
}
