/** The inputs with which each long part has passed. The file is written after each part, so a stopped run resumes. */
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { repository } from '../../../scripts/locations.mjs'
import { inputsOf } from './groups.mjs'

const digestOf = (data) => createHash('sha256').update(data).digest('hex').slice(0, 16)

/** @param {string} root of a git checkout that ignores `artifacts` */
export function openJournal(root = repository) {
  const file = path.join(root, 'artifacts', 'passed.json')
  const read = () => (fs.existsSync(file) ? JSON.parse(fs.readFileSync(file, 'utf8')) : {})
  const sources = digestsOfSources(root)
  const digestOfInputs = (part) => {
    const isInput = inputsOf(part)
    return digestOf(JSON.stringify([process.version, sources.filter(([name]) => isInput(name))]))
  }
  return {
    hasPassed: (part) => part.name in read() && read()[part.name] === digestOfInputs(part),

    write(part, { failed }) {
      const passed = { ...read(), [part.name]: failed === 0 ? digestOfInputs(part) : undefined }
      fs.mkdirSync(path.dirname(file), { recursive: true })
      fs.writeFileSync(file, `${JSON.stringify(passed, undefined, 2)}\n`)
    },
  }
}

/** Includes uncommitted changes, but no ignored files. */
function digestsOfSources(root) {
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard']
  const listed = execFileSync('git', args, { cwd: root, encoding: 'utf8', maxBuffer: 2 ** 26 }).split('\0')
  return listed
    .sort()
    .filter((name) => fs.statSync(path.join(root, name), { throwIfNoEntry: false })?.isFile())
    .map((name) => [name, digestOf(fs.readFileSync(path.join(root, name)))])
}
