/** `check`: verdicts and their reasons. */

export { globalScopes, isInspecting, placeholders } from '../code/standIns.js'
export { markTemporary, tryToRemove, watchTemporaryFiles } from '../search/index.js'
export { refuseConnections } from '../semantics/index.js'
export { withoutEffects } from './actors/withoutEffects.js'
export type { RemoteSearch } from './attempts/loop.js'
export { thresholdsOfTools } from './attempts/scheduler/thresholds.js'
export { type CheckOptions, check, checkWith, type EarlierBug } from './check.js'
export { actorAssumptions, assumptionsOf } from './declared/assumptions.js'
export { protocolCard } from './declared/card.js'
export { overall } from './report.js'
export { sentenceOf } from './sentences.js'
export { forSimulation, ignoredBySimulation } from './sharedOptions.js'
