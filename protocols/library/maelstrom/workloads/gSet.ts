import { protocolOf } from '../protocolOf.js'
import { growingSet } from './growingSet.js'

/** Workload `g-set`: an element added at one node must eventually be in the set of every node. */
export const gSet = protocolOf({
  name: 'Grow-only set',
  count: 3,
  promise: 'every element arrives everywhere',
  ...growingSet({ add: 'add', element: 'element', elements: 'value', mayRepeat: false }),
})
