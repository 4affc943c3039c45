/** The first quarter of each trial of simulations.slow.test.ts. */
import { test } from 'node:test'
import { mapValues } from 'es-toolkit'
import { testLaws } from './laws.js'
import { tryLaw } from './trial.js'

testLaws(
  (title, body) => test(`in a sample, ${title}`, async () => void (await body())),
  (seed, drawn, law, minimums) =>
    tryLaw(
      seed,
      drawn,
      law,
      mapValues(minimums, (count) => Math.ceil(count / 4)),
    ),
)
