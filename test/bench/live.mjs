/** The time from a click in a live cluster until the page shows its effect, in a real VS Code. */
import { EditorWindow } from '../support/host/window.mjs'
import { openLiveRaft } from '../system/editor/scenes/liveRaft.mjs'

const clicks = 10
const mustMs = 200

/** Runs in the page of the outputs. */
const timedClick = (button) =>
  new Promise((resolve) => {
    const cluster = button.closest('.pn-cluster')
    const start = performance.now()
    const shown = () => requestAnimationFrame(() => resolve(performance.now() - start))
    new MutationObserver(shown).observe(cluster, { attributeFilter: ['data-hash'] })
    button.click()
  })

const code = new EditorWindow()
try {
  await code.start()
  // The list of interventions leads to these two moments.
  const moments = [1000, 600_000].map((at) => `{ at: ${at}, fault: 'heal' }`)
  console.log('\nA click in Raft with five servers: crash a node, or restart it.\n')
  console.log('| virtual time | median | slowest | going there |\n|---|---|---|---|')
  for (const [index, name] of ['1 s', '10 min'].entries()) {
    if (index > 0) await code.reset()
    const { cluster, choice } = await openLiveRaft(code, `, interventions: [${moments[index]}]`)
    const start = performance.now()
    await cluster.getByTitle('Go to this moment').click()
    await cluster.locator('.pn-scenetime', { hasNotText: '0.00 ms' }).waitFor()
    await cluster.getByText('Click a node').waitFor()
    const catchingUp = performance.now() - start
    const times = []
    for (let click = 0; click < clicks; click++) {
      await cluster
        .getByRole('button', { name: /^server1/ })
        .first()
        .click()
      times.push(await choice(click % 2 ? 'Restart' : 'Crash').evaluate(timedClick))
    }
    times.sort((one, other) => one - other)
    const [median, slowest] = [times[clicks / 2], times.at(-1)].map(Math.round)
    const verdict = `must ${mustMs}: ${slowest <= mustMs ? 'met' : 'missed'}`
    console.log(`| ${name} | ${median} ms | ${slowest} ms (${verdict}) | ${(catchingUp / 1000).toFixed(1)} s |`)
  }
} finally {
  await code.stop()
}
