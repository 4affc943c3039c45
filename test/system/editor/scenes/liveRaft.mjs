/** Raft with five servers as a live cluster, and what a reader does to it. */
import fs from 'node:fs'
import path from 'node:path'
import { repository } from '../../../../scripts/locations.mjs'
import { frameWith, scrollTo } from '../../../support/host/looking.mjs'

/** @param options source text of further options of `play` */
export async function openLiveRaft(code, options = '') {
  fs.copyFileSync(path.join(repository, 'notebooks', 'gallery', 'raft.ts'), path.join(code.workspace, 'raft.ts'))
  const cell = [
    "import { play, uniform } from 'protocol-notebook'",
    "import { raft } from './raft.js'",
    'const five = raft.with({ nodes: { server: { count: 5 } }, faults: { crash: { max: 1 } } })',
    `await play(five, { delays: { electionTimeout: uniform(150, 300) }${options} })`,
  ]
  await code.command('workbench.action.closeSidebar')
  await code.open('live.protocol.md', ['```ts protocol', ...cell, '```', ''].join('\n'))
  await code.runAll()
  const cluster = (await frameWith(code.page, '.pn-cluster[data-state=live]')).locator('.pn-cluster').first()
  await scrollTo(code.page, cluster)
  return {
    cluster,
    button: (name) => cluster.getByRole('button', { name, exact: true }).first(),
    leader: cluster.getByRole('button', { name: /^server\d leader/ }),
    choice: (name) => cluster.getByRole('dialog').getByRole('button', { name }),
  }
}
