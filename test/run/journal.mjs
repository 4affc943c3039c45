/** test/long.json: the latest run of each long part. It is written after each part, so a stopped run can resume. */
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { repository } from '../../scripts/locations.mjs'
import { costOf } from './costs.mjs'

const journalFile = 'test/long.json'

/** @param {string} root of a git checkout */
export function openJournal(root = repository) {
  const file = path.join(root, journalFile)
  const runs = fs.existsSync(file) ? JSON.parse(fs.readFileSync(file, 'utf8')) : {}
  const commit = git(root, 'rev-parse', '--short=8', 'HEAD').trim()
  const sources = digestOfSources(root)
  const passedAt = ({ name }) => (runs[name]?.outcome === 'passed' ? Date.parse(runs[name].ended) : 0)
  return {
    hasPassed: (part) => passedAt(part) > 0 && runs[part.name].sources === sources,

    /** The parts that have not passed for longest, until their costs reach `cpuSeconds`. They keep their order. */
    mostOverdue(parts, cpuSeconds) {
      const chosen = new Set()
      let spent = 0
      for (const part of parts.toSorted((one, other) => passedAt(one) - passedAt(other))) {
        if (spent >= cpuSeconds) break
        chosen.add(part)
        spent += costOf(part)
      }
      return parts.filter((part) => chosen.has(part))
    },

    write({ name }, { failed, seconds }) {
      const outcome = failed === 0 ? 'passed' : 'failed'
      runs[name] = { outcome, seconds: Math.round(seconds), ended: new Date().toISOString(), commit, sources }
      const lines = Object.keys(runs).map((each) => `  ${JSON.stringify(each)}: ${JSON.stringify(runs[each])}`)
      fs.writeFileSync(file, `{\n${lines.sort().join(',\n')}\n}\n`)
    },
  }
}

const git = (cwd, ...args) => execFileSync('git', args, { cwd, encoding: 'utf8', maxBuffer: 2 ** 26 })

/** Includes uncommitted changes, but not the files that a test run writes. */
function digestOfSources(root) {
  const listed = git(root, 'ls-files', '-z', '--cached', '--others', '--exclude-standard').split('\0')
  const hash = createHash('sha256')
  for (const name of listed.filter((name) => name !== journalFile && name !== 'test/times.json').sort()) {
    const file = path.join(root, name)
    if (fs.statSync(file, { throwIfNoEntry: false })?.isFile()) hash.update(`${name}\0`).update(fs.readFileSync(file))
  }
  return hash.digest('hex').slice(0, 8)
}
