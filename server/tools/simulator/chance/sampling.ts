/** The simulator's samplers: of distributions, and of a workload's keys. */
import type { Keys } from '../../../../protocols/model/index.js'
import { exp, ln, type Sampler } from '../../../../protocols/model/simulation/sampling.js'
import { bisect } from '../../../common/util/collections.js'

export {
  type Sampler,
  type Span,
  samplerOf,
  spanOf,
  supportOf,
} from '../../../../protocols/model/simulation/sampling.js'

/** Sampler of a workload's keys, with a uniform or Zipf distribution. */
export function keySamplerOf(keys: Keys | undefined): Sampler {
  if (keys === undefined) return () => 0
  const { count } = keys
  if (keys.kind === 'equal') return (random) => random.below(count)
  const upTo = new Float64Array(count)
  let sum = 0
  for (let key = 0; key < count; key++) {
    sum += exp(-keys.exponent * ln(key + 1))
    upTo[key] = sum
  }
  return (random) => {
    const wanted = random.unit() * sum
    return bisect(0, count - 1, (key) => upTo[key] > wanted)
  }
}
