import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { test } from 'node:test'
import { repository } from '../../../scripts/locations.mjs'
import { installActionlint } from '../../support/host/install.mjs'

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
