/** The end of a test run's output. It repeats the failures, because the last lines are often all that CI shows. */

const repeatedCharacters = 4000
const slowestShown = 10
/** One retry may be due to a busy machine. Each further one counts as a failure. */
const maxRetries = 1

function totalOf(results) {
  const retried = results.flatMap((result) => result.retried)
  const excess = Math.max(0, retried.length - maxRetries)
  const count = (key) => results.reduce((total, result) => total + result[key], 0)
  return { passed: count('passed') - excess, failed: count('failed') + excess, retried }
}

export const isGreen = (results) => totalOf(results).failed === 0

function slowestParts(results) {
  const slowest = results.toSorted((one, other) => other.seconds - one.seconds).slice(0, slowestShown)
  return ['The slowest parts:', ...slowest.map(({ name, seconds }) => `${seconds.toFixed(0).padStart(6)} s  ${name}`)]
}

export function summarise(results, seconds) {
  const { passed, failed, retried } = totalOf(results)
  const failures = results
    .filter((result) => result.failed > 0)
    .map(({ name, output }) => `── ${name} has failed. The end of its output:\n${output.slice(-repeatedCharacters)}`)
  const retries = retried.length > 0 ? ` (retried: ${retried.join('; ')})` : ''
  const total = `${passed} passed, ${failed} failed${retries}`
  return [...slowestParts(results), ...failures, `In ${Math.round(seconds)} s:`, total].join('\n')
}
