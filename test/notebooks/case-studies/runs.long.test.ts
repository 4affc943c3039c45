/** Each case study has no type error, and gets the results that its text describes. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { sampleEvidence } from '../../../server/common/wording/unknown/evidence.js'
import { situationOf } from '../../../server/common/wording/unknown/situation.js'
import type { RunDocument } from '../../../server/frontends/terminal/result.js'
import { cli } from '../../bundles.js'
import { studies, studyFile } from './studies.js'

for (const { name } of studies.notebooks)
  test(name, () => {
    const command = [cli, 'run', '--no-cache', '--json', '--types', 'fail', studyFile(name)]
    const { status, stdout, stderr } = spawnSync(process.execPath, command, { encoding: 'utf8', maxBuffer: 2 ** 28 })
    assert.equal(status, 0, stderr)
    const { notebooks }: RunDocument = JSON.parse(stdout)
    const [bug, ...others] = notebooks[0].checks
    assert.equal(bug.verdict, 'violated')
    const fixes = others.filter(({ verdict }) => verdict !== 'violated')
    // A bound or an incomplete search can hide the bug, so each must be measured by it, or find it again.
    for (const fix of fixes.filter(({ verdict, bounds }) => verdict !== 'holds' || bounds)) {
      const situation = situationOf(fix, Object.keys(fix.properties)[0])
      const isMeasured = sampleEvidence(situation)?.isStrong && fix.fixes
      assert.ok(isMeasured || others[others.indexOf(fix) + 1]?.verdict === 'violated', fix.protocol)
    }

    const text = readFileSync(studyFile(name), 'utf8').replace(/\s+/g, ' ')
    const [{ trace }] = Object.values(bug.properties)
    const claims = [
      `The counterexample has ${trace?.steps.length} steps`,
      ...fixes.map(({ verdict }) => `**${verdict}**`),
    ]
    for (const claim of claims) assert.ok(text.includes(claim), `The text should say "${claim}".`)
  })
