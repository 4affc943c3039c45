import type { Protocol } from '../../../protocols/model/index.js'
import { unprepared } from '../incidents.js'

const keys = [
  'identity',
  'nodes',
  'initially',
  'network',
  'timing',
  'faults',
  'membership',
  'capacity',
  'inputs',
  'delays',
  'timers',
  'within',
  'growing',
  'properties',
] as const

/** The parts of a protocol that determine its states, and what a search finds in them. */
export const decidingParts = (protocol: Protocol): unknown[] => keys.map((key) => unprepared(protocol)[key])
