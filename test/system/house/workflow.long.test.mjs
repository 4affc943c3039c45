import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { test } from 'node:test'
import { repository } from '../../../scripts/locations.mjs'
import { installProgram } from '../../../scripts/programs.mjs'

const version = '1.7.12'

function installActionlint() {
  const file = `actionlint_${version}_${process.platform}_${process.arch === 'x64' ? 'amd64' : process.arch}.tar.gz`
  const archiveUrl = `https://github.com/rhysd/actionlint/releases/download/v${version}/${file}`
  const folder = installProgram({ name: 'actionlint', version, archiveUrl })
  return ['bin/actionlint', 'actionlint'].map((name) => path.join(folder, name)).find(fs.existsSync)
}

test("actionlint accepts the project's workflows, and the tutorial's", () => {
  const actionlint = installActionlint()
  const read = (file) => fs.readFileSync(path.join(repository, file), 'utf8')
  const [, ofTutorial] = /```yaml\n(.*?)```/s.exec(read('docs/tutorial.md'))
  const own = fs
    .readdirSync(path.join(repository, '.github/workflows'))
    .map((name) => read(`.github/workflows/${name}`))
  for (const input of [...own, ofTutorial]) {
    const { status, stdout, stderr } = spawnSync(actionlint, ['-'], { input, encoding: 'utf8' })
    assert.equal(status, 0, stdout + stderr)
  }
})
