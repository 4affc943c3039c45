/** The installed package grades the labs that each release handed out, as that release did. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import path from 'node:path'
import { longTest } from '../../../out/test/effort.js'
import { recordedFile, recordedJson, releasesSince } from '../../../out/test/system/promises/releases.js'
import { cli, file } from '../package/project.mjs'
import { fieldsMissing } from './fieldsMissing.mjs'
import { gradeLab } from './fixtures/grading.mjs'

const gradesIn = ({ submissions }) =>
  submissions.map(({ name, passed, grades }) => [name, passed, ...grades.map(({ status }) => status)])

const columnsOf = (csv) => csv.split(/\r?\n/)[0].split(',')

for (const release of releasesSince('0.4.0-a9834776')) {
  for (const record of fs.readdirSync(recordedFile(release, 'labs'))) {
    const name = path.basename(record, '.json')

    longTest(`${release}: the lab ${name} gets the same grades, with every column and field`, () => {
      const then = recordedJson(release, `labs/${record}`)
      const now = gradeLab(cli, fs.mkdtempSync(file('lab-')), name, then.files)
      assert.equal(now.code, then.code)
      assert.deepEqual(gradesIn(now.json), gradesIn(then.json))
      for (const [index, submission] of then.json.submissions.entries())
        assert.deepEqual(fieldsMissing(submission, now.json.submissions[index]), [])
      assert.deepEqual(fieldsMissing(then.json, now.json), [])
      assert.deepEqual(
        columnsOf(then.csv).filter((column) => !columnsOf(now.csv).includes(column)),
        [],
      )
    })
  }
}
