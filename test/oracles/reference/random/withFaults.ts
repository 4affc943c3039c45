/** Adds faults to a random protocol without a draw, so that seeds keep their protocols. `choice` selects their options. */
import type { Faults, Network } from '../../../../protocols/model/index.js'

interface Spec {
  readonly roles: readonly unknown[]
  readonly network: Network
  readonly faults: Faults
}

/** Sets whether the crashes and the partitions of a protocol, if it has any, lose messages. */
export function withLosses<S extends Pick<Spec, 'faults'>>(
  spec: S,
  ofCrash: boolean | undefined,
  ofPartition: boolean | undefined,
): S {
  const { crash, partition } = spec.faults
  const faults = {
    ...spec.faults,
    crash: crash && { ...crash, losesMessages: ofCrash },
    partition: partition && { ...partition, losesMessages: ofPartition },
  }
  return { ...spec, faults }
}

/** The values of `losesMessages`, each as often as it is drawn. */
export const lossOptions = [undefined, false, undefined, true, undefined] as const

/** Gives `losesMessages` any value, and most often none. */
export function withAnyLosses<S extends Spec>(spec: S): S {
  const choice = JSON.stringify(spec.roles).length
  const [ofCrash, ofPartition] = [choice, Math.floor(choice / lossOptions.length)].map(
    (each) => lossOptions[each % lossOptions.length],
  )
  return withLosses(spec, ofCrash, ofPartition)
}

const crashLimits = [{ max: 'unbounded', maxDown: 1 }, { max: 'unbounded' }, { max: 2, maxDown: 1 }] as const

export const withEndlessCrashes = <S extends Spec>(spec: S, choice: number): S => ({
  ...spec,
  faults: { ...spec.faults, crash: { ...spec.faults.crash, ...crashLimits[choice % crashLimits.length] } },
})

const breakLimits = [{ max: 1 }, 'unbounded', { max: 2 }, 'unbounded', undefined] as const

const overlaps = [undefined, true, ['p'], false, true, ['p']] as const

/** With connections, and without what they exclude. The caller removes the timing. */
export function connected<S extends Spec>(spec: S, choice: number): S {
  const { crash } = spec.faults
  const between = choice % 4 === 0 ? [['p', spec.roles.length > 1 ? 'q' : 'p1']] : undefined
  const connections = {
    between,
    breaks: breakLimits[choice % breakLimits.length],
    overlap: overlaps[choice % overlaps.length],
  }
  return {
    ...spec,
    network: { ...spec.network, order: 'fifo', loss: undefined, duplication: undefined, connections },
    faults: { ...spec.faults, byzantine: undefined, crash: crash && { ...crash, midStep: undefined } },
    membership: undefined,
    capacity: undefined,
  }
}
