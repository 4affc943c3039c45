/** `check` and `frontier`: verdicts and their reasons. */

export { actorsText } from './actors/actorsText.js'
export { assumptionsOf } from './assumptions.js'
export { protocolCard } from './card.js'
export { type CheckOptions, check, checkWith } from './check.js'
export { serveLevels } from './cluster/serveLevels.js'
export type { Cluster, ResultOf, Store, Task, TaskProgress } from './cluster/tasks.js'
export { frontier } from './frontier/frontier.js'
export type { FrontierOptions, UpTo } from './frontier/options.js'
export { DistantHunter, serveHunter } from './hunting/port.js'
export type { HunterPool } from './hunting/together.js'
export { overall } from './report.js'
export { sentenceOf } from './sentences.js'
