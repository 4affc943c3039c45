/** Whatever ends a check, its file is whole and current. A file that fails costs no verdict, and gives no wrong one. */

import assert from 'node:assert/strict'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { after } from 'node:test'
import type { Protocol } from '../../../../../protocols/model/index.js'
import { reportText } from '../../../../../server/common/text/index.js'
import { type CheckOptions, check } from '../../../../../server/engine/checker/index.js'
import { readContent } from '../../../../../server/engine/search/checkpoint/fileFormat.js'
import { Random } from '../../../../../server/engine/search/index.js'
import { SearchRunner } from '../../../../../server/engine/search/runner.js'
import { Stopwatch } from '../../../../../server/engine/search/stopwatch.js'
import { extensions } from '../../../../../server/strategies/extensions.js'
import { effort, longTest, scaledTest, test } from '../../../../effort.js'
import { twoPhaseCommit } from '../../../../models/twoPhaseCommit.js'
import { result } from './keptCheck.js'

const root = fs.mkdtempSync(path.join(os.tmpdir(), 'protocol-notebook-mishaps-'))
after(() => fs.rmSync(root, { recursive: true }))
const newFile = () => path.join(fs.mkdtempSync(path.join(root, 'case')), 'search')
const filesBeside = (file: string) => fs.readdirSync(path.dirname(file))

function secondsIn(file: string): number {
  const descriptor = fs.openSync(file, 'r')
  const { header } = readContent<{ seconds: number }>(descriptor)
  fs.closeSync(descriptor)
  return header.seconds
}

/** Takes many slices of time. */
const large = twoPhaseCommit(10)
const stops: Record<string, CheckOptions<never>> = {
  cancelled: { signal: AbortSignal.abort() },
  seconds: { seconds: 0 },
  memory: { memory: 1 },
}

for (const [limit, options] of Object.entries(stops)) {
  test(`the file is whole and current when a check returns: ${limit}`, async () => {
    const checkpoint = newFile()
    const first = await check(large, { ...options, checkpoint, threads: 1 })
    assert.deepEqual([first.limits[0].limit, filesBeside(checkpoint)], [limit, ['search']])
    const saved = secondsIn(checkpoint)
    const second = await check(large, { checkpoint, seconds: 0, threads: 1 })
    assert.ok(second.statistics.generated > first.statistics.generated)
    // The first report also counts the time after saving, so the comparison is with the file.
    assert.ok(saved > 0 && second.statistics.seconds > saved)
  })
}

longTest('a check that is interrupted while it judges paths need not search again', async () => {
  const checkpoint = newFile()
  const stop = new AbortController()
  const withPaths = twoPhaseCommit(6).with({
    properties: ({ infinitelyOften }) => ({ again: infinitelyOften(({ tm }) => tm[0].up) }),
  })
  const watcher = fs.watch(path.dirname(checkpoint), () => stop.abort())
  // Without an invariant, only the first thread numbers configurations, so their count would depend on a race.
  const checked = (options: CheckOptions<never> = {}) => check(withPaths, { ...options, threads: 1 })
  const first = await checked({ checkpoint, signal: stop.signal }).finally(() => watcher.close())
  assert.deepEqual([first.verdict, filesBeside(checkpoint)], ['unknown', ['search']])
  assert.deepEqual(result(await checked({ checkpoint })), result(await checked()))
  assert.deepEqual(filesBeside(checkpoint), [])
})

test('no file is kept for paths that cannot be judged with fingerprints', async () => {
  const checkpoint = newFile()
  const withPaths = twoPhaseCommit(1).with({
    properties: ({ infinitelyOften }) => ({ again: infinitelyOften(({ tm }) => tm[0].up) }),
  })
  const { verdict } = await check(withPaths, { checkpoint, storage: 'fingerprints' })
  assert.deepEqual([verdict, filesBeside(checkpoint)], ['unknown', []])
})

longTest('writes that fail end no search, and give one warning', async () => {
  const file = newFile()
  fs.mkdirSync(`${file}.part`)
  const model = twoPhaseCommit(7)
  const report = await check(model, { checkpoint: { file, every: 0 }, threads: 1 })
  assert.equal(report.verdict, 'holds')
  assert.equal(report.warnings?.length, 1)
  assert.match(reportText(report), /Warning: The checkpoint\s+".*"\s+could\s+not\s+be\s+written:\s+E/)
})

test('a last write that fails keeps the file before it', async () => {
  const checkpoint = newFile()
  await check(large, { checkpoint, seconds: 0 })
  const before = fs.readFileSync(checkpoint)
  fs.mkdirSync(`${checkpoint}.part`)
  const { warnings } = await check(large, { checkpoint, seconds: 0 })
  assert.match(String(warnings), /could not be written/)
  assert.ok(before.equals(fs.readFileSync(checkpoint)))
})

test('a file that cannot be deleted costs a warning', async () => {
  const checkpoint = newFile()
  const runner = await SearchRunner.begin(
    extensions,
    twoPhaseCommit(1) as unknown as Protocol,
    { checkpoint },
    undefined,
    false,
    new Stopwatch(),
  )
  fs.mkdirSync(checkpoint)
  fs.writeFileSync(`${checkpoint}.part`, 'left by a process that was killed')
  await runner.checkpoint!.remove()
  assert.match(String(runner.close()), /is no longer needed, but could not be deleted/)
  assert.deepEqual(filesBeside(checkpoint), ['search'])
})

scaledTest('a flipped bit, a block of zeros, a cut or a tail is refused, and the file stays', async () => {
  const checkpoint = newFile()
  await check(large, { checkpoint, seconds: 0, threads: 1 })
  const whole = fs.readFileSync(checkpoint)
  const random = new Random(1)
  const flipped = (at: number, bit: number) => Buffer.from(whole).fill(whole[at] ^ (1 << bit), at, at + 1)
  function* damaged() {
    yield Buffer.alloc(0)
    yield Buffer.concat([whole, Buffer.alloc(4)])
    yield flipped(whole.length - 1, 0)
    for (let bit = 0; bit < 8; bit++) yield flipped(whole.indexOf('"version":') + 10, bit)
    yield Buffer.from(whole).fill('7', whole.indexOf('"version":') + 10, whole.indexOf('"version":') + 11)
    for (let count = effort(5, 300); count > 0; count--) {
      for (const at of [random.below(1000), random.below(whole.length)]) {
        yield flipped(at, random.below(8))
        yield whole.subarray(0, at)
        yield Buffer.from(whole).fill(0, at, Math.min(whole.length, at + 4096))
      }
    }
  }
  for (const bytes of damaged()) {
    if (bytes.equals(whole)) continue
    fs.writeFileSync(checkpoint, bytes)
    await assert.rejects(check(large, { checkpoint, seconds: 0 }), {
      name: 'ProtocolError',
      message: /^The checkpoint ".*" [^.]*damaged\. Delete it to start again, or name another file\.$/,
    })
    assert.ok(bytes.equals(fs.readFileSync(checkpoint)))
  }
})
