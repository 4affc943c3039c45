/** `npm run ceilings` runs the main lessons, and writes new ceilings on their work. Read the difference. */
import { renewCeilings } from './ceilings.js'
import { mainLessons } from './notebooks.js'
import { countedResultsOf } from './results.js'

for (const name of mainLessons) renewCeilings(name, countedResultsOf(name).work)
