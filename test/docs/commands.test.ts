/** The manual of the command line says what the table of commands says. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { commandNames, listedOptions, rowOf, usageOf } from '../../server/frontends/terminal/arguments/table.js'
import { blocksOf, root } from './pages.js'

const page = 'docs/command-line.md'
const text = readFileSync(join(root, page), 'utf8')
const options = commandNames.flatMap(listedOptions)
const spellings = options.flatMap(([name, { short, value }]) =>
  [`--${name}`, ...(short ? [`-${short}`] : [])].map((flag) => (value ? `${flag} ${value}` : flag)),
)

test('the manual lists the commands', () => {
  assert.deepEqual(
    blocksOf(page)[0]?.text.replace(/ +#/g, ' #').split('\n'),
    commandNames.map((name) => `npx ${usageOf(name)} # ${rowOf(name).summary}`),
  )
})

test('the manual explains each option, and its tables have no others', () => {
  assert.deepEqual(
    spellings.filter((spelling) => !text.includes(`\`${spelling}\``)),
    [],
  )
  const firstCells = text.match(/^\| `-.*? \|(?!.*\n\|---)/gm) ?? []
  const inTables = firstCells.flatMap((cell) => cell.match(/(?<=`)-[^`]+/g) ?? [])
  assert.ok(inTables.length > 20)
  assert.deepEqual(
    inTables.filter((spelling) => !spellings.includes(spelling)),
    [],
  )
})

test('the manual has the default of each option that it has in a table', () => {
  for (const [name, option] of options) {
    const row = text.split('\n').find((line) => line.startsWith(`| \`--${name} `))
    if (row && option.default) assert.ok(row.split(' | ').at(-1)?.includes(option.default), row)
  }
})
