import { mainLessons, subject } from './notebooks.js'
import { testRun } from './runs.js'

for (const name of subject ? [subject] : mainLessons) testRun(name)
