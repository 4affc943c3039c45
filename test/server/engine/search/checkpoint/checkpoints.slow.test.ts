/** A search that is interrupted, stopped by a limit or killed continues from its file, and has the same result. */
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { after } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { assign, createMachine, setup } from 'xstate'
import { protocol } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { longTest, test } from '../../../../effort.js'
import { twoPhaseCommit } from '../../../../models/twoPhaseCommit.js'
import { counters } from './hiddenChanges.js'
import { model, result } from './keptCheck.js'

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'protocol-notebook-checkpoint-'))
after(() => fs.rmSync(folder, { recursive: true, force: true }))

test('a search that its time ends goes on where it was, in one thread and in several', async () => {
  const whole = result(await check(model()))
  for (const threads of [1, 3]) {
    const checkpoint = path.join(folder, `limited-${threads}`)
    let report = await check(model(), { checkpoint, seconds: 0.2, threads })
    let parts = 1
    for (; report.verdict === 'unknown'; parts++) {
      assert.equal(report.limits[0]?.limit, 'seconds')
      assert.ok(fs.existsSync(checkpoint), 'it is kept')
      report = await check(model(), { checkpoint, seconds: report.statistics.seconds + 0.3, threads })
    }
    assert.ok(parts > 1, 'it was interrupted at all')
    assert.deepEqual(result(report), whole)
    assert.equal(fs.existsSync(checkpoint), false, 'nothing is left to go on with')
  }
})

longTest('an interrupted check goes on where it was', async () => {
  const whole = result(await check(model()))
  const checkpoint = { file: path.join(folder, 'interrupted'), every: 0 }
  const signalAfter = (milliseconds: number) => AbortSignal.timeout(milliseconds)
  let report = await check(model(), { checkpoint, signal: signalAfter(150), threads: 1 })
  let parts = 1
  for (let before = 0; report.verdict === 'unknown'; parts++) {
    assert.equal(report.limits[0]?.limit, 'cancelled')
    assert.ok(report.statistics.generated >= before, 'what was found is not lost')
    before = report.statistics.generated
    report = await check(model(), { checkpoint, signal: signalAfter(200 + 37 * parts), threads: 1 + (parts % 2) })
  }
  assert.ok(parts > 1, 'it was interrupted at all')
  assert.deepEqual(result(report), whole)
  assert.deepEqual(
    fs.readdirSync(folder).filter((name) => name.startsWith('interrupted')),
    [],
    'nothing is left',
  )
})

longTest('a search that is killed again and again comes to the same result', async () => {
  const whole = result(await check(model()))
  const checkpoint = path.join(folder, 'killed')
  const script = fileURLToPath(new URL('keptCheck.js', import.meta.url))
  let kills = 0
  for (let patience = 400; ; patience += 400) {
    const child = spawn(process.execPath, [script, checkpoint], { stdio: ['ignore', 'pipe', 'inherit'] })
    let output = ''
    child.stdout.on('data', (text) => (output += text))
    const ended = once(child, 'close')
    // The process is killed after it has written its file at least once, in the middle of any work.
    const kept = () => (fs.existsSync(checkpoint) ? fs.statSync(checkpoint).mtimeMs : 0)
    const before = kept()
    const killer = (async () => {
      while (kept() === before && child.exitCode === null) await sleep(5)
      await sleep(patience % 97)
      if (kills < 3) child.kill('SIGKILL')
    })()
    await Promise.all([ended, killer])
    if (child.signalCode === 'SIGKILL') {
      kills++
      continue
    }
    assert.equal(child.exitCode, 0)
    assert.deepEqual(JSON.parse(output), JSON.parse(JSON.stringify(whole)))
    break
  }
  assert.ok(kills > 0, 'it was killed at all')
})

test('a monitor that was changed in a function alone is another check', async () => {
  const checkpoint = path.join(folder, 'watched')
  const watched = (guard: () => boolean) =>
    counters(({ monitor }) => ({
      it: monitor(
        createMachine({
          initial: 'waiting',
          states: { waiting: { on: { added: { guard, target: 'seen' } } }, seen: {}, bad: { tags: 'violation' } },
        }),
      ),
    })).with({ nodes: { counter: { count: 12 } } })
  await check(
    watched(() => true),
    { checkpoint, seconds: 0.1 },
  )
  assert.ok(fs.existsSync(checkpoint))
  await assert.rejects(
    check(
      watched(() => false),
      { checkpoint, seconds: 0.1 },
    ),
    /is of another protocol/,
  )
})

longTest('a value that a function closes over is part of a protocol', async () => {
  const checkpoint = path.join(folder, 'counting')
  /** So many states that the first check does not finish in its first slice of time. */
  const most = 80
  const counting = (step: number) => {
    const machine = setup({ delays: { beat: 10 } }).createMachine({
      context: { n: 0 },
      initial: 'on',
      states: {
        on: {
          after: {
            beat: {
              target: 'on',
              reenter: true,
              guard: ({ context }) => context.n < most,
              actions: assign({ n: ({ context }) => context.n + step }),
            },
          },
        },
      },
    })
    return protocol({
      name: 'Counting',
      nodes: { node: { machine, count: 3 } },
      properties: ({ always }) => ({
        'no odd number at the end': always(({ node }) =>
          node.every(({ context: { n } }) => n % 2 === 0 || n < most - 1),
        ),
      }),
    })
  }
  const first = await check(counting(2), { checkpoint, seconds: 0.0001, threads: 1 })
  assert.equal(first.verdict, 'unknown')
  const saved = fs.readFileSync(checkpoint)
  // The saved levels have the same steps with either value, so the file is judged again, unless it reaches the guard's limit.
  await check(counting(1), { checkpoint }).then(
    ({ verdict }) => assert.equal(verdict, 'violated'),
    ({ message }) => assert.match(message, /is of another protocol/),
  )
  fs.writeFileSync(checkpoint, saved)
  const slower = counting(2).with({ name: 'Counting', delays: { beat: 20 } })
  assert.equal((await check(slower, { checkpoint })).verdict, 'holds')
  assert.equal((await check(counting(1), { checkpoint })).verdict, 'violated')
})

longTest('a limit on the time is that of one check, however long the search has taken', async () => {
  const checkpoint = path.join(folder, 'again')
  const seconds = 0.1
  let distinct = 0
  for (let part = 1; part <= 3; part++) {
    // Has far more states than any machine can search in this time.
    const { statistics, limits } = await check(twoPhaseCommit(12), { checkpoint, seconds, threads: 1 })
    assert.equal(limits[0]?.limit, 'seconds')
    assert.ok(statistics.seconds > part * seconds - 0.001, 'the time of all checks is told')
    assert.ok(statistics.distinct > distinct, 'each gets further')
    distinct = statistics.distinct
  }
})

test('a newer file than the program knows is named as such', async () => {
  const checkpoint = path.join(folder, 'newer')
  await check(model(), { checkpoint, seconds: 0.1 })
  const bytes = fs.readFileSync(checkpoint)
  bytes.write('"version":9', bytes.indexOf('"version":8'))
  fs.writeFileSync(checkpoint, bytes)
  await assert.rejects(check(model(), { checkpoint }), /was made by a newer version of this program/)
})

test('a file of another check is refused, and a torn one', async () => {
  const checkpoint = path.join(folder, 'other')
  await check(model(), { checkpoint, seconds: 0.1 })
  const other = twoPhaseCommit(3)
  await assert.rejects(
    check(other, { checkpoint }),
    /is of another protocol, or of a check with other limits or options. Delete it/,
  )
  await assert.rejects(check(model(), { checkpoint, depth: 3 }), /other limits/)
  await assert.rejects(check(model(), { checkpoint, order: 'depth-first' }), /other limits or options/)
  fs.truncateSync(checkpoint, fs.statSync(checkpoint).size - 1000)
  await assert.rejects(check(model(), { checkpoint }), /is incomplete/)
  fs.writeFileSync(checkpoint, 'something else altogether, of some length')
  await assert.rejects(check(model(), { checkpoint }), /is not a checkpoint/)
  await assert.rejects(check(model(), { checkpoint: path.join(folder, 'no', 'such') }), /cannot be written/)
})
