/** The installed package accepts what each release stored. test/system/package/installed.slow.test.mjs runs this. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { gunzipSync } from 'node:zlib'
import { effort, isLong, longTest, scaledTest, test } from '../../../out/test/effort.js'
import { recordedFile, recordedJson, releases } from '../../../out/test/system/promises/releases.js'
import { cli, project, run as runInProject } from '../package/project.mjs'
import { fieldsMissing } from './fieldsMissing.mjs'
import { askClerk } from './fixtures/clerk.mjs'
import { bumpyRide, courier, punctual } from './fixtures/courier.mjs'
import { resultOf } from './fixtures/parcels.mjs'

const requireInProject = createRequire(path.join(project, 'package.json'))
const kit = requireInProject('protocol-notebook')
const xstate = requireInProject('xstate')
const run = (...args) => runInProject('node', cli, ...args)

/** Most traces are the same, byte for byte, in several releases. */
const seen = new Set()
function isNew(...files) {
  const texts = JSON.stringify(files.map((each) => fs.readFileSync(each, 'utf8')))
  return !seen.has(texts) && Boolean(seen.add(texts))
}

for (const version of releases) {
  fs.cpSync(recordedFile(version, ''), path.join(project, version), { recursive: true })
  const file = (name) => path.join(project, version, name)
  const read = (name) => recordedJson(version, name)
  const of = (what) => `${version}: ${what}`
  /** `npm test` tries the costly files of the latest release only. */
  const testIfLatest = version === releases.at(-1) ? scaledTest : longTest

  testIfLatest(of('a notebook comes to the same verdicts, and its JSON has every field'), () => {
    const notebook = file('ping-pong.protocol.md')
    // All releases have the same notebook, so its types are checked once.
    const types = isLong && version === releases[0] ? [] : ['--types', 'ignore']
    const { out, code } = run('run', '--json', '--no-cache', ...types, notebook)
    assert.equal(code, 0)
    const [then, now] = [read('run.json'), JSON.parse(out)]
    assert.deepEqual(fieldsMissing(then, now), [])
    const verdicts = ({ notebooks }) =>
      notebooks[0].checks.map(({ properties, asExpected, statistics }) => [
        asExpected,
        statistics.distinct,
        ...Object.values(properties).map(({ verdict }) => verdict),
      ])
    assert.deepEqual(verdicts(now), verdicts(then))
  })

  testIfLatest(of('exported traces are read, whatever their format'), () => {
    const names = fs.readdirSync(file('traces')).filter((name) => !name.endsWith('.trace.json'))
    assert.equal(names.length, 8)
    for (const name of effort(names.slice(0, 1), names)) {
      if (!isNew(file('ping-pong.protocol.md'), file(`traces/${name}`))) continue
      const { out, errors } = run('validate', '--json', file('ping-pong.protocol.md'), file(`traces/${name}`))
      const [said] = JSON.parse(out).notebooks[0].checks
      assert.equal(said.properties['the log is a behaviour of the model'].verdict, 'holds', name + errors)
    }
  })

  async function assertResumes(protocol, searchFile, resultFile) {
    const checkpoint = file(`${searchFile}.checkpoint`)
    fs.writeFileSync(checkpoint, gunzipSync(Buffer.from(fs.readFileSync(file(searchFile), 'utf8'), 'base64')))
    const expected = read(resultFile)
    // A later release may decide an `unknown`.
    for (const [name, verdict] of Object.entries(expected.verdicts))
      if (verdict === 'unknown') expected.verdicts[name] = recordedJson(releases.at(-1), resultFile).verdicts[name]
    assert.deepEqual(resultOf(await kit.check(protocol, { checkpoint })), expected)
  }

  longTest(of('a search goes on from its file'), () => assertResumes(courier(kit, xstate), 'search.gz', 'check.json'))

  test(of('a recorded timeline is gone through again'), async () => {
    const { seed, timeline } = read('timeline.json')
    assert.ok(timeline.length > 5)
    const { ridden, world } = bumpyRide(kit, courier(kit, xstate))
    const { run } = await kit.simulate(ridden, { scenario: kit.scenario(ridden, { ...world, timeline }), seed })
    assert.deepEqual(JSON.parse(JSON.stringify(run?.timeline)), timeline)
  })

  // The first release had neither `cover` nor `node`, and only one of its checkpoints is recorded.
  if (version === '0.1.0') continue

  longTest(of('a search with liveness properties goes on from its file'), () =>
    assertResumes(punctual(courier(kit, xstate)), 'liveness-search.gz', 'liveness-check.json'),
  )

  test(of('the traces of cover are taken again, and need no others'), async () => {
    const folder = file('cover')
    const { verdict, properties } = await kit.cover(courier(kit, xstate), { folder })
    const kept = fs.readdirSync(recordedFile(version, 'cover'))
    assert.equal(verdict, 'holds')
    assert.deepEqual(
      missing(
        kept,
        Object.keys(properties).map((name) => `${name}.jsonl`),
      ),
      [],
    )
    assert.deepEqual(fs.readdirSync(folder), kept)
  })

  longTest(of('a node finds its durable keys'), () => {
    assert.equal(askClerk(cli, file('node'), { type: 'read' }).text, 'Ada Bo -Infinity')
  })

  // This release had neither `doubt` nor `history`.
  if (version === '0.1.0-c3e5aa13') continue

  testIfLatest(of('doubt accepts the names of mutants that a notebook expects, and its JSON has every field'), () => {
    const { out, code } = run('run', '--json', '--no-cache', '--types', 'ignore', file('door.protocol.md'))
    assert.equal(code, 0, out)
    const [then, now] = [read('doubt.json'), JSON.parse(out)]
    assert.deepEqual(fieldsMissing(then, now), [])
    const fates = ({ notebooks }) => notebooks[0].doubts[0].mutants.map(({ name, outcome }) => `${name}: ${outcome}`)
    assert.deepEqual(
      fates(now),
      fates(then).map((fate) => fate.replace('stateIn2', 'stateIn')),
    )
  })

  test(of('a history is still violated, and its JSON has every field'), () => {
    const { out, code } = run('history', '--json', '--model', 'register', file('history.edn'))
    assert.equal(code, 1)
    assert.deepEqual(fieldsMissing(read('history.json'), JSON.parse(out)), [])
  })

  // This release had neither records of assumptions nor proofs.
  if (version === '0.2.0-cbde541b') continue

  longTest(of('every assumption has its record, and the JSON of a proof has every field'), () => {
    const { out, code } = run('run', '--json', '--no-cache', '--types', 'ignore', file('ballot.protocol.md'))
    assert.equal(code, 0, out)
    const [then, now] = [read('ballot.json'), JSON.parse(out)].map(({ notebooks }) => notebooks[0].checks)
    assert.ok(then[0].properties['one leader'].proof.reasons.length > 0)
    for (const [index, check] of then.entries()) {
      assert.deepEqual(fieldsMissing(check, now[index]), [])
      // A record may gain fields.
      const isKept = (record) => now[index].assumed.some((each) => isDeepStrictEqual(each, { ...each, ...record }))
      assert.deepEqual(
        check.assumed.filter((record) => !isKept(record)),
        [],
      )
    }
  })
}

const missing = (known, now) => known.filter((name) => !now.includes(name))
