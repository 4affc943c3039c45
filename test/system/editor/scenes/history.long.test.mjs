/** Opens a Jepsen history as a user does, and sees its dependency cycle. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import path from 'node:path'
import { screenshot } from '../../../support/host/browser.mjs'
import { frameWith } from '../../../support/host/looking.mjs'
import { scene } from './scene.mjs'

const writeSkew = `{:process 1, :type :invoke, :f :txn, :value [[:r :x nil] [:append :y 1]]}
{:process 2, :type :invoke, :f :txn, :value [[:r :y nil] [:append :x 1]]}
{:process 1, :type :ok, :f :txn, :value [[:r :x []] [:append :y 1]]}
{:process 2, :type :ok, :f :txn, :value [[:r :y []] [:append :x 1]]}
`

scene('a Jepsen history', async (code, page) => {
  const file = path.join(code.workspace, 'history.edn')
  fs.writeFileSync(file, writeSkew)
  await code.open('database.protocol.md', '# A database\n')
  await code.evaluate(
    ({ commands, Uri }, file) => void commands.executeCommand('protocolNotebook.openLog', { file: Uri.file(file) }),
    file,
  )
  await page.locator('.quick-input-list').getByText('list-append').click()
  const outputs = await frameWith(page, '.pn-cycle')
  assert.match(await outputs.locator('.pn-reason').textContent(), /^Write skew/)
  assert.match(await outputs.locator('.pn-cycle').textContent(), /T1.*line 3.*read-write.*T2.*line 4.*read-write/)
  for (const theme of ['light', 'contrast', 'dark']) {
    await code.setTheme(theme)
    await screenshot(page, `ui/history-${theme}`)
  }
})
