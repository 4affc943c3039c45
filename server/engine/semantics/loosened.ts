/**
 * A model without `fifo` or without its timing has all runs of the declared one, but not all of its views. A function of
 * the state that could tell the two apart is refused, so it fails in every search, as any other faulty function does.
 */
import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { refusal } from '../../../protocols/model/refusal.js'
import type { Restriction } from '../../common/report/report.js'

export interface Loosened extends Protocol {
  /** `undefined` in the declared model. */
  readonly without?: readonly Restriction[]
}

export const isLoosened = ({ without }: Loosened): boolean => without !== undefined

/** Why a protocol's timing or FIFO order cannot be dropped; `undefined` if it can, or if the protocol has none. */
export const whyNotDroppable = {
  timing: ({ timing }: Protocol): string | undefined =>
    timing.kind !== 'asynchronous' && timing.skew !== undefined ? 'machines may read clocks (`skew`)' : undefined,
  fifo({ network, capacity }: Protocol): string | undefined {
    if (network.connections) return 'connections need `fifo`'
    return capacity && network.order === 'fifo' ? 'what a full queue rejects depends on `fifo`' : undefined
  },
}

export class ViewDiffers extends ProtocolError {
  constructor(readonly part: 'messages' | 'stabilised') {
    super(`\`${part}\` is not the same in the declared model`)
  }
}

/** Both models have as many messages in flight, unless the looser one keeps them in a set. Their order differs. */
export function refuseMessages({ without, network }: Loosened, what: 'count' | 'contents'): void {
  const isOtherNetwork = without?.some((each) => each !== 'from')
  if (isOtherNetwork && (what === 'contents' || (network.order !== 'fifo' && network.duplication === 'unbounded')))
    throw refusal(new ViewDiffers('messages'))
}

export const hidesStabilised = ({ without }: Loosened): boolean => without?.includes('timing') ?? false

export const hiddenStabilised: PropertyDescriptor = {
  get() {
    throw refusal(new ViewDiffers('stabilised'))
  },
}
