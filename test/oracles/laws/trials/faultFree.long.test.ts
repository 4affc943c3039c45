/** The laws about the searches in the fault-free schedule. */
import { seedOfHandlers, seedOfSyncs } from '../laws.js'
import { testLaw } from './testLaw.js'

testLaw('goodWeather', { compared: 100, 'a dead end': 5, 'a loop': 5, 'rising counters': 3, 'a pile': 1 })
testLaw('deviationScope', { compared: 150, 'mishaps, faults, cuts': 10 })
testLaw('drawnStarts', { compared: 40, 'a run': 20, 'no proof': 3 })
// Seed 2 has connections.
for (const seed of [seedOfSyncs, 2, seedOfHandlers]) {
  testLaw('goodWeather', { compared: 25 }, seed)
  testLaw('deviationScope', { compared: 40 }, seed)
  testLaw('drawnStarts', { compared: 6 }, seed)
}
