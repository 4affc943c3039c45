/** `explore`: a walk through the behaviours of a protocol, by hand. */

export { adapted } from './adapted.js'
export { breakFrom } from './adversary.js'
export { readGoal } from './condition.js'
export { type ExploreOptions, explore, walkOf } from './explore.js'
export { Inspection, type Scope } from './inspection.js'
export { Walk } from './walk.js'
