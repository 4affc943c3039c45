/** The law about the words beside a counterexample. */
import { seedOfHandlers, seedOfSyncs, seedOfWrites } from '../laws.js'
import { testLaw } from './testLaw.js'

testLaw('explanations', {
  compared: 25,
  'a checked run': 12,
  'a simulated run': 30,
  'a row': 40,
  'a row after a cut': 200,
  'a listed crash': 12,
  'a folded simulation': 15,
  'a quoted callback': 250,
  'a quoted ?:': 30,
  'a change in place': 30,
  'a payload': 20,
  'a comparison': 1500,
  'a line': 1000,
})
// Seed 2 has connections.
for (const seed of [seedOfSyncs, 2, seedOfWrites, seedOfHandlers]) testLaw('explanations', { compared: 5 }, seed)
