/** The installed package resumes the checkpoints that each release wrote for a notebook, in another folder. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import path from 'node:path'
import { gunzipSync } from 'node:zlib'
import { readContent } from '../../../out/server/engine/search/checkpoint/fileFormat.js'
import { cli as repositoryCli } from '../../../out/test/bundles.js'
import { longTest, test } from '../../../out/test/effort.js'
import { recordedJson, recordedText, releases } from '../../../out/test/system/promises/releases.js'
import { scratchFolder } from '../../../scripts/locations.mjs'
import { cli, file } from '../package/project.mjs'
import { resultOf, runParcels } from './fixtures/parcels.mjs'

const otherSteps = (text) => text.replace('last = 3', 'last = 1')
/** Only states that the file has already passed violate this invariant. */
const otherInvariant = (text) => text.replaceAll('!== -1', '!== 1')
const otherOptions = [
  { depth: 2 },
  { inFlight: 2 },
  { states: 50 },
  { reductions: { symmetry: true } },
  { order: 'depth-first' },
]

const assertRefused = ({ errors }) => assert.match(errors[0]?.message ?? 'no error', /is of another protocol/)

for (const release of releases) {
  const resultsOf = (build) => recordedJson(release, `checkpoints/${build}/results.json`)

  function resume(build, name, changes) {
    const folder = fs.mkdtempSync(file('parcels-'))
    const packed = Buffer.from(recordedText(release, `checkpoints/${build}/${name}.gz`), 'base64')
    fs.writeFileSync(path.join(folder, name), gunzipSync(packed))
    return runParcels(cli, folder, name, changes)
  }

  function assertResumes(build, name) {
    const { checks, errors } = resume(build, name)
    assert.deepEqual(errors, [])
    assert.deepEqual(checks.map(resultOf), [resultsOf(build)[name]])
  }

  longTest(`${release}: a notebook resumes the checkpoint of a development build`, () =>
    assertResumes('development', 'plain'),
  )

  for (const name of Object.keys(resultsOf('package'))) {
    const declare = ['plain', 'symmetry'].includes(name) ? test : longTest
    declare(`${release}: a notebook resumes the ${name} checkpoint of the package`, () =>
      assertResumes('package', name),
    )

    // This also shows that the file is restored, and not passed over.
    longTest(`${release}: the ${name} checkpoint is refused if a machine takes other steps`, () =>
      assertRefused(resume('package', name, { edit: otherSteps })),
    )

    longTest(`${release}: the ${name} checkpoint is judged by a changed invariant`, () => {
      const { checks, errors } = resume('package', name, { edit: otherInvariant })
      assert.deepEqual(errors, [])
      assert.equal(checks[0].properties['the count is possible'].verdict, 'violated')
    })
  }

  longTest(`${release}: a checkpoint is refused by a check with other options`, () => {
    for (const options of otherOptions) assertRefused(resume('package', 'plain', { options }))
  })
}

test("a stored digest depends neither on the notebook's folder nor on the text of XState", (context) => {
  // Outside a project, the kernel takes the minified XState of its bundle.
  const outside = scratchFolder('protocol-notebook-outside')
  context.after(() => fs.rmSync(outside, { recursive: true }))
  const digestIn = (folder, program) => {
    const edit = (text) => text.replace('count: 2', 'count: 3').replace('<= 9', '<= 9999')
    runParcels(program, folder, 'plain', { edit, options: { seconds: 0.0001 } })
    const descriptor = fs.openSync(path.join(folder, 'plain'))
    const { header } = readContent(descriptor)
    fs.closeSync(descriptor)
    assert.match(header.protocol, /^[\da-f]{64}$/)
    return header.protocol
  }
  assert.equal(digestIn(outside, repositoryCli), digestIn(fs.mkdtempSync(file('parcels-')), cli))
})
