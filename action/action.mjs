/**
 * The first step of action.yml. It reads the inputs from the environment, so that no shell evaluates them, and writes
 * the step's outputs.
 */
import { createHash } from 'node:crypto'
import { appendFileSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'

const { NOTEBOOKS, ARGUMENTS, RESULTS, MATRIX, GITHUB_JOB, GITHUB_OUTPUT, RUNNER_TEMP } = process.env
const root = dirname(import.meta.dirname)
const digest = (content) => createHash('sha256').update(content).digest('hex')

/** Digest of the sources in a folder. */
function digestOfSources(folder) {
  const entries = readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name)
    if (['.git', 'dist', 'node_modules', 'out'].includes(entry.name)) return []
    if (entry.isDirectory()) return `${entry.name}/${digestOfSources(path)}`
    return entry.isFile() ? `${entry.name} ${digest(readFileSync(path))}` : []
  })
  return digest(entries.sort().join('\n'))
}

/** Splits at white space. Quotes at the start of a word, or of the value after `=`, keep white space. */
const words = (text) =>
  [...text.matchAll(/([^\s"'=]*=)?(?:"([^"]*)"|'([^']*)')(?!\S)|\S+/g)].map(([word, option = '', double, single]) =>
    (double ?? single) === undefined ? word : option + (double ?? single),
  )

/** A suffix that differs for each job of a matrix, and that the name of an artifact may have. */
function partOf(matrix) {
  const values = Object.values(matrix ?? {})
  if (values.length === 0) return ''
  const isPlain = values.every((value) => typeof value !== 'object' && /^[\w.-]{1,40}$/.test(value))
  return `-${isPlain ? values.join('-') : digest(JSON.stringify(matrix)).slice(0, 12)}`
}

const part = partOf(JSON.parse(MATRIX || 'null'))
const scratch = mkdtempSync(join(RUNNER_TEMP, 'protocol-notebook-'))
const argumentsFile = join(scratch, 'arguments')
const args = [...words(ARGUMENTS), ...words(NOTEBOOKS)]
writeFileSync(argumentsFile, args.map((word) => `${word}\0`).join(''))

const outputs = {
  dist: join(root, 'dist'),
  // The build contains a native program.
  'build-key': `protocol-notebook-${process.platform}-${process.arch}-${digestOfSources(root).slice(0, 32)}`,
  // Each job, and each use of the action in a job, has results of its own.
  'results-key': `protocol-results-${digest(JSON.stringify([GITHUB_JOB, part, RESULTS, NOTEBOOKS])).slice(0, 16)}`,
  arguments: argumentsFile,
  shards: join(scratch, 'shards'),
  // A name that the workflow has chosen stays as it is.
  name: RESULTS === 'protocol-results' ? RESULTS + part : RESULTS.replace(/\s*\n\s*/g, ''),
}
for (const [name, value] of Object.entries(outputs)) appendFileSync(GITHUB_OUTPUT, `${name}=${value}\n`)
