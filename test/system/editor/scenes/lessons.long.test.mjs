/** Does all that the four main lessons tell their reader to do, and once more after a reload. */
import assert from 'node:assert/strict'
import { screenshot } from '../../../support/host/browser.mjs'
import { clickInView, frameWith } from '../../../support/host/looking.mjs'
import { Learner } from './learner.mjs'
import { followHints } from './liveCluster.mjs'
import { prepareTwoLeaders } from './raftLesson.mjs'
import { galleryText, scene } from './scene.mjs'

const challenge = 'await play('

/** `fix` is the edit of the first check. `solve` follows the text of the challenge to the letter. */
const lessons = {
  'two-generals': {
    fix: ['context.sent', 'context.received'],
    property: 'the ally is never alone',
    async solve(cluster) {
      await cluster.press('Next event')
      await cluster.choose('ack', 'Lose')
    },
  },
  'primary-backup': {
    fix: ['>= 1', '>= 2'],
    property: 'at most one ticket',
    async solve(cluster) {
      assert.match(await cluster.view.textContent(), /somebody gets the seat not violated/)
      await cluster.choose('backup1', 'Fire silence')
      await cluster.choose('buyer2', 'Fire timeout')
    },
    async goOn(learner) {
      await learner.edit(challenge, "({ event }) => event.from === 'primary1'", "stateIn('standby')")
      const cluster = await learner.play(challenge)
      await this.solve(cluster)
      await clickInView(cluster.button('Play'))
      await cluster.part('buyer2 hasTicket').waitFor()
      await cluster.part('buyer1 turnedAway').waitFor()
      const plot = await learner.output('plot.sweep', -1)
      await plot.getByText('asynchronous').first().waitFor()
      assert.match(await plot.locator('.pn-legend').textContent(), /^synchronous\s*asynchronous.*95% confidence$/)
    },
  },
  'map-reduce': {
    fix: ['<= 1', '=== 0'],
    property: 'the total is right',
    async solve(cluster) {
      await cluster.stepUntil('worker1 committing')
      await cluster.choose('worker1', 'Crash')
    },
  },
  raft: {
    fix: ["'currentTerm'", "'currentTerm', 'votedFor'"],
    property: 'election safety',
    solve: prepareTwoLeaders,
    async goOn(learner, look) {
      const proof = await learner.output('await check(fiveServers)')
      await clickInView(proof.getByText('Why “election safety” holds'))
      await proof.locator('.pn-proofs li').first().waitFor()
      await look('proof')
      const run = await learner.output('plot.states')
      await clickInView(run.getByRole('button', { name: 'Watch the first fault' }))
      // The browser of the tests prefers reduced motion, so nothing plays by itself.
      await clickInView(run.getByRole('button', { name: 'Play' }))
      await run.getByRole('button', { name: /^server\d down/ }).waitFor()
      await look('fault')
    },
  },
}

for (const [name, lesson] of Object.entries(lessons))
  scene(`the lesson ${name}, before and after a reload`, async (code, page) => {
    const file = `${name}.protocol.md`
    const learner = new Learner(code)
    await code.open(file, galleryText(file))
    await (await frameWith(page, '.pn-trace')).getByText('Stored with the lesson').waitFor()
    const given = await learner.cells()
    await follow(lesson, learner, (what) => screenshot(page, `lessons/${name}-${what}`))

    await code.command('workbench.action.files.save')
    await code.reload()
    await code.shows(file)
    await (await learner.output('await check(')).locator('.pn-age-old').waitFor()
    await showsFix(learner)
    for (const [at, { code: now }] of (await learner.cells()).entries()) await learner.edit(now, now, given[at].code)
    await follow(lesson, learner, (what) => screenshot(page, `lessons/${name}-${what}-reloaded`))
  })

async function follow(lesson, learner, look) {
  await learner.edit('await check(', ...lesson.fix)
  await showsFix(learner)
  await look('fixed')

  const cluster = await learner.play(challenge)
  await lesson.solve(cluster)
  await cluster.playUntilViolated(lesson.property)
  await look('challenge')
  await takeHints(learner, look)

  await learner.code.runAll()
  const cells = await learner.cells()
  const isExercise = ({ code }) => code.includes('// protocol-exercise')
  assert.deepEqual(
    cells.map(({ success }) => success),
    cells.map((cell) => (isExercise(cell) ? undefined : true)),
  )
  const table = await learner.output('await check([')
  await clickInView(
    table
      .locator('tbody')
      .getByRole('button', { name: /violated/ })
      .last(),
  )
  await table.locator('.pn-cellreport .pn-headline', { hasText: 'is violated' }).waitFor()
  await look('table')
  await lesson.goOn?.(learner, look)

  const exercises = cells.filter(isExercise)
  assert.equal(exercises.length, 3)
  for (const [at, exercise] of exercises.entries()) {
    await enterSolution(learner, exercise)
    await look(`exercise-${at + 1}`)
  }
}

async function showsFix(learner) {
  assert.equal((await learner.run('await check(')).success, true)
  const output = await learner.output('await check(')
  await output.locator('.pn-headline.pn-good').waitFor()
  await output.locator('.pn-age').waitFor({ state: 'detached' })
  await output.getByRole('button', { name: 'Remove the expectation' }).waitFor()
}

async function takeHints(learner, look) {
  await clickInView((await learner.play(challenge)).button('Break it from here'))
  const hinted = (await learner.output(challenge)).locator('.pn-hinted')
  await hinted.locator('.pn-hint').waitFor()
  await look('hint')
  assert.equal(await hinted.locator('.pn-reason, .pn-diagram').count(), 0, 'a hint tells only the next step')
  await followHints(hinted.locator('.pn-tracestage'))
  await hinted.locator('.pn-diagram').waitFor()
  await look('hinted')
}

async function enterSolution(learner, { index, code, text }) {
  assert.equal(text.match(/Not solved yet/g).length, 1)
  const textBelow = ({ window }, index) => window.activeNotebookEditor.notebook.cellAt(index + 1).document.getText()
  const [, solution] = /```ts\n(.*?)\n```/s.exec(await learner.code.evaluate(textBelow, index))
  const [marked] = /.*\/\/ ←(\n.*\/\/ ←)*/.exec(code)
  await learner.edit(code, marked, solution)
  const solved = code.replace(marked, solution)
  assert.equal((await learner.run(solved)).success, true)
  await (await learner.output(solved, -1)).getByText('Solved', { exact: true }).waitFor()
}
