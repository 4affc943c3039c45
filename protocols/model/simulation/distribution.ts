/**
 * Distributions of random numbers for simulations: latencies, service times, pauses between requests. A negative random
 * number becomes 0. The unit depends on the option that uses the distribution, mostly milliseconds.
 */

import type { Range } from '../timing.js'
import { flag } from '../validation/shape.js'
import { validateOptions } from '../validation/validation.js'

/** A constant distribution. See {@link constant}. */
export interface Constant {
  readonly kind: 'constant'
  readonly value: number
}

/** A normal distribution. See {@link normal}. */
export interface Normal {
  readonly kind: 'normal'
  readonly mean: number
  readonly deviation: number
}

/** A log-normal distribution. See {@link logNormal}. */
export interface LogNormal {
  readonly kind: 'logNormal'
  readonly median: number
  readonly sigma: number
}

/** An exponential distribution. See {@link exponential}. */
export interface Exponential {
  readonly kind: 'exponential'
  readonly mean: number
}

/** A Pareto distribution. See {@link pareto}. */
export interface Pareto {
  readonly kind: 'pareto'
  readonly least: number
  readonly shape: number
}

/** A distribution of measured values. See {@link empirical}. */
export interface Empirical {
  readonly kind: 'empirical'
  readonly values: readonly number[]
  readonly interpolate: boolean
}

/** A fixed number or a probability distribution. See also {@link uniform}. */
export type Distribution = number | Constant | Range | Normal | LogNormal | Exponential | Pareto | Empirical

/** A distribution that always yields `value`. */
export const constant = (value: number): Constant => ({ kind: 'constant', value })

/** Normal distribution (the bell curve). Negative values become 0. */
export const normal = (mean: number, deviation: number): Normal => ({ kind: 'normal', mean, deviation })

/**
 * Log-normal distribution, which is typical of latencies in networks.
 *
 * @param shape `sigma`: the standard deviation of the logarithm; or `p99`: the 99th percentile, in the unit of the
 *   median
 * @example logNormal(5, { p99: 40 })
 */
export function logNormal(median: number, shape: { readonly sigma: number } | { readonly p99: number }): LogNormal {
  // 2.3263... is the 99th percentile of the standard normal distribution.
  const sigma = 'sigma' in shape ? shape.sigma : Math.log(shape.p99 / median) / 2.3263478740408408
  // Rounded, because the last digits of `Math.log` may differ between machines.
  return { kind: 'logNormal', median, sigma: Number(sigma.toPrecision(9)) }
}

/** Exponential distribution: the time between events that are independent of each other (a Poisson process). */
export const exponential = (mean: number): Exponential => ({ kind: 'exponential', mean })

/**
 * Pareto distribution, which has a heavy tail: a value is greater than x with probability (least / x) to the power of
 * `shape`.
 *
 * @param shape a smaller number gives a heavier tail; with 1 or less, the mean is infinite
 */
export const pareto = (least: number, shape: number): Pareto => ({ kind: 'pareto', least, shape })

/**
 * Distribution of measured values, all equally likely.
 *
 * @param options `interpolate: true`: values between two neighbouring measured values occur, too. Default: false.
 */
export const empirical = (values: readonly number[], options: { readonly interpolate?: boolean } = {}): Empirical => {
  validateOptions('empirical(values, options)', options, { interpolate: flag })
  return { kind: 'empirical', values, interpolate: options.interpolate ?? false }
}
