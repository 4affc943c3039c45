/** Each case study has no type error, and gets the results that its text describes. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import type { RunDocument } from '../../../server/frontends/terminal/result.js'
import { cli } from '../../bundles.js'
import { studies, studyFile } from './studies.js'

for (const { name } of studies.notebooks)
  test(name, () => {
    const command = [cli, 'run', '--no-cache', '--json', '--types', 'fail', studyFile(name)]
    const { status, stdout, stderr } = spawnSync(process.execPath, command, { encoding: 'utf8', maxBuffer: 2 ** 28 })
    assert.equal(status, 0, stderr)
    const { notebooks }: RunDocument = JSON.parse(stdout)
    const [bug, fix, bugInScopeOfFix] = notebooks[0].checks
    assert.equal(bug.verdict, 'violated')
    // A bound or an incomplete search can hide the bug, so the study must find it again in that scope.
    if (fix.verdict !== 'holds' || fix.bounds || bugInScopeOfFix) assert.equal(bugInScopeOfFix?.verdict, 'violated')

    const text = readFileSync(studyFile(name), 'utf8').replace(/\s+/g, ' ')
    const [{ trace }] = Object.values(bug.properties)
    const claims = [`The counterexample has ${trace?.steps.length} steps`, `**${fix.verdict}**`]
    const mishaps = fix.verdict === 'unknown' && fix.established?.mishaps
    if (mishaps) claims.push(`no violation with at most ${mishaps} [mishap`)
    for (const claim of claims) assert.ok(text.includes(claim), `The text should say "${claim}".`)
  })
