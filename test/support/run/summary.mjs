/** The end of a test run's output. It repeats the failures, because the last lines are often all that CI shows. */

/** One retry may be due to a busy machine. Each further one counts as a failure. */
const maxRetries = 1

function totalOf(results) {
  const retried = results.flatMap((result) => result.retried)
  const excess = Math.max(0, retried.length - maxRetries)
  const count = (key) => results.reduce((total, result) => total + result[key], 0)
  return { passed: count('passed') - excess, failed: count('failed') + excess, retried }
}

export const isGreen = (results) => totalOf(results).failed === 0

function slowest(what, all, count) {
  const shown = all.toSorted((one, other) => other.seconds - one.seconds).slice(0, count)
  const lines = shown.map(({ name, seconds }) => `${seconds.toFixed(0).padStart(6)} s  ${name}`)
  return lines.length > 0 ? [`\nThe slowest ${what}:`, ...lines] : []
}

export function summarise(results, seconds) {
  const { passed, failed, retried } = totalOf(results)
  const tests = results.flatMap((result) => result.tests ?? [])
  const failures = results.flatMap(({ name, failures = [] }) => failures.map((text) => `\n✗ ${name}: ${text}\n`))
  const retries = retried.length > 0 ? ` (retried: ${retried.join('; ')})` : ''
  const total = `${passed} passed, ${failed} failed${retries}`
  return [
    ...slowest('tests', tests, 10),
    ...slowest('parts', results, 3),
    ...failures,
    `In ${Math.round(seconds)} s:`,
    total,
  ].join('\n')
}
