/** Counters that grow with the events of a run. */
import type { Metric } from '../../../../protocols/model/index.js'
import type { MetricWith } from '../../../common/report/simulation/metrics.js'

/** Indices of the counters. */
export const Counter = {
  sent: 0,
  delivered: 1,
  ignored: 2,
  lost: 3,
  duplicated: 4,
  turnedAway: 5,
  bytes: 6,
  timers: 7,
  inputs: 8,
  refused: 9,
  crashes: 10,
  /** Sum of the times that delivered and lost messages were in flight, in microseconds. It is not reported. */
  messageTime: 11,
} as const

/** Metric of each counter, and the group of measurements to which it belongs. */
const reported = {
  sent: ['messages sent', 'messages'],
  delivered: ['messages delivered', 'messages'],
  ignored: ['messages ignored', 'messages'],
  lost: ['messages lost', 'messages'],
  duplicated: ['messages duplicated', 'messages'],
  turnedAway: ['turned away', 'messages'],
  bytes: ['bytes sent', 'bytes'],
  timers: ['timers fired', 'events'],
  inputs: ['inputs', 'events'],
  refused: ['inputs refused', 'events'],
  crashes: ['crashes', 'events'],
} as const satisfies {
  readonly [Name in Exclude<keyof typeof Counter, 'messageTime'>]: readonly [MetricWith<'count'>, Metric]
}

/** The counters that are reported, by their indices. */
export const counters = (Object.keys(reported) as (keyof typeof reported)[]).map((name) => {
  const [metric, group] = reported[name]
  return { counter: Counter[name], metric, group }
})
