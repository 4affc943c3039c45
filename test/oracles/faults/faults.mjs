/**
 * Small faults of the engines, each of which can give a wrong verdict or figure. `npm run test:faults` plants them one
 * at a time.
 *
 * @typedef {object} Fault
 * @property {string} file a TypeScript source, from the root of the repository
 * @property {string} replace text that occurs once in it
 * @property {string} by
 * @property {string} trap a file of `npm test` that imports the engines, such as `test/server/engine/checker/from.test.ts`
 * @property {string} test its test that has to fail, by a wrong verdict and not by a changed count: part of the title
 */

import { blame } from './planted/blame.mjs'
import { chance } from './planted/chance.mjs'
import { compiledSteps } from './planted/compiledSteps.mjs'
import { deviations } from './planted/deviations.mjs'
import { fixes } from './planted/fixes.mjs'
import { forEach } from './planted/forEach.mjs'
import { gate } from './planted/gate.mjs'
import { handlers } from './planted/handlers.mjs'
import { liveness } from './planted/liveness.mjs'
import { liveRuns } from './planted/liveRuns.mjs'
import { lostMessages } from './planted/lostMessages.mjs'
import { oracles } from './planted/oracles.mjs'
import { ownedContexts } from './planted/ownedContexts.mjs'
import { predicates } from './planted/predicates.mjs'
import { prematureTimeouts } from './planted/prematureTimeouts.mjs'
import { proofs } from './planted/proofs.mjs'
import { randomRuns } from './planted/randomRuns.mjs'
import { reductions } from './planted/reductions.mjs'
import { retries } from './planted/retries.mjs'
import { semantics } from './planted/semantics.mjs'
import { simulations } from './planted/simulations.mjs'
import { stepsInPlace } from './planted/stepsInPlace.mjs'
import { traces } from './planted/traces.mjs'

const areas = {
  chance,
  compiledSteps,
  ownedContexts,
  stepsInPlace,
  fixes,
  forEach,
  gate,
  handlers,
  liveness,
  liveRuns,
  lostMessages,
  oracles,
  predicates,
  prematureTimeouts,
  proofs,
  randomRuns,
  reductions,
  retries,
  semantics,
  simulations,
  traces,
  blame,
  deviations,
}

/** @type {Record<string, Fault>} by `AREA/NAME` */
export const faults = Object.fromEntries(
  Object.entries(areas).flatMap(([area, rows]) =>
    Object.entries(rows).map(([name, fault]) => [`${area}/${name}`, fault]),
  ),
)
