/** The law about the check after an edit. */
import { seedOfHandlers, seedOfSyncs } from '../laws.js'
import { testLaw } from './testLaw.js'

testLaw('fixes', { compared: 80, 'a fix': 10, 'a bound': 3 })
// Seed 2 has connections.
for (const seed of [seedOfSyncs, 2, seedOfHandlers]) testLaw('fixes', { compared: 15 }, seed)
// In seed 11 a crash has several outcomes. In the others, a lasso or an error ends a random search before its last old
// run.
for (const seed of [11, 21, 42, 43]) testLaw('fixes', { compared: 10 }, seed)
