/**
 * Puts a student's answer into the teacher's cell of an exercise. An arrow `←` marks a line of the answer, unless it
 * names the result that a right answer gives, as in `// ← 'holds'`. All other lines stay the teacher's, so a changed
 * check has no effect.
 */

const result = /'(?:holds|unknown|(?:not )?(?:violated|reached|judged))'/g
const namedResults = /^(.*?)\s*\/\/ ← ('[a-z ]+'(?:, '[a-z ]+')*)\s*$/
const namedOptions = /\w+\) \/\/ ← (\{.*\})\s*$/

/** The cell with the expectations that its arrows name. */
export const enterResults = (cell: string): string => cell.split('\n').map(withResults).join('\n')

function withResults(line: string): string {
  const [, code, named] = namedResults.exec(line) ?? []
  if (code === undefined) return line.replace(namedOptions, '$1)')
  const wanted = named.split(', ')
  let skipped = (code.match(result)?.length ?? 0) - wanted.length
  return skipped < 0 ? line : code.replace(result, (old) => (skipped-- > 0 ? old : wanted.shift()!))
}

/**
 * @param given the teacher's cell
 * @param own the student's cell
 * @returns the cell to run; `undefined` if the student has left the answer as it was given
 */
export function withAnswer(given: string, own: string): string | undefined {
  const [lines, written] = [given.split('\n'), own.split('\n')]
  const entered = lines.map(withResults)
  const isAnswer = entered.map((line) => /\/\/ *←/.test(line))
  const partners = align(
    lines.map((line, index) => (isAnswer[index] ? '' : codeOf(line))),
    written.map(codeOf),
  )
  let taken = 0
  const merged = entered.flatMap((line, index) => {
    if (!isAnswer[index]) {
      taken = Math.max(taken, (partners[index] ?? -1) + 1)
      return line
    }
    const end = partners.slice(index).find((partner) => partner !== undefined) ?? written.length
    return written.slice(taken, (taken = end)).filter((each) => each.trim() !== '')
  })
  const [before, after] = [entered, merged].map((each) => each.map(codeOf).join(''))
  return isAnswer.includes(true) && before === after ? undefined : merged.join('\n')
}

/** A line without what a formatter or an editor may change. */
const codeOf = (line: string): string =>
  line
    .replace(/\/\/ *←.*$/, '')
    .replace(/[\s;]/g, '')
    .replaceAll('"', "'")

/** For each given line, the index of the written line that it has become: a diff that also pairs edited lines. */
function align(given: readonly string[], written: readonly string[]): (number | undefined)[] {
  const best = Array.from({ length: given.length + 1 }, () => new Float64Array(written.length + 1))
  for (let i = given.length - 1; i >= 0; i--) {
    for (let k = written.length - 1; k >= 0; k--)
      best[i][k] = Math.max(best[i + 1][k], best[i][k + 1], best[i + 1][k + 1] + likeness(given[i], written[k]))
  }
  let k = 0
  return given.map((line, i) => {
    // An answer may repeat a neighbouring line, such as `}`. So the line after an answer pairs with the last copy.
    const isPartner = () =>
      best[i][k] === best[i + 1][k + 1] + likeness(line, written[k]) &&
      (given[i - 1] !== '' || best[i][k] > best[i][k + 1])
    if (best[i][k] === best[i + 1][k]) return undefined
    while (!isPartner()) k++
    return k++
  })
}

/** Lines that begin with this many equal characters are taken for one line that was edited. */
const minCommonStart = 10

function likeness(given: string, written: string): number {
  if (given === written) return 2 * given.length
  let length = 0
  while (length < given.length && given[length] === written[length]) length++
  return length >= minCommonStart ? length : 0
}
