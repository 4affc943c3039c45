/** From a function in a file to its race, with one click and nothing written. */
import fs from 'node:fs'
import path from 'node:path'
import { screenshot } from '../../../support/host/browser.mjs'
import { clientsFolder } from '../../../support/host/install.mjs'
import { frameWith, scrollTo } from '../../../support/host/looking.mjs'
import { scene } from './scene.mjs'

const project = {
  'package.json': '{ "type": "module", "dependencies": { "pg": "8" } }',
  'schema.sql': `create table shows (id int primary key, seats int not null);
create table tickets (id serial primary key, show_id int not null references shows);`,
  'book.ts': `import { Pool } from 'pg'

const pool = new Pool()

export async function book(showId: number) {
  const { rows } = await pool.query('select seats from shows where id = $1', [showId])
  if (!rows[0] || rows[0].seats < 1) return 'sold out'
  await pool.query('update shows set seats = seats - 1 where id = $1', [showId])
  await pool.query('insert into tickets (show_id) values ($1)', [showId])
  return 'booked'
}
`,
}

scene('a function gets its first verdict', async (code, page) => {
  const folder = path.join(code.workspace, 'theatre')
  fs.mkdirSync(folder, { recursive: true })
  fs.symlinkSync(path.join(clientsFolder(), 'node_modules'), path.join(folder, 'node_modules'), 'junction')
  for (const [name, text] of Object.entries(project)) fs.writeFileSync(path.join(folder, name), text)
  await code.command('workbench.action.closeSidebar')
  const open = ({ commands, Uri }, file) => commands.executeCommand('vscode.open', Uri.file(file))
  await code.evaluate(open, path.join(folder, 'book.ts'))
  await page.locator('.codelens-decoration a:visible', { hasText: 'Check This Function' }).click()
  await code.shows('book.protocol.md')
  const outputs = await frameWith(page, '.pn-schedule')
  const verdict = outputs.getByText('One after the other').first()
  await verdict.waitFor()
  await page.setViewportSize({ width: 1340, height: 1400 })
  await scrollTo(page, verdict)
  await screenshot(page, 'ui/function-race')
  await code.setTheme('light')
  await screenshot(page, 'ui/function-race-light')
})
