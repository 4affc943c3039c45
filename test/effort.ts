/**
 * Says which run a test belongs to. A file with long or scaled tests takes `test` from here, so that the long tests do
 * not repeat the others.
 */
import { test as nodeTest, type TestContext } from 'node:test'
import { withLastingPatches } from '../server/engine/confinement/patches.js'

type Body = (context: TestContext) => unknown

/**
 * Many tests call parts of the engines, which are slow unless the patches stay between steps, as they do in a check. A test
 * is no check itself, because a check watches the outside data of every protocol that it has met.
 */
const run = (body: Body, context: TestContext) => withLastingPatches(async () => body(context))

export const isLong = Boolean(process.env.PROTOCOL_NOTEBOOK_LONG)

/** Name of the running test, if the long tests leave it out. */
let shortTestName: string | undefined

/** Declares a test of the file's own suite. */
export function test(name: string, body: Body): void {
  if (isLong) return
  nodeTest(name, async (context) => {
    shortTestName = name
    try {
      await run(body, context)
    } finally {
      shortTestName = undefined
    }
  })
}

/** Declares a test of `npm run test:long`: a costly case of a feature that `npm test` covers with a cheap one. */
export function longTest(name: string, body: Body): void {
  if (isLong) scaledTest(name, body)
}

/** Declares a test of both runs, which takes its size from `effort` or `trials`. */
export function scaledTest(name: string, body: Body): void {
  nodeTest(name, async (context) => {
    await run(body, context)
  })
}

/** @returns `few` in the file's own suite, and `many` in `npm run test:long` */
export function effort<T>(few: T, many: T): T {
  if (shortTestName)
    throw new Error(`The large case of "${shortTestName}" would never run. Declare it with scaledTest.`)
  return isLong ? many : few
}

/** Number of random trials: a fifth of `many` outside the long tests. */
export const trials = (many: number): number => effort(Math.ceil(many / 5), many)
