/** The sources with which each long part has passed. The file is written after each part, so a stopped run can resume. */
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { repository } from '../../../scripts/locations.mjs'

/** @param {string} root of a git checkout that ignores `artifacts` */
export function openJournal(root = repository) {
  const file = path.join(root, 'artifacts', 'passed.json')
  const passed = fs.existsSync(file) ? JSON.parse(fs.readFileSync(file, 'utf8')) : {}
  const sources = digestOfSources(root)
  return {
    hasPassed: ({ name }) => passed[name] === sources,

    write({ name }, { failed }) {
      passed[name] = failed === 0 ? sources : undefined
      fs.mkdirSync(path.dirname(file), { recursive: true })
      fs.writeFileSync(file, `${JSON.stringify(passed, undefined, 2)}\n`)
    },
  }
}

/** Includes uncommitted changes, but no ignored files. */
function digestOfSources(root) {
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard']
  const listed = execFileSync('git', args, { cwd: root, encoding: 'utf8', maxBuffer: 2 ** 26 }).split('\0')
  const hash = createHash('sha256')
  for (const name of listed.sort()) {
    const file = path.join(root, name)
    if (fs.statSync(file, { throwIfNoEntry: false })?.isFile()) hash.update(`${name}\0`).update(fs.readFileSync(file))
  }
  return hash.digest('hex').slice(0, 8)
}
