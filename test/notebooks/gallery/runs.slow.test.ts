import { mainLessons, small } from './notebooks.js'
import { testRun } from './runs.js'

for (const name of small) if (!mainLessons.includes(name)) testRun(name)
