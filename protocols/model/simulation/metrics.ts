/** The metrics of a simulation, and the action with which a machine adds its own. */
import { type AnyEventObject, type EventObject, emit, type MachineContext } from 'xstate'
import { type Args, type Expression, evaluated, type KitAction, madeBy, type Params } from '../actions/action.js'

/**
 * A group of measurements of a simulation:
 * - `messages`: number of messages sent, delivered, ignored, lost, duplicated and turned away, by type and over time,
 *   and number of messages in flight;
 * - `bytes`: number of bytes sent;
 * - `links`: number of messages from each node to each other node;
 * - `transit`: how long messages take;
 * - `events`: number of timers fired, inputs taken and refused, and crashes;
 * - `queues`: for nodes that need time to handle messages: length of the queue, waiting time, and share of the time
 *   that the node works (utilisation);
 * - `states`: time that nodes spend in each state;
 * - `operations`: outcomes of requests and operations, throughput, latency and availability;
 * - `emitted`: events that machines `emit`, and the values that they `measure`;
 * - `scenes`: parts of the run to play back, and the live view.
 */
export type Metric = (typeof allMetrics)[number]

/** Every {@link Metric}. Default of the option `metrics`. */
export const allMetrics = [
  ...(['messages', 'bytes', 'links', 'transit', 'events', 'queues', 'states', 'operations'] as const),
  ...(['emitted', 'scenes'] as const),
] as const

/** Event that {@link measure} emits. A simulation collects it; monitors receive it, too. */
export interface Measured extends EventObject {
  readonly type: 'measure'
  readonly metric: 'counter' | 'gauge' | 'histogram'
  readonly name: string
  readonly value: number
  /**
   * How the gauges of several nodes are aggregated: their sum or their average. `undefined`: each node has its own
   * gauge.
   */
  readonly together?: 'sum' | 'average'
}

/**
 * An action that records a custom metric in a simulation. It uses XState's `emit`. A `counter` adds up its values; a
 * `gauge` is a value over time, for each node; a `histogram` gives percentiles.
 *
 * @param value a number, or a function of `{ context, event }` that returns one. Default: 1.
 * @param options `together`: aggregates the gauges of all nodes into one, their `'sum'` or their `'average'`
 * @example actions: measure('histogram', 'entries in a batch', ({ event }) => event.entries.length)
 */
export function measure<
  C extends MachineContext = MachineContext,
  X extends EventObject = AnyEventObject,
  P extends Params = Params,
  E extends EventObject = never,
>(
  metric: Measured['metric'],
  name: string,
  value: Expression<C, X, E, number> = 1,
  { together }: Pick<Measured, 'together'> = {},
): KitAction<C, X, P, E> {
  const action = emit((args: Args) => ({
    type: 'measure',
    metric,
    name,
    value: evaluated<unknown>(value, args),
    ...(together && { together }),
  }))
  return Object.assign(madeBy('measure', action), { [brand]: { metric, name } }) as unknown as KitAction<C, X, P, E>
}

const brand = Symbol.for('protocol-notebook.measure')

/**
 * Returns the metric and the name of an action that {@link measure} made; `undefined` for other actions. Actions of
 * another copy of the library count, too.
 */
export const measuredBy = (action: unknown): Pick<Measured, 'metric' | 'name'> | undefined =>
  typeof action === 'function' ? (action as { [brand]?: Pick<Measured, 'metric' | 'name'> })[brand] : undefined
