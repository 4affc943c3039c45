/** Pairs the faults of a timeline with the entries that end them. */
import type { TimedFault } from '../../../../protocols/model/index.js'

/** By fault: the restart, heal or the like that ends it. A fault that lasts is missing. */
export function repairsIn(timeline: readonly TimedFault[]): Map<TimedFault, TimedFault> {
  const repairs = new Map<TimedFault, TimedFault>()
  const inForce = new Set<TimedFault>()
  for (const entry of timeline) {
    for (const fault of inForce) {
      if (!ends(entry, fault)) continue
      repairs.set(fault, entry)
      inForce.delete(fault)
    }
    if (mayBeEnded(entry)) inForce.add(entry)
  }
  return repairs
}

const mayBeEnded = (entry: TimedFault): boolean =>
  entry.fault === 'slow' ? entry.factor !== 1 : ['crash', 'leave', 'cut', 'poison'].includes(entry.fault)

function ends(entry: TimedFault, fault: TimedFault): boolean {
  switch (entry.fault) {
    case 'restart':
      return fault.fault === 'crash' && fault.node === entry.node
    case 'join':
      return fault.fault === 'leave' && fault.node === entry.node
    case 'slow':
      return fault.fault === 'slow' && fault.node === entry.node && entry.factor === 1
    case 'mend':
    case 'cure':
      return 'id' in fault && fault.id === entry.id
    case 'heal':
      return 'links' in fault
    default:
      return false
  }
}
