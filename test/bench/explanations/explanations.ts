/** How often a counterexample names the mistake, and how often the code that it lists has it. */
import { conditionLines } from '../../../server/common/text/conditions.js'
import { isSelected } from '../checks/arguments.js'
import { printHeader, printRow } from '../checks/table.js'
import { killedMutantsOf, protocols } from './mutants.js'
import { showsMistake } from './score.js'

const screen = { width: 120, lines: 24 }
const columns = ['mutants', 'rule named', 'rightly', 'mistake listed', `in ${screen.lines} lines`]
const sums = { 'held out': columns.map(() => 0), others: columns.map(() => 0) }

printHeader('Explanations of killed mutants.', ['protocol', ...columns])
for (const { name, isHeldOut, load } of protocols) {
  const group = isHeldOut ? 'held out' : 'others'
  if (!isSelected(`${name}, ${group}`)) continue
  const counts = columns.map(() => 0)
  for await (const [mutant, trace] of killedMutantsOf(await load())) {
    const { rules = [], conditions = [] } = trace
    const isListed = [...rules, ...conditions].some((each) => showsMistake(each, mutant, trace))
    const fits = conditionLines(trace, screen).length <= screen.lines
    const scores = [true, rules[0], rules[0] && showsMistake(rules[0], mutant, trace), isListed, fits]
    for (const [index, score] of scores.entries()) for (const row of score ? [counts, sums[group]] : []) row[index]++
  }
  printRow([`\`${name}\``, ...counts.map(String)])
}
for (const [group, counts] of Object.entries(sums)) printRow([`**${group}**`, ...counts.map(String)])
