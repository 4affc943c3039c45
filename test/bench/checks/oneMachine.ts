import { dials } from '../../models/dials.js'
import type { Workload } from './workloads.js'

/** 279,936 steps of one machine, none of which occurs twice. */
export const oneMachine: Workload = {
  name: 'one-machine-many-states',
  checks: [{ protocol: dials(6), options: {}, expected: 'holds' }],
}
