/** The law about the check after an edit. */
import { seedOfHandlers, seedOfSyncs } from '../laws.js'
import { testLaw } from './testLaw.js'

testLaw('fixes', { compared: 80, 'a fix': 10, 'a rung': 3 })
// Seed 2 has connections.
for (const seed of [seedOfSyncs, 2, seedOfHandlers]) testLaw('fixes', { compared: 15 }, seed)
