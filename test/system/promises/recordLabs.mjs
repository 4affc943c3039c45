/**
 * Records the labs as a release hands them out, and its grades for a right and a wrong submission:
 * `node test/system/promises/recordLabs.mjs CLONE FOLDER`. FOLDER is `fixtures/RELEASE/labs`.
 */
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { scratchFolder } from '../../../scripts/locations.mjs'
import { gradeLab } from './fixtures/grading.mjs'

const [clone, folder] = process.argv.slice(2).map((each) => path.resolve(each))
const cli = path.join(clone, 'dist/cli.js')
const solutions = path.join(clone, 'test/notebooks/labs/solutions')
const read = (...file) => fs.readFileSync(path.join(...file), 'utf8')

fs.mkdirSync(folder, { recursive: true })
for (const name of fs.readdirSync(solutions)) {
  const scratch = scratchFolder('protocol-notebook-record')
  const handout = path.join(scratch, 'handout')
  execFileSync(process.execPath, [cli, 'handout', path.join(clone, `notebooks/labs/${name}.protocol.md`), handout])
  const files = {
    ...Object.fromEntries(fs.readdirSync(handout).map((file) => [`handout/${file}`, read(handout, file)])),
    'submissions/right.ts': read(solutions, name, fs.readdirSync(path.join(solutions, name))[0]),
    'submissions/starter.ts': `${read(handout, `${name}.ts`)}\n// Not solved.\n`,
  }
  const record = { files, ...gradeLab(cli, scratch, name, files) }
  fs.writeFileSync(path.join(folder, `${name}.json`), `${JSON.stringify(record)}\n`)
  fs.rmSync(scratch, { recursive: true })
}
