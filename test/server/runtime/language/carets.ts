/**
 * Fixtures: cells with the expected problems below their lines.
 *
 *     const n: string = 1
 *           ^ Type 'number' is not assignable
 *
 * The carets stand below the range (on its first line), and the text after them is part of the message.
 */
import type { CellProblem } from '../../../../server/runtime/language/questions.js'

const expectation = /^\s*(\^+) (.+)$/

/** Text of a cell without the expected problems. */
export function textOf(fixture: string): string {
  return fixture
    .split('\n')
    .filter((line) => !expectation.test(line))
    .join('\n')
}

/**
 * A cell with its actual problems, in the form of a fixture. Each message is shortened to the expected part if it
 * contains that part.
 */
export function render(fixture: string, problems: readonly Pick<CellProblem, 'start' | 'end' | 'message'>[]): string {
  const expected = fixture.split('\n').flatMap((line) => expectation.exec(line)?.[2] ?? [])
  let start = 0
  return textOf(fixture)
    .split('\n')
    .flatMap((line) => {
      const end = start + line.length
      const here = problems.filter((problem) => start <= problem.start && problem.start <= end)
      const from = start
      start = end + 1
      return [
        line,
        ...here.map((problem) => {
          const carets = '^'.repeat(Math.max(1, Math.min(problem.end, end) - problem.start))
          const words = expected.find((part) => problem.message.includes(part)) ?? problem.message
          return `${' '.repeat(problem.start - from)}${carets} ${words}`
        }),
      ]
    })
    .join('\n')
}
