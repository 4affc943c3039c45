/** What `npm test` and `npm run test:slow` try of each law. The types of the tables demand a row for every law. */
import {
  type LawName,
  seedOfApplications,
  seedOfBrowsers,
  seedOfDeadEnds,
  seedOfHandlers,
  seedOfStores,
  seedOfSyncs,
  seedOfWrites,
} from '../laws.js'
import { testLaw } from './testLaw.js'

/** The test file that runs a law. There are several, so that they can run side by side. */
type File = 'laws' | 'runs' | 'searches'

/** This seed has connections and endless crashes. */
const seedOfConnections = 2

/** For `npm test`: a seed whose protocols take little time, and the number of them to compare. */
const samples: Record<LawName, readonly [seed: number, compared: number]> = {
  moreBehaviour: [seedOfBrowsers, 3],
  declaredFaults: [seedOfConnections, 3],
  lessBehaviour: [5, 1],
  doubts: [seedOfHandlers, 3],
  runsAreRuns: [seedOfApplications, 3],
  counterexamples: [seedOfWrites, 2],
  fairness: [seedOfHandlers, 2],
  from: [seedOfHandlers, 1],
  neutralOptions: [seedOfDeadEnds, 1],
  remembered: [seedOfHandlers, 1],
  messageSets: [0, 1],
  scheduler: [seedOfHandlers, 1],
  eachStrategy: [0, 1],
  bounds: [seedOfHandlers, 1],
  idleTime: [0, 1],
  goodWeather: [seedOfHandlers, 1],
  drawnStarts: [0, 1],
  deviationScope: [seedOfSyncs, 3],
  macroSteps: [seedOfHandlers, 3],
  retries: [0, 2],
  regressionCells: [0, 4],
  randomRuns: [seedOfConnections, 4],
  fixes: [0, 1],
  tableRows: [0, 2],
  lostMessages: [0, 2],
  prematureTimeouts: [0, 4],
  explanations: [0, 2],
}

/** For the slow tests: the number of protocols to compare, by seed. */
const shortTrials: Record<LawName, readonly [File, Record<number, number>]> = {
  moreBehaviour: ['laws', { 0: 6, [seedOfConnections]: 3, [seedOfSyncs]: 3, [seedOfHandlers]: 3, [seedOfDeadEnds]: 3 }],
  declaredFaults: ['laws', { 0: 12, [seedOfHandlers]: 3 }],
  lessBehaviour: ['laws', { 5: 6 }],
  doubts: ['laws', { 0: 1 }],
  runsAreRuns: ['runs', { 0: 12, [seedOfWrites]: 4, [seedOfHandlers]: 3, [seedOfStores]: 3 }],
  counterexamples: ['runs', { 0: 8, [seedOfConnections]: 3, [seedOfHandlers]: 3, [seedOfStores]: 2 }],
  fairness: ['runs', { 0: 13 }],
  from: ['runs', { 0: 5, [seedOfHandlers]: 3 }],
  neutralOptions: ['searches', { 0: 15, [seedOfHandlers]: 3, [seedOfDeadEnds]: 3 }],
  remembered: ['searches', { 0: 5, [seedOfHandlers]: 3 }],
  messageSets: ['searches', { 0: 12, [seedOfHandlers]: 3 }],
  scheduler: ['searches', { 0: 20, [seedOfHandlers]: 3 }],
  eachStrategy: ['searches', { 0: 8 }],
  bounds: ['searches', { 0: 6, [seedOfHandlers]: 2 }],
  idleTime: ['laws', { 0: 3, [seedOfHandlers]: 1 }],
  goodWeather: ['runs', { 5: 2 }],
  drawnStarts: ['runs', { 0: 3 }],
  deviationScope: ['searches', { 0: 6, [seedOfConnections]: 3, [seedOfHandlers]: 2 }],
  macroSteps: ['searches', { 0: 19, [seedOfSyncs]: 3 }],
  retries: ['runs', { 0: 12, [seedOfConnections]: 4, [seedOfHandlers]: 3 }],
  regressionCells: ['runs', { 0: 20, [seedOfConnections]: 6, [seedOfHandlers]: 4 }],
  randomRuns: ['runs', { 0: 30, [seedOfConnections]: 8, [seedOfSyncs]: 6, [seedOfWrites]: 4, [seedOfHandlers]: 4 }],
  fixes: ['searches', { 0: 8, [seedOfHandlers]: 2 }],
  tableRows: ['searches', { 0: 10, [seedOfHandlers]: 3 }],
  lostMessages: ['laws', { 0: 12, [seedOfHandlers]: 3 }],
  prematureTimeouts: ['laws', { 0: 20, [seedOfConnections]: 5, [seedOfHandlers]: 3 }],
  explanations: ['runs', { 0: 4, [seedOfHandlers]: 2 }],
}

export function testSamples(): void {
  for (const [name, [seed, compared]] of Object.entries(samples)) testLaw(name as LawName, { compared }, seed)
}

export function testLawsOf(wanted: File): void {
  for (const [name, [file, bySeed]] of Object.entries(shortTrials)) {
    if (file !== wanted) continue
    for (const [seed, compared] of Object.entries(bySeed)) testLaw(name as LawName, { compared }, Number(seed))
  }
}
