/** Validation of a frontier's options. */
import type { EventFrom } from 'xstate'
import type { Machines, Protocol } from '../../../protocols/model/index.js'
import { propertiesOf } from '../../../protocols/model/simulation/validation.js'
import { timerNames } from '../../../protocols/model/validation/environmentValidation.js'
import { byName, type Fields, listOf, object, whole } from '../../../protocols/model/validation/shape.js'
import type { Budgets } from '../../common/report/frontier.js'
import { type CheckOptions, explorationFields, type Limits, type Reductions } from '../../engine/search/index.js'

/** Validation of budgets. */
const budgets = (protocol: Protocol): Fields<UpTo> => {
  const amount = whole(0)
  const inputs = Object.values(protocol.inputs).flatMap((each) => (each ?? []).map(({ event }) => event.type))
  return {
    crash: amount,
    loss: amount,
    duplication: amount,
    partition: amount,
    byzantine: amount,
    timers: byName(timerNames(protocol), amount),
    inputs: byName(
      { known: Object.keys(protocol.nodes), lack: 'is not a role' },
      byName({ known: inputs, lack: 'is not an input of the protocol' }, amount),
    ),
  }
}

/** Validation of a frontier's options. */
export const frontierFields = (protocol: Protocol): Fields<FrontierOptions> => ({
  ...explorationFields(protocol),
  upTo: object(budgets(protocol)),
  expect: byName(propertiesOf(protocol), listOf(object(budgets(protocol)))),
})

/** The largest budgets that are tried: see {@link FrontierOptions.upTo}. */
export interface UpTo<R extends Machines = Machines> extends Omit<Budgets, 'inputs'> {
  /** Largest budgets of inputs, by role and by type of event. */
  readonly inputs?: { readonly [K in keyof R]?: { readonly [E in EventFrom<R[K]>['type']]?: number } }
}

/** Options of a frontier: the budgets to try, the limits of each check, and the expected result. */
export interface FrontierOptions<R extends Machines = Machines, P extends string = string>
  extends Limits,
    Pick<CheckOptions<P>, 'memory' | 'threads' | 'only' | 'signal' | 'progress'> {
  /**
   * Largest budgets to try. Each budget is tried from 0 up to its number; all others stay as the protocol declares
   * them. Default: 2 for each fault that the protocol declares.
   *
   * @example upTo: { crash: 2, loss: 3, timers: { election: 2 }, inputs: { server: { propose: 2 } } }
   */
  readonly upTo?: UpTo<R>
  /**
   * Wall time of all checks together, in seconds. Budgets that are undecided by then are reported as
   * unknown. Default: unlimited.
   */
  readonly seconds?: number
  /** See `check`. */
  readonly reductions?: Reductions
  /**
   * Expected least budgets that break the property, or that reach the state of a `reachable` property. An empty
   * list: no budgets of the box do.
   *
   * @example expect: { 'no write is lost': [{ crash: 2 }, { crash: 1, loss: 1 }] }
   */
  readonly expect?: { readonly [K in P]?: readonly UpTo<R>[] }
}
