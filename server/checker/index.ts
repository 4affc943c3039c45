/** `check` and `frontier`: verdicts and their reasons. */

export { globalScopes, isInspecting, placeholders } from '../code/standIns.js'
export { markTemporary, tryToRemove, watchTemporaryFiles } from '../search/index.js'
export {
  browserStorages,
  createCount,
  forgetItemsOf,
  holdingPatches,
  ImpureError,
  inTask,
  isProvided,
  loadingAssumptions,
  loadingScope,
  noteLoading,
  packageFailures,
  refuseConnections,
  refuseStep,
  running,
} from '../semantics/index.js'
export { withoutEffects } from './actors/withoutEffects.js'
export { SizeAdvisor } from './advice/sizeAdvisor.js'
export { actorAssumptions, assumptionsOf } from './assumptions.js'
export { protocolCard } from './card.js'
export { type CheckOptions, check, checkWith } from './check.js'
export { serveLevels } from './cluster/partitionWorker.js'
export type { Cluster, ResultOf, Store, Task, TaskProgress } from './cluster/tasks.js'
export { frontier } from './frontier/frontier.js'
export type { FrontierOptions, UpTo } from './frontier/options.js'
export { serveHunter } from './hunting/serveHunter.js'
export type { HunterPool } from './hunting/together.js'
export { overall } from './report.js'
export { sentenceOf } from './sentences.js'
export { forSimulation, ignoredBySimulation } from './sharedOptions.js'
