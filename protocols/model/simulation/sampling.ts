/**
 * Draws from distributions. Uses only exact arithmetic, {@link ln} and {@link exp}, so that the numbers are the same on
 * every machine.
 */
import { type Range, uniform } from '../timing.js'
import type { Distribution } from './distribution.js'

interface Random {
  /** At least 0, and less than 1. */
  unit(): number
  below(count: number): number
}

/** Draws with `Math.random()`, for machines that run outside of checks and simulations. */
export const drawUnseeded = (distribution: Distribution): number =>
  samplerOf(distribution)({ unit: () => Math.random(), below: (count) => Math.floor(count * Math.random()) })

/** Draws a number, 0 or more. */
export type Sampler = (random: Random) => number

/** Sampler of a distribution. */
export function samplerOf(distribution: Distribution): Sampler {
  if (typeof distribution === 'number') return () => distribution
  switch (distribution.kind) {
    case 'constant':
      return () => distribution.value
    case 'uniform':
      return (random) => distribution.min + (distribution.max - distribution.min) * random.unit()
    case 'normal':
      return (random) => Math.max(0, distribution.mean + distribution.deviation * standardNormal(random))
    case 'logNormal':
      return (random) => distribution.median * exp(distribution.sigma * standardNormal(random))
    case 'exponential':
      return (random) => -distribution.mean * ln(1 - random.unit())
    case 'pareto':
      return (random) => distribution.least * exp(-ln(1 - random.unit()) / distribution.shape)
    case 'empirical':
      return empirical(distribution.values, distribution.interpolate)
  }
}

/** Range that contains about 99.99% of a distribution's values; `undefined` if the values are discrete. */
export function spanOf(distribution: Distribution): Span | undefined {
  if (typeof distribution === 'number') return { least: distribution, most: distribution }
  switch (distribution.kind) {
    case 'constant':
      return { least: distribution.value, most: distribution.value }
    case 'uniform':
      return { least: distribution.min, most: distribution.max }
    case 'normal': {
      const { mean, deviation } = distribution
      return { least: Math.max(0, mean - 4 * deviation), most: Math.max(0, mean + 4 * deviation) }
    }
    case 'logNormal': {
      const { median, sigma } = distribution
      return { least: median * exp(-4 * sigma), most: median * exp(4 * sigma) }
    }
    case 'exponential':
      return { least: 0, most: distribution.mean * tailFactor }
    case 'pareto':
      return { least: distribution.least, most: distribution.least * exp(tailFactor / distribution.shape) }
    case 'empirical': {
      const { values, interpolate } = distribution
      const [least, most] = [Math.min(...values), Math.max(...values)]
      return interpolate || least === most ? { least, most } : undefined
    }
  }
}

/** The smallest range that contains all values. With a tail, however thin, it is infinite. */
export function supportOf(distribution: Distribution): Range {
  if (typeof distribution === 'number') return uniform(distribution, distribution)
  switch (distribution.kind) {
    case 'constant':
      return supportOf(distribution.value)
    case 'uniform':
      return distribution
    case 'normal':
      return distribution.deviation > 0 ? uniform(0, Infinity) : supportOf(Math.max(0, distribution.mean))
    case 'logNormal':
      return distribution.sigma > 0 ? uniform(0, Infinity) : supportOf(distribution.median)
    case 'exponential':
      return uniform(0, distribution.mean > 0 ? Infinity : 0)
    case 'pareto':
      return uniform(distribution.least, Infinity)
    case 'empirical':
      return uniform(Math.min(...distribution.values), Math.max(...distribution.values))
  }
}

/** Range of a distribution's values. */
export interface Span {
  readonly least: number
  readonly most: number
}

/** An exponential variable exceeds this multiple of its mean with a probability of 1 in 10,000. */
const tailFactor = 9.2

function empirical(values: readonly number[], interpolate: boolean): Sampler {
  if (!interpolate) return (random) => values[random.below(values.length)]
  const sorted = [...values].sort((a, b) => a - b)
  return (random) => {
    const place = random.unit() * (sorted.length - 1)
    const below = Math.floor(place)
    const above = sorted[Math.min(below + 1, sorted.length - 1)]
    return sorted[below] + (above - sorted[below]) * (place - below)
  }
}

/**
 * The polar method (Marsaglia and Bray 1964). It makes two numbers; the second one is dropped, because a sampler has no
 * state.
 */
function standardNormal(random: Random): number {
  for (;;) {
    const u = 2 * random.unit() - 1
    const v = 2 * random.unit() - 1
    const s = u * u + v * v
    if (s > 0 && s < 1) return u * Math.sqrt((-2 * ln(s)) / s)
  }
}

// Logarithm and exponential function with the same bits on every machine. ECMAScript leaves their last digits to the
// implementation, and versions of V8 differ in them; sums, products, quotients and square roots are exact by IEEE 754.
// The algorithms are fdlibm's (e_log.c, e_exp.c, Sun Microsystems 1993): errors below one unit in the last place.

const bits = new DataView(new ArrayBuffer(8))

const ln2High = 0.6931471803691238
const ln2Low = 1.9082149292705877e-10

/** The natural logarithm of a positive, normal number. */
export function ln(x: number): number {
  if (!(x > 0)) return x === 0 ? Number.NEGATIVE_INFINITY : Number.NaN
  bits.setFloat64(0, x)
  const high = bits.getInt32(0)
  let k = (high >> 20) - 1023
  const fraction = high & 0xfffff
  // Scales the fraction into sqrt(2)/2 .. sqrt(2).
  const i = (fraction + 0x95f64) & 0x100000
  bits.setInt32(0, fraction | (i ^ 0x3ff00000))
  k += i >> 20
  const f = bits.getFloat64(0) - 1
  const s = f / (2 + f)
  const z = s * s
  const w = z * z
  const even = w * (0.3999999999940942 + w * (0.22222198432149784 + w * 0.15313837699209373))
  const odd = z * (0.6666666666666735 + w * (0.2857142874366239 + w * (0.1818357216161805 + w * 0.14798198605116586)))
  const half = 0.5 * f * f
  return k * ln2High - (half - (s * (half + even + odd) + k * ln2Low) - f)
}

/** e to the power of x. */
export function exp(x: number): number {
  if (x > 709) return x > 709.78 ? Number.POSITIVE_INFINITY : exp(x - 1) * Math.E
  if (x < -708) return 0
  const k = x === 0 ? 0 : Math.round(x * Math.LOG2E)
  const high = x - k * ln2High
  const low = k * ln2Low
  const r = high - low
  const t = r * r
  const c =
    r -
    t *
      (0.16666666666666602 +
        t *
          (-0.0027777777777015593 +
            t * (0.00006613756321437934 + t * (-0.0000016533902205465252 + t * 4.1381367970572385e-8))))
  const y = 1 - (low - (r * c) / (2 - c) - high)
  bits.setInt32(0, (k + 1023) << 20)
  bits.setInt32(4, 0)
  return y * bits.getFloat64(0)
}
